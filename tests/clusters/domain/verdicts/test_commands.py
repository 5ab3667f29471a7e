"""The verdict on commands: stops, starts, moves, and a drain that has waited."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.commands import InjectFault, MoveRole, PauseNode, StartRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Disk, Limits, Resource
from clusters.domain.messages import say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.states import AccessState, DiskState, DiskUse, RoleState
from clusters.domain.values.backups import Backup
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts import can_run, delayed_drains
from clusters.domain.verdicts.destinations import JointMove
from clusters.domain.verdicts.of_commands import outages_of, together, verdict_on
from clusters.domain.verdicts.outage import Outage, drain, failure
from clusters.domain.verdicts.relevance import may_change_margin
from clusters.domain.verdicts.verdict import Limit, Reason
from tests.clusters.domain.verdicts.small_cluster import (
    GB,
    MACHINE,
    PACEMAKER,
    WEB,
    WINDOWS,
    access,
    cluster,
    node,
    outside,
)
from vms.domain.commands import SaveMachine, ShutDownMachine, TurnOffMachine
from vms.domain.items import OfflineAction

VOLUME = cluster().find(Disk, "vol")
OFF = replace(WEB, state=RoleState.OFFLINE)
SMALL = node("N2", memory_mb=GB), node("N3", memory_mb=GB)
LARGE = replace(WEB, memory_mb=40 * GB), replace(WEB, id="db", name="db", memory_mb=40 * GB)
DEPENDENT = replace(WEB, id="app", name="app", owner="N2", placement_reasons=(say("why-after-must", roles="web"),))
IN_MAINTENANCE = (("maintenance", "on"),)


def said(items, *requested):
    found = verdict_on(cluster(*items), requested)
    return " ".join([found.answer, *(reason.limit for reason in found.reasons or found.missing)])


@pytest.mark.parametrize("command", [commands.StopRole, SaveMachine, ShutDownMachine, TurnOffMachine])
def test_a_stop_is_not_safe_if_another_role_stops_too(command):
    assert said([DEPENDENT], command("web")) == said([DEPENDENT], command("web"), PauseNode("N3")) == "no owners"


@pytest.mark.parametrize(
    ("items", "requested", "expected"),
    [
        ([], [commands.StopCluster(), StartRole("web")], "no quorum"),
        ([DEPENDENT], [StartRole("web")], "yes"),
        ([], [StartRole("gone"), MoveRole("gone")], "yes"),
        ([OFF, node("N1", memory_mb=GB)], [StartRole("web")], "yes"),
        ([OFF, node("N1", memory_mb=GB), *SMALL], [StartRole("web")], "no memory"),
        ([OFF, node("N1", memory_mb=GB), *SMALL], [commands.StopRole("web"), PauseNode("N2")], "yes"),
        ([node("N1", memory_mb=GB), *SMALL], [StartRole("web")], "yes"),
        ([OFF, node("N1", memory_mb=None)], [StartRole("web")], "unknown memory"),
        ([OFF, *SMALL], [MoveRole("web", "N2")], "yes"),
        ([], [MoveRole("web")], "yes"),
        (SMALL, [MoveRole("web")], "no memory"),
        (SMALL, [MoveRole("web", "N2")], "no memory"),
        ([SMALL[0], Resource("part", "part", "web", possible_owners=("N1", "N2"))], [MoveRole("web")], "no memory"),
        (LARGE, [MoveRole("web", "N2"), MoveRole("db", "N2")], "no memory"),
        (
            [*LARGE, replace(VOLUME, state=DiskState.OFFLINE)],
            [MoveRole("web", "N2"), MoveRole("db", "N2")],
            "no storage",
        ),
        ([replace(VOLUME, state=DiskState.MAINTENANCE)], [MoveRole("web", "N2")], "no storage"),
        ([access("N2", state=AccessState.UNAVAILABLE)], [MoveRole("web", "N2")], "no storage"),
        ([replace(WEB, backup=Backup.PRESUMED)], [MoveRole("web", "N2")], "no storage"),
        ([replace(MACHINE, disk="gone")], [MoveRole("web", "N2")], "unknown storage"),
        (
            [
                PACEMAKER,
                node("N3", information=say("node-unclean")),
                replace(MACHINE, offline_action=OfflineAction.SHUT_DOWN),
            ],
            [MoveRole("web", "N2")],
            "unknown recovery",
        ),
        (
            [Disk("own", "own", use=DiskUse.ROLE, role="web"), access("N2", reason=NO_PATH)],
            [MoveRole("web", "N2")],
            "unknown storage",
        ),
    ],
)
def test_a_role_that_starts_or_moves_needs_a_node_that_can_run_it(items, requested, expected):
    assert said(items, *requested) == expected


def test_the_ranking_needs_no_prepared_capacity_and_uses_one_that_is_given():
    full = Capacity(cluster())
    full.add_role(replace(LARGE[1], memory_mb=60 * GB), "N2")
    assert [one.node for one in can_run.judged_ranking(cluster(), WEB, {"N1"}, capacity=full).candidates] == ["N3"]


def test_a_node_whose_access_was_not_read_is_in_doubt():
    state = cluster(replace(VOLUME, state=DiskState.FAILED), without=[access("N2")])
    assert [reason.limit for reason in can_run.can_run(state, WEB, "N2").missing] == [Limit.STORAGE]


@pytest.mark.parametrize(
    ("items", "command", "expected"),
    [
        ([], PauseNode("N1", drain=False), ()),
        ([replace(PACEMAKER, traits=(Trait.ALWAYS_DRAINS,))], PauseNode("N1", drain=False), (drain("N1"),)),
        ([], commands.SetDisk("vol", IN_MAINTENANCE), (Outage(volumes=("vol",)),)),
        ([replace(VOLUME, use=DiskUse.ROLE)], commands.SetDisk("vol", IN_MAINTENANCE), ()),
        ([], commands.SetDisk("gone", IN_MAINTENANCE), ()),
        ([], InjectFault(Fault(FaultType.POWER, "N1")), (failure("N1"),)),
    ],
)
def test_a_command_takes_away_what_the_cluster_would(items, command, expected):
    assert outages_of(command, cluster(*items)) == expected


def test_faults_of_one_request_happen_together():
    faults = InjectFault(Fault(FaultType.POWER, "N1")), InjectFault(Fault(FaultType.WITNESS))
    assert together(faults, cluster()) == [Outage(("N1",), witness=True)]


def test_roles_that_fit_only_singly_do_not_fit_together():
    state = cluster(*LARGE)
    assert list(JointMove(state, LARGE, is_live=False).to_node("N2").refusals) == ["db"]


@pytest.mark.parametrize(("role", "candidates"), [(WEB, ["N1"]), (OFF, ["N1", "N2", "N3"])])
def test_without_its_volume_a_role_only_gets_another_owner_while_it_is_offline(role, candidates):
    ranking = can_run.judged_ranking(cluster(role, replace(VOLUME, state=DiskState.FAILED)), role)
    assert [candidate.node for candidate in ranking.candidates] == candidates


def test_a_drain_that_has_waited_is_refused_for_each_new_risk():
    command, before = PauseNode("N1"), cluster(*SMALL)
    accepted = delayed_drains.risks_of_drain(before, command)
    assert not delayed_drains.delayed_drain_refusal(before, command, accepted)
    for later in (cluster(*SMALL, LARGE[1]), cluster(replace(WINDOWS, has_quorum=None))):
        assert delayed_drains.delayed_drain_refusal(later, command, accepted).code == "drain-has-new-risks"


def test_the_margin_is_calculated_again_if_a_kind_that_matters_comes_or_goes():
    with_other = cluster(outside("lab", "N2"), replace(WEB, status="queued"))
    assert may_change_margin(cluster(), with_other)
    assert may_change_margin(with_other, cluster())
    assert not may_change_margin(cluster(), cluster(Limits("any")))


def test_only_a_reason_about_roles_has_a_cause_inside():
    message = say("verdict-pool-not-settled", why="x")
    assert Reason(Limit.STORAGE, message).cause == message


@pytest.mark.parametrize(("resource", "answer"), [("web.vm", "no"), ("web.configuration", "yes"), ("gone", "yes")])
def test_bringing_a_machine_online_needs_room_like_its_start(resource, answer):
    too_large = replace(WEB, state=RoleState.OFFLINE, memory_mb=100 * GB, persistent_online=False)
    machine = Resource("web.vm", "web", "web", "virtual-machine")
    configuration = Resource("web.configuration", "web", "web", "virtual-machine-configuration")
    assert verdict_on(cluster(too_large, machine, configuration), [commands.BringOnline(resource)]).answer == answer
