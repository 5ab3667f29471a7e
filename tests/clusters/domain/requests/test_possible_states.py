"""What open operations may have changed by the time that a request is carried out."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clusters.domain import commands
from clusters.domain.commands import MoveRole, PauseNode, StartRole, StopNode
from clusters.domain.items import Node, Role
from clusters.domain.requests.open_commands import possible_states, verdicts_beyond_outages
from clusters.domain.states import RoleState, WitnessKind
from clusters.domain.values.updating import Updating
from tests.clusters.domain.verdicts.small_cluster import GB, WEB, WINDOWS, cluster, node

OFF = replace(WEB, state=RoleState.OFFLINE)
LARGE = replace(WEB, memory_mb=40 * GB)
OTHER = replace(LARGE, id="db", name="db")


def places(state, *open_commands):
    later = possible_states(state, open_commands)[1:]
    return [(role.id, role.owner, role.state) for one in later for role in one.all(Role) if role not in state.all(Role)]


@pytest.mark.parametrize(
    ("parts", "command", "expected"),
    [
        ([], MoveRole("web", "N3"), [("web", "N3", "online")]),
        ([], MoveRole("web"), [("web", "N2", "online")]),
        ([replace(WEB, target="N3", state=RoleState.PENDING)], MoveRole("web", "N2"), [("web", "N3", "pending")]),
        ([OFF], StartRole("web"), [("web", "N1", "online")]),
        ([replace(OFF, owner="N3")], StartRole("web"), [("web", "N3", "online")]),
        ([OFF], MoveRole("web", "N3"), []),
        ([OFF], commands.StopRole("web"), []),
        ([], MoveRole("gone"), []),
        ([node("N2", memory_mb=GB), node("N3", memory_mb=GB)], MoveRole("web"), []),
    ],
)
def test_a_role_that_moves_or_starts_counts_on_its_future_node(parts, command, expected):
    assert places(cluster(*parts), command) == expected


def test_two_open_moves_do_not_share_the_same_free_memory():
    assert [place[1] for place in places(cluster(LARGE, OTHER), MoveRole("web"), MoveRole("db"))] == ["N2", "N3"]


def test_a_move_that_is_under_way_takes_its_memory_only_once():
    state = cluster(replace(WEB, target="N2", memory_mb=20 * GB), OTHER, node("N3", memory_mb=GB))
    assert [place[1] for place in places(state, MoveRole("web"), MoveRole("db"))] == ["N2", "N2"]


def test_a_pause_changes_the_state_and_a_drain_is_left_to_the_judge():
    assert possible_states(cluster(), [PauseNode("N2", drain=False)])[1].find(Node, "N2").paused
    assert len(possible_states(cluster(), [PauseNode("N2")])) == 1


@pytest.mark.parametrize(
    ("requested", "count"), [([PauseNode("N1")], 0), ([StopNode("N1")], 1), ([PauseNode("N1"), StopNode("N2")], 1)]
)
def test_a_new_witness_matters_unless_nodes_are_only_drained(requested, count):
    assert len([*verdicts_beyond_outages(cluster(), requested, [commands.SetWitness(WitnessKind.NONE)])]) == count


@pytest.mark.parametrize("is_running", [False, True])
def test_cluster_aware_updating_matters_while_it_runs(is_running):
    state = cluster(replace(WINDOWS, updating=Updating(datetime(2026, 12, 1, tzinfo=UTC), is_running)))
    assert len([*verdicts_beyond_outages(state, [StopNode("N1")], [])]) == is_running
