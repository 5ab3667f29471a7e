"""Forecasts: the differences between the current and the forecast state, and which of them are shown."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from clusters.domain.forecast import (
    MAX_OUTCOMES,
    Forecast,
    ForecastOutcome,
    RoleEffect,
    compare,
    fenced_node,
    fences_the_same,
)
from clusters.domain.items import ClusterInfo, Item, Node, Role
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import Method, methods_of, seconds_of
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState, RoleType

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
INFO = ClusterInfo("self", "lab", has_quorum=True, survives=1)
N1 = Node("n1", "N1", memory_mb=64_000)
N2 = Node("n2", "N2", memory_mb=64_000)
WEB = Role("web", "WEB", state=RoleState.ONLINE, status="running", owner="n1", memory_mb=4_000)
STAGE = State.of([INFO, N1, N2, WEB])


def state_with(*changed: Item) -> State:
    """Return the state with these items replaced."""
    return STAGE.with_changes((Key(item.kind, item.id), item) for item in changed)


def only_outcome(forecast: Forecast) -> ForecastOutcome:
    (outcome,) = forecast.outcomes
    return outcome


def codes(forecast: Forecast) -> list[str]:
    return [finding.code for finding in forecast.findings]


def status_changes(*statuses: str) -> list[Transition]:
    return [Transition(NOON, Key("role", "web"), "status", "", status) for status in statuses]


def test_a_machine_that_pauses_without_its_storage_stops_and_does_not_restart():
    paused = state_with(replace(WEB, status="paused-critical"))
    methods = methods_of(status_changes("paused-critical"))
    assert only_outcome(compare(STAGE, paused, methods)).effect is RoleEffect.STOPS
    assert compare(paused, state_with(replace(WEB, status="paused-critical", priority=1000))).outcomes == ()


def test_a_forecast_without_changes_says_so() -> None:
    assert compare(STAGE, STAGE) == Forecast((say("forecast-nothing"),))


def test_the_method_of_a_move_follows_from_the_status() -> None:
    methods = methods_of(status_changes("queued", "live-migrating", "running"))
    found = only_outcome(compare(STAGE, state_with(replace(WEB, owner="n2")), methods))
    assert (found.effect, found.method, found.source, found.target) == (RoleEffect.MOVES, Method.LIVE, "n1", "n2")


def test_a_live_migration_does_not_interrupt_service() -> None:
    moved = state_with(replace(WEB, owner="n2"))
    assert compare(STAGE, moved, {"web": Method.LIVE}).interrupted == 0
    assert compare(STAGE, moved, {"web": Method.QUICK}).interrupted == 1


def test_a_failover_is_a_restart() -> None:
    methods = methods_of(status_changes("failed", "starting", "running"))
    assert only_outcome(compare(STAGE, state_with(replace(WEB, owner="n2")), methods)).method is Method.RESTART


def test_a_role_that_starts_again_on_its_node_is_restarted() -> None:
    found = compare(STAGE, STAGE, methods_of(status_changes("failed", "starting", "running")))
    assert only_outcome(found).effect is RoleEffect.RESTARTS
    assert found.interrupted == 1


def test_a_failed_migration_is_no_change() -> None:
    assert not compare(STAGE, STAGE, methods_of(status_changes("live-migrating", "running"))).outcomes


def test_a_move_that_is_already_in_progress_is_not_shown() -> None:
    moving = replace(WEB, status="live-migrating", target="n2")
    arrived = state_with(replace(WEB, owner="n2"))
    assert compare(state_with(moving), arrived).findings == (say("forecast-nothing"),)
    assert only_outcome(compare(state_with(moving), arrived, {"web": Method.RESTART})).method is Method.RESTART


def test_a_move_away_from_a_drained_node_is_shown_although_it_is_in_progress() -> None:
    moving = replace(WEB, status="live-migrating", target="n2")
    found = only_outcome(compare(state_with(moving), state_with(replace(WEB, owner="n2")), leaving={"n1"}))
    assert (found.effect, found.method) == (RoleEffect.MOVES, Method.LIVE)


def test_a_role_that_fails_during_its_move_is_shown() -> None:
    moving = replace(WEB, status="live-migrating", target="n2")
    stopped = state_with(replace(WEB, owner="n2", state=RoleState.FAILED))
    assert only_outcome(compare(state_with(moving), stopped)).effect is RoleEffect.STOPS


def test_the_restart_of_a_quick_migration_in_progress_is_not_shown() -> None:
    moving = replace(WEB, status="quick-migrating", target="n2")
    assert not compare(state_with(moving), state_with(replace(WEB, owner="n2")), {"web": Method.RESTART}).outcomes


def test_a_moving_role_on_a_lost_node_is_shown() -> None:
    moving = replace(WEB, status="quick-migrating", target="n2")
    lost = state_with(replace(WEB, owner="n2"), replace(N1, state=NodeState.DOWN))
    assert only_outcome(compare(state_with(moving), lost, {"web": Method.RESTART})).method is Method.RESTART


def test_a_role_that_stays_shows_the_reason_from_the_cluster() -> None:
    blocked = state_with(replace(WEB, information=say("migration-failed", percent=20)))
    assert only_outcome(compare(STAGE, blocked, leaving={"n1"})).reason == say("migration-failed", percent=20)


def test_an_unknown_method_is_not_shown() -> None:
    assert only_outcome(compare(STAGE, state_with(replace(WEB, owner="n2")))).method is Method.UNKNOWN


def test_a_role_that_stops_is_shown() -> None:
    found = compare(STAGE, state_with(replace(WEB, state=RoleState.OFFLINE, status="saved")))
    assert (only_outcome(found).effect, only_outcome(found).status) == (RoleEffect.STOPS, "saved")


def test_a_role_with_an_unknown_state_is_not_shown_as_stopped() -> None:
    assert (
        only_outcome(compare(STAGE, state_with(replace(WEB, state=RoleState.UNKNOWN)))).effect is RoleEffect.UNWATCHED
    )


def test_a_role_that_starts_is_shown() -> None:
    off = STAGE.with_changes([(Key("role", "web"), replace(WEB, state=RoleState.OFFLINE))])
    assert only_outcome(compare(off, STAGE)).effect is RoleEffect.STARTS


def test_a_role_that_is_off_only_changes_its_owner() -> None:
    off = replace(WEB, state=RoleState.OFFLINE, status="off")
    found = compare(state_with(off), state_with(replace(off, owner="n2")), {"web": Method.RESTART})
    assert (only_outcome(found).effect, only_outcome(found).method, found.interrupted) == (
        RoleEffect.MOVES,
        Method.OWNER,
        0,
    )


def test_a_role_that_cannot_be_moved_shows_the_reason() -> None:
    full = replace(N2, memory_mb=1_000)
    found = compare(state_with(full), state_with(full), leaving={"n1"})
    assert only_outcome(found).effect is RoleEffect.STAYS
    assert only_outcome(found).reason.code == "not-enough-memory-anywhere"


def test_a_queued_role_is_shown_as_waiting() -> None:
    found = compare(STAGE, state_with(replace(WEB, status="queued", target="n2")), leaving={"n1"})
    assert only_outcome(found).effect is RoleEffect.WAITS
    assert codes(found) == ["forecast-roles-wait"]


def test_core_resources_are_not_shown() -> None:
    core = replace(WEB, type=RoleType.CORE)
    assert not compare(state_with(core), state_with(replace(core, owner="n2"))).outcomes


def test_the_worst_findings_come_first_and_the_duration_last() -> None:
    after = state_with(
        replace(INFO, has_quorum=False), replace(N1, state=NodeState.DOWN), replace(WEB, state=RoleState.OFFLINE)
    )
    found = compare(STAGE, after, findings=(say("forecast-takes", seconds=30),))
    assert codes(found) == ["forecast-quorum-lost", "forecast-nodes-leave", "forecast-roles-stop", "forecast-takes"]


def test_a_refusal_comes_first() -> None:
    assert codes(compare(STAGE, state_with(replace(WEB, owner="n2")), findings=(say("busy"),)))[0] == "busy"


def test_the_number_of_nodes_that_can_fail_is_shown() -> None:
    assert codes(compare(STAGE, state_with(replace(INFO, survives=0)))) == ["forecast-survives"]


def test_memory_is_shown_for_nodes_where_it_changes() -> None:
    spaces = compare(STAGE, state_with(replace(WEB, owner="n2"))).spaces
    assert [(space.node, space.before_mb, space.after_mb) for space in spaces] == [("n1", 4_000, 0), ("n2", 0, 4_000)]


def test_of_many_roles_the_worst_are_shown_and_all_are_counted() -> None:
    many = [replace(WEB, id=f"r{number}", name=f"R{number}") for number in range(MAX_OUTCOMES + 10)]
    before = State.of([INFO, N1, N2, *many])
    after = before.with_changes((Key("role", role.id), replace(role, owner="n2")) for role in many)
    found = compare(before, after)
    assert (len(found.outcomes), found.count(RoleEffect.MOVES)) == (MAX_OUTCOMES, MAX_OUTCOMES + 10)


def test_a_forecast_of_fencing_depends_only_on_the_node_and_its_roles() -> None:
    """The rest of a cluster with problems may keep changing."""
    forecast = replace(compare(STAGE, state_with(replace(WEB, owner="n2"))), fenced=(fenced_node("n1", STAGE),))
    assert fences_the_same(forecast, state_with(replace(N2, paused=True)))
    assert fences_the_same(forecast, state_with(replace(WEB, state=RoleState.UNKNOWN)))
    assert not fences_the_same(forecast, state_with(replace(WEB, owner="n2")))
    assert not fences_the_same(forecast, state_with(replace(N1, state=NodeState.UNKNOWN)))


def test_the_duration_of_a_move_excludes_its_waiting_time() -> None:
    statuses = [("queued", 0), ("live-migrating", 20), ("running", 33)]
    changes = [
        Transition(NOON + timedelta(seconds=at), Key("role", "web"), "status", "", status) for status, at in statuses
    ]
    assert seconds_of(changes) == {"web": 13}


def test_a_forecast_without_times_has_no_durations() -> None:
    assert seconds_of(status_changes("live-migrating", "running")) == {}


def test_the_forecast_of_a_drain_describes_the_remaining_cluster() -> None:
    drained = state_with(
        replace(WEB, owner="n2"), replace(N1, paused=True), replace(INFO, votes_present=3, votes_needed=2)
    )
    after = compare(STAGE, drained, leaving={"n1"}).afterwards
    assert after is not None
    assert (after.fullest, after.fullest_used_mb, after.away) == ("N2", 4_000, 0)


def test_the_forecast_of_a_stopped_node_describes_the_remaining_cluster() -> None:
    stopped = state_with(replace(WEB, owner="n2"), replace(N1, state=NodeState.DOWN))
    after = compare(STAGE, stopped).afterwards
    assert after is not None
    assert (after.gone, after.survives, after.fullest) == (True, 1, "N2")
    assert (
        compare(STAGE, state_with(replace(INFO, has_quorum=False), replace(N1, state=NodeState.DOWN))).afterwards
        is None
    )


def test_a_lost_node_has_no_free_memory() -> None:
    lost = state_with(replace(WEB, owner="n2"), replace(N1, state=NodeState.DOWN))
    assert [(space.node, space.after_mb, space.out) for space in compare(STAGE, lost).spaces] == [
        ("n1", 0, True), ("n2", 4_000, False),
    ]  # fmt: skip


def test_the_forecast_of_a_drain_shows_the_memory_of_all_other_nodes() -> None:
    third = Node("n3", "N3", memory_mb=64_000)
    before = State.of([INFO, N1, N2, third, WEB])
    after = before.with_changes([(Key("role", "web"), replace(WEB, owner="n2"))])
    assert [space.node for space in compare(before, after, leaving={"n1"}).spaces] == ["n1", "n2", "n3"]


def test_a_removed_role_is_an_effect() -> None:
    gone = next(key for key in STAGE if key.kind == "role")
    assert compare(STAGE, STAGE.with_changes([(gone, None)])).findings == (say("forecast-roles-removed", count=1),)
