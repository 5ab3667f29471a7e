"""Resuming a node with failback while a machine migrates away from it: the migration ends first, then roles return."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, MoveKind, continuation_key
from clusters.domain.commands import Failback, ResumeNode
from clusters.domain.operations import Phase
from tests.backends.pacemaker.recordings import RecordedNode, recorded_view, script
from tests.backends.pacemaker.test_backend import changes, cluster

BACK = ResumeNode("2", Failback.IMMEDIATE)
RECORDING = "migrating"  # vm2 migrates from node2 to node1
INDEX = [unit.id for unit in recorded_view(RECORDING).monitor.units].index("vm2")
DELETE_DRAINED_ROLES = ("crm_attribute", "--node=node2", "--name=console-drained", "--delete")
END_STANDBY = ("crm_attribute", "--node=node2", "--name=standby", "--delete")


def replay(nodes: list[RecordedNode], change: Callable[[str], str]) -> None:
    replay_recording(nodes, RECORDING, change)


def replay_recording(nodes: Iterable[RecordedNode], name: str, change: Callable[[str], str]) -> None:
    """Let nodes answer from a changed recording; their other answers stay the same."""
    for node in nodes:
        answers = {argv: replace(answer, out=change(answer.out)) for argv, answer in script(name).items()}
        node.answers = {**node.answers, **answers}


def with_drained_role(out: str) -> str:
    """Change the recording: the console has stored the drained role at node2."""
    pair = '<nvpair id="nodes-2-drained" name="console-drained" value="vm2"/>'
    node = '<node id="2" uname="node2"'
    written = f'{node}><instance_attributes id="nodes-2">{pair}</instance_attributes></node>'
    return out.replace(f"{node}/>", written)


def continuation_constraint() -> str:
    at = recorded_view(RECORDING).monitor.at
    assert at
    return MoveConstraint(
        continuation_key(INDEX, "k"), "vm2", "node1", MoveKind.LIVE, until=at + EXPIRES_AFTER - timedelta(seconds=30)
    ).xml()


def after_first_step(out: str) -> str:
    """Change the recording: it contains the constraint of the first step."""
    return (
        with_drained_role(out)
        .replace("<constraints>", f"<constraints>{continuation_constraint()}")
        .replace(' epoch="', ' epoch="8')
    )


def after_migration(out: str) -> str:
    """Change the recording: the migration of vm2 has ended."""
    there = after_first_step(out).replace(' epoch="8', ' epoch="9').replace('role="Migrating"', 'role="Started"')
    head, vm2, tail = there.partition('<resource id="vm2"')
    return head + vm2 + tail.replace('<node name="node2" id="2" cached', '<node name="node1" id="1" cached', 1)


async def start_resume() -> tuple[Pacemaker, list[RecordedNode]]:
    backend, nodes = cluster(RECORDING)
    replay(nodes, with_drained_role)
    await backend.observe("")
    await backend.submit("k", BACK)
    return backend, nodes


async def test_the_first_step_ends_the_pause_and_stores_the_drained_roles() -> None:
    backend, nodes = await start_resume()
    constraint, *rest = changes(nodes)
    assert f'id="console-live-to-onward-{INDEX}-k" rsc="vm2"' in constraint[-1]
    assert rest == [END_STANDBY]
    replay(nodes, after_first_step)
    task = (await backend.observe("")).tasks["k"]
    assert (task.phase, dict(task.message.params)["behind"]) == (Phase.WAITING, "vm2")


async def test_the_second_step_moves_the_drained_roles_back() -> None:
    backend, nodes = await start_resume()
    before = len(changes(nodes))
    backend._queue._now = lambda: float("inf")
    replay(nodes, after_migration)
    assert (await backend.observe("")).tasks["k"].phase is Phase.RUNNING
    failback, deleted, *rest = changes(nodes)[before:]
    assert f'id="console-live-to-back-{INDEX}-k" rsc="vm2"' in failback[-1]
    assert 'value="node2"' in failback[-1]
    assert f"console-live-to-onward-{INDEX}-k" in deleted[-1]
    assert rest == [DELETE_DRAINED_ROLES, END_STANDBY]


async def test_a_console_that_restarts_between_the_steps_continues() -> None:
    backend, nodes = cluster(RECORDING)
    replay(nodes, after_first_step)
    assert "k" not in (await backend.observe("")).tasks
    await backend.submit("k", BACK)  # the controller submits stored operations again
    assert (await backend.observe("")).tasks["k"].phase is Phase.WAITING


async def test_a_constraint_that_exists_already_is_no_error() -> None:
    """A console was killed between two programs."""
    backend, nodes = cluster(RECORDING)
    replay(nodes, after_first_step)
    for node in nodes:
        node.default = replace(node.default, code=108, err="File exists")
    await backend.observe("")
    await backend.submit("k", BACK)


@pytest.mark.slow
async def test_cancelling_between_the_steps_removes_the_stored_roles() -> None:
    backend, nodes = await start_resume()
    replay(nodes, after_first_step)
    await backend.observe("")
    await backend.cancel("k")
    assert changes(nodes)[-1] == DELETE_DRAINED_ROLES
    replay(nodes, after_migration)
    assert (await backend.observe("")).tasks["k"].phase is Phase.CANCELLED


async def test_a_resume_without_failback_has_one_step() -> None:
    backend, nodes = cluster(RECORDING)
    replay(nodes, with_drained_role)
    await backend.observe("")
    await backend.submit("k", replace(BACK, failback=Failback.NONE))
    assert changes(nodes)[1:] == [DELETE_DRAINED_ROLES, END_STANDBY]
