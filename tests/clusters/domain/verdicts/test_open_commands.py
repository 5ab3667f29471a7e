"""A yes must hold whenever the open operations end."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clusters.domain import commands
from clusters.domain.faults import Fault, FaultType
from clusters.domain.messages import say
from clusters.domain.requests.open_commands import verdict_beside
from clusters.domain.states import RoleState
from clusters.domain.values.updating import Updating
from tests.clusters.domain.verdicts.small_cluster import GB, WEB, WINDOWS, cluster, node

ONE_PLACE = [node("N2", memory_mb=10 * GB), node("N3", memory_mb=4 * GB)]
SMALL = replace(WEB, id="small", name="small", owner="N3", memory_mb=4 * GB)
UPDATING = replace(WINDOWS, updating=Updating(datetime(2026, 12, 1, tzinfo=UTC), is_running=True))
LARGE = replace(WEB, id="large", name="large", state=RoleState.OFFLINE, memory_mb=100 * GB)
FOLLOWER = replace(SMALL, placement_reasons=(say("why-together-must", roles="web"),))
STOP = commands.StopNode("N1")

OPEN = {
    "a pause of the only target": (cluster(*ONE_PLACE), commands.PauseNode("N2", drain=False), "no"),
    "a move that fills the only target": (cluster(*ONE_PLACE, SMALL), commands.MoveRole("small", "N2"), "no"),
    "a move with enough room": (cluster(SMALL), commands.MoveRole("small", "N2"), "yes"),
    "a start that fills the only target": (
        cluster(*ONE_PLACE, replace(SMALL, owner="N2", state=RoleState.OFFLINE, persistent_online=False)),
        commands.StartRole("small"), "no",
    ),
    "the end of the cluster": (cluster(), commands.StopCluster(), "no"),
    "another witness": (cluster(), commands.SetWitness("none"), "unknown"),
    "the start of Cluster-Aware Updating": (cluster(), commands.StartUpdating(), "unknown"),
}  # fmt: skip
REQUESTED = {
    "a drain to a node without room": (cluster(*ONE_PLACE), commands.PauseNode("N1", target="N3"), "no"),
    "a drain to a node with room": (cluster(*ONE_PLACE), commands.PauseNode("N1", target="N2"), "yes"),
    "a volume that is no longer shared": (cluster(), commands.SetDisk("vol", (("shared", "off"),)), "no"),
    "maintenance mode of a volume": (cluster(), commands.SetDisk("vol", (("maintenance", "on"),)), "no"),
    "redirected access": (cluster(), commands.SetDisk("vol", (("redirected", "on"),)), "yes"),
    "a partition": (cluster(), commands.InjectFault(Fault(FaultType.PARTITION)), "unknown"),
    "a stop during Cluster-Aware Updating": (cluster(UPDATING), STOP, "unknown"),
    "a start with room on another node": (
        cluster(replace(LARGE, memory_mb=60 * GB)),
        commands.StartRole("large"),
        "yes",
    ),
    "a start without room": (cluster(LARGE), commands.StartRole("large"), "no"),
    "a stop of a role that another one needs": (cluster(FOLLOWER), commands.StopRole("web"), "no"),
    "a stop of a role that needs another one": (cluster(FOLLOWER), commands.StopRole("small"), "yes"),
}


@pytest.mark.parametrize("case", OPEN)
def test_an_open_command_changes_the_answer(case):
    state, command, answer = OPEN[case]
    assert [verdict_beside(state, [STOP], others).answer for others in ([], [command])] == ["yes", answer]


@pytest.mark.parametrize("case", REQUESTED)
def test_a_request_gets_its_answer(case):
    state, command, answer = REQUESTED[case]
    assert verdict_beside(state, [command], []).answer == answer


def test_roles_that_are_stopped_together_are_no_loss():
    assert verdict_beside(cluster(FOLLOWER), [commands.StopRole("web"), commands.StopRole("small")], []).is_yes
