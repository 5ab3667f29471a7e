"""What a forecast says about the loss of one more node."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.forecast import Forecast, RemainingCluster, RoleEffect
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.requests import next_loss
from clusters.domain.requests.judged_forecasts import judged, next_loss_after
from clusters.domain.requests.next_loss import FITS, PENDING, UNKNOWN
from clusters.domain.states import AccessState, RoleState, RoleType
from clusters.domain.verdicts.loses import OutageAnalysis
from tests.clusters.domain.pools.pool_cluster import changed, down, pool_cluster
from tests.clusters.domain.verdicts.planned import outcome
from tests.clusters.domain.verdicts.small_cluster import GB, WEB, WINDOWS, access, cluster, node
from tests.clusters.domain.verdicts.test_failover import role
from tests.clusters.domain.verdicts.test_margin import STATES, four

DRAIN = [commands.PauseNode("N1")]


def lost(count, on="N2"):
    return say("forecast-next-failure", count=count, node=on)


def judged_loss(state):
    return next_loss.judged_next_loss(OutageAnalysis(state), [one for one in state.nodes() if one.state == "up"])


def test_all_findings_about_the_next_loss_are_known_as_such():
    assert {finding.code for finding in (lost(1), FITS, PENDING, UNKNOWN)} == next_loss.NEXT_LOSS_CODES


def test_it_fits_only_if_that_is_certain_for_every_node():
    assert judged_loss(cluster()) == FITS
    assert judged_loss(cluster(replace(WEB, memory_mb=None))) == UNKNOWN
    assert next_loss.judged_next_loss(OutageAnalysis(cluster()), []) == FITS


def test_all_roles_stop_with_their_pool():
    state = down(down(pool_cluster(drives=(4,) * 6), "N5"), "N6")
    assert judged_loss(state) == lost(1, "N1")


@pytest.mark.parametrize(
    ("of_analysis", "of_scheduler", "expected"),
    [(UNKNOWN, FITS, UNKNOWN), (FITS, UNKNOWN, UNKNOWN), (lost(1), lost(2), lost(2)), (UNKNOWN, lost(1), lost(1))],
)
def test_the_worse_of_judge_and_scheduler_counts(of_analysis, of_scheduler, expected):
    assert next_loss.worse_next_loss(of_analysis, of_scheduler) == expected


def test_the_roles_of_the_cluster_itself_are_no_loss():
    state = cluster(Role("core", "core", RoleType.CORE, RoleState.ONLINE))
    assert next_loss.worst_next_loss(state, {"N2": changed(state, "core", state=RoleState.OFFLINE)}) == FITS


def test_without_quorum_there_is_no_next_loss():
    assert next_loss_after(cluster(), cluster(replace(WINDOWS, has_quorum=False)), DRAIN) == NOTHING


def test_a_node_that_could_not_be_emptied_can_fail_too():
    state = cluster(node("N2", memory_mb=GB), node("N3", memory_mb=GB))
    assert next_loss_after(state, state, DRAIN) == lost(1, "N1")


@pytest.mark.parametrize(
    ("effect", "target", "is_named"),
    [(RoleEffect.MOVES, "N2", True), (RoleEffect.MOVES, "N3", False), (RoleEffect.STAYS, "N2", False)],
)
def test_a_target_without_its_own_path_is_named(effect, target, is_named):
    forecast = judged(Forecast((), (outcome(effect, target),)), cluster(access("N2", reason=NO_PATH)), DRAIN)
    found = [finding for finding in forecast.findings if finding.code == "access-redirected-there"]
    assert found == [say("access-redirected-there", node="N2")] * is_named


def test_the_forecast_says_what_can_be_lost_while_the_drained_node_restarts():
    forecast = Forecast((), afterwards=RemainingCluster(3, 2, 9, 9))
    before = judged(forecast, cluster(), [commands.PauseNode("N3")]).afterwards
    assert (before.survives, before.away) == (1, 1)
    assert judged(forecast, pool_cluster("two-way-mirror"), DRAIN).afterwards.away == 0


@pytest.mark.parametrize("command", [commands.PauseNode("N3"), commands.FenceNode("N3")])
def test_the_restart_in_the_forecast_is_that_of_the_node_that_leaves(command):
    after = judged(Forecast((), afterwards=RemainingCluster(3, 2, 9, 9)), cluster(), [command]).afterwards
    assert not after.is_upper_limit


def test_a_doubt_before_or_during_the_restart_makes_the_figures_upper_limits():
    forecast = Forecast((), afterwards=RemainingCluster(3, 2, 9, 9))
    before = STATES["a site leads to an unread node"]
    paths = access("N2", state=AccessState.PAUSED), access("N4", reason=NO_PATH)
    small = node("N1", memory_mb=32 * GB), node("N4", memory_mb=32 * GB)
    roles = role("web", "N2", 0), role("a", "N2", 32), role("b", "N4", 16), role("c", "N2", 8)
    during = four(replace(WINDOWS, dynamic_quorum=False), *paths, *small, *roles)
    assert [judged(forecast, state, DRAIN).afterwards.is_upper_limit for state in (before, during)] == [True, True]
