"""The reasons why Pacemaker has not begun a move."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.pacemaker.acting import commands
from clustermgr.backends.pacemaker.acting.move_results import move_task
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, MoveKind
from clusters.domain.commands import PauseNode
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.operations import Phase, Task
from tests.backends.pacemaker.recordings import recorded_view, state


def with_migration_limit(view: View, limit: str) -> View:
    return replace(view, cib=replace(view.cib, options={**view.cib.options, "migration-limit": limit}))


def move_result(name: str, role: str, node: str, limit: str = "", age_s: float = 0.0) -> Task:
    """Return the result of a live migration that was requested some seconds ago."""
    view = with_migration_limit(recorded_view(name), limit)
    assert view.monitor.at
    move = MoveConstraint(
        "k", role, node, MoveKind.LIVE, until=view.monitor.at + EXPIRES_AFTER - timedelta(seconds=age_s)
    )
    return move_task(move, view, view.monitor.at)


@pytest.mark.parametrize(("name", "role", "node", "limit", "age_s", "code"), [
    ("move-under-way", "vm2", "node1", "1", 0.0, "migration-limit"),
    ("move-under-way", "vm2", "node1", "2", 0.0, "waits-for-moves"),
    ("move-under-way", "vm2", "node1", "", 0.0, "waits-for-moves"),
    ("healthy", "vm1", "node2", "1", 9.0, "move-not-started"),
])  # fmt: skip
def test_a_waiting_move_gives_the_reason(name: str, role: str, node: str, limit: str, age_s: float, code: str) -> None:
    task = move_result(name, role, node, limit, age_s)
    assert (task.phase, task.message.code) == (Phase.WAITING, code)


def test_a_waiting_move_names_the_migration_before_it() -> None:
    assert ("behind", "big") in move_result("move-under-way", "vm2", "node1", "1").message.params


def test_a_new_move_is_not_shown_as_waiting() -> None:
    assert move_result("healthy", "vm1", "node2") == Task(Phase.RUNNING)


def test_a_role_whose_migration_waits_is_queued() -> None:
    view = recorded_view("healthy")
    assert view.monitor.at
    waiting = MoveConstraint("k", "vm1", "node2", MoveKind.LIVE, until=view.monitor.at + EXPIRES_AFTER).xml()
    role = state("healthy", cib=lambda cib: cib.replace("</constraints>", f"{waiting}</constraints>")).find(Role, "vm1")
    assert role
    assert (role.status, role.target) == ("queued", "2")


def test_a_drain_names_the_roles_that_remain() -> None:
    task = commands.HANDLERS[PauseNode].task(PauseNode("2"), recorded_view("move-under-way"))
    assert task == Task(Phase.RUNNING, message=say("roles-still-moving", roles="vm2", behind="big"))


def test_the_end_of_a_drain_waits_for_the_migrations_of_other_nodes() -> None:
    view = recorded_view("move-under-way")
    others = tuple(unit for unit in view.monitor.units if all("3" not in member.nodes for member in unit.members))
    empty = replace(view, monitor=replace(view.monitor, units=others))
    task = commands.HANDLERS[PauseNode].task(PauseNode("3"), empty)
    assert task == Task(Phase.RUNNING, message=say("drain-completes-later", roles="big"))


@pytest.mark.parametrize(("count", "phase"), [(0, Phase.SUCCEEDED), (None, Phase.RUNNING)])
def test_a_node_with_an_unknown_number_of_roles_is_not_drained(count: int | None, phase: Phase) -> None:
    view = recorded_view("standby")
    (paused,) = [node for node in view.monitor.nodes if node.standby]
    nodes = tuple(replace(node, resources_running=count) if node is paused else node for node in view.monitor.nodes)
    view = replace(view, monitor=replace(view.monitor, nodes=nodes))
    assert commands.HANDLERS[PauseNode].task(PauseNode(paused.id), view).phase is phase
