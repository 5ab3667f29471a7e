"""Changes that are requested during a live migration wait in the console until it has ended.

What Pacemaker 2.1.5 did with a change 3 s after the start of a 10 s migration from node1 to node2, and how often:
- another move, a property or a node attribute: it completed the migration (4). If the machine came that way before, it
  took the old record for the new one: a stop on node1, and a start on node2 (7).
- a pause of node2, or another preferred owner: it let the machine arrive, stopped it, and started it elsewhere (3). If
  the machine came that way before, it started it on node3 while it ran on node2 (1). Only the lock of QEMU prevented
  a second copy.
- a stop: it let the machine arrive, then stopped it on both nodes (2).
- unmanaged: it showed the machine on two nodes, and later restarted it (1).
"""

from collections.abc import Callable

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.state.moves import MoveKind
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import (
    AddAffinityRule,
    CleanUp,
    Command,
    FenceNode,
    MaintainCluster,
    ManageRole,
    MoveRole,
    PauseNode,
    ResumeNode,
    SetRole,
    StartRole,
    StopNode,
    StopRole,
)
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from tests.backends.pacemaker.acting.test_moves import cluster, replay
from tests.backends.pacemaker.recordings import KEY, RecordedNode
from vms.domain.commands import CancelMigration, LiveMigrate, TurnOffMachine

UNDER_WAY, ARRIVED = "move-under-way", "move-arrived"


def changes_made(nodes: list[RecordedNode]) -> list[str]:
    """Return the changes to the cluster, one line each."""
    return [" ".join(argv) for node in nodes for argv in node.changes()]


async def observed_cluster(name: str) -> tuple[Pacemaker, list[RecordedNode]]:
    backend, nodes = cluster(name)
    await backend.observe("")
    return backend, nodes


async def test_a_move_waits_until_no_migration_is_in_progress() -> None:
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    task = (await backend.observe("")).tasks["second"]
    assert (task.phase, task.message.code, dict(task.message.params)["behind"]) == (
        Phase.WAITING,
        "waits-for-moves",
        "big",
    )
    assert changes_made(nodes) == []
    replay(nodes, ARRIVED)
    await backend.observe("")
    (change,) = changes_made(nodes)
    assert 'id="console-live-to-second" rsc="vm2"' in change


@pytest.mark.parametrize("moment", ["move-hand-over-migrating", "move-hand-over-stopping"])
async def test_a_migration_is_in_progress_until_its_source_node_has_ended_it(moment: str) -> None:
    backend, nodes = await observed_cluster(moment)
    await backend.submit("pause", PauseNode("1"))
    task = (await backend.observe("")).tasks["pause"]
    assert (task.phase, dict(task.message.params)["behind"]) == (Phase.WAITING, "big")
    assert changes_made(nodes) == []


async def test_a_role_whose_migration_waits_is_queued() -> None:
    backend, _ = await observed_cluster(UNDER_WAY)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    role = (await backend.observe("")).state.find(Role, "vm2")
    assert role
    assert (role.status, role.target) == ("queued", "1")


async def test_waiting_moves_are_sent_as_one_change() -> None:
    """Pacemaker applies its migration limit only to moves that arrive in one change."""
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    await backend.move_role("third", "vm3", "1", MoveKind.MOVE)
    replay(nodes, ARRIVED)
    await backend.observe("")
    (change,) = changes_made(nodes)
    assert 'id="console-live-to-second"' in change
    assert 'id="console-move-to-third"' in change


async def test_a_migration_that_was_just_requested_counts_as_in_progress() -> None:
    backend, nodes = await observed_cluster("healthy")
    await backend.move_role("first", "vm1", "2", MoveKind.LIVE)
    await backend.move_role("second", "vm2", "3", MoveKind.LIVE)
    assert len(changes_made(nodes)) == 1
    task = (await backend.observe("")).tasks["second"]
    assert (task.phase, dict(task.message.params)["behind"]) == (Phase.WAITING, "vm1")


async def test_a_migration_that_never_begins_does_not_block_the_queue() -> None:
    backend, nodes = await observed_cluster("healthy")
    await backend.move_role("first", "vm1", "2", MoveKind.LIVE)
    await backend.move_role("second", "vm2", "3", MoveKind.LIVE)
    backend._queue._now = lambda: float("inf")
    await backend.observe("")
    assert len(changes_made(nodes)) == 2


async def test_a_waiting_move_can_be_cancelled() -> None:
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    await backend.cancel("second")
    replay(nodes, ARRIVED)
    assert (await backend.observe("")).tasks["second"].phase is Phase.CANCELLED
    assert changes_made(nodes) == []


async def test_cancelling_the_migration_of_a_machine_removes_it_from_the_queue() -> None:
    inner, nodes = await observed_cluster(UNDER_WAY)
    backend = Libvirt(inner)
    await backend.submit("second", LiveMigrate("vm2", "1"))
    assert not backend.refusal(CancelMigration, Key("role", "vm2"))
    await backend.submit("back", CancelMigration("vm2"))
    tasks = (await backend.observe("")).tasks
    assert (tasks["second"].phase, tasks["back"].phase) == (Phase.CANCELLED, Phase.SUCCEEDED)
    assert changes_made(nodes) == []


async def test_waiting_moves_are_queued_again_after_a_restart_of_the_console() -> None:
    for _ in range(2):
        backend, nodes = await observed_cluster(UNDER_WAY)
        await backend.submit("second", MoveRole("vm2", "1"))
        assert (await backend.observe("")).tasks["second"].phase is Phase.WAITING
        assert (await backend.observe("")).tasks[KEY].phase is Phase.RUNNING
        assert changes_made(nodes) == []


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("command", "waits"),
    [
        (PauseNode("3"), True),
        (StopNode("2"), True),
        (MaintainCluster(on=True), True),
        (SetRole("vm2", (("preferred_owners", "1"),)), True),
        (AddAffinityRule("apart", (("members", "vm2,vm3"),)), True),
        (StopRole("big"), True),
        (TurnOffMachine("big"), True),
        (ManageRole("big", on=False), True),
        (StopRole("vm2"), False),
        (StartRole("vm2"), False),
        (CleanUp("big"), False),
        (FenceNode("3"), False),
    ],
)
async def test_only_commands_that_may_move_a_machine_wait(command: Command, waits: bool) -> None:
    inner, nodes = await observed_cluster(UNDER_WAY)
    backend = Libvirt(inner)
    await backend.observe("")
    await backend.submit("asked", command)
    assert ((await backend.observe("")).tasks["asked"].phase is Phase.WAITING) is waits
    assert (len(changes_made(nodes)) == 0) is (waits or isinstance(command, FenceNode))


async def test_a_waiting_pause_is_sent_alone() -> None:
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.submit("pause", PauseNode("3"))
    replay(nodes, ARRIVED)
    assert (await backend.observe("")).tasks["pause"].phase is Phase.RUNNING
    assert [line.split()[2] for line in changes_made(nodes)] == ["--name=console-drained", "--allow-create"]


async def test_a_move_does_not_overtake_a_pause_that_was_requested_first() -> None:
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.submit("pause", PauseNode("3"))
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    replay(nodes, ARRIVED)
    tasks = (await backend.observe("")).tasks
    assert (tasks["pause"].phase, tasks["second"].phase) == (Phase.RUNNING, Phase.WAITING)
    assert [line.split()[2] for line in changes_made(nodes)] == ["--name=console-drained", "--allow-create"]


async def test_a_resume_cancels_a_waiting_pause() -> None:
    backend, _ = await observed_cluster(UNDER_WAY)
    await backend.submit("pause", PauseNode("3"))
    await backend.submit("resume", ResumeNode("3"))
    tasks = (await backend.observe("")).tasks
    assert (tasks["pause"].phase, tasks["resume"].phase) == (Phase.CANCELLED, Phase.WAITING)


async def test_a_move_fails_if_its_target_was_paused_while_it_waited() -> None:
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    replay(nodes, ARRIVED, paused("node1"))
    task = (await backend.observe("")).tasks["second"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "target-not-available")


async def test_a_move_keeps_its_place_in_the_queue_if_the_node_is_unreachable() -> None:
    backend, nodes = await observed_cluster(UNDER_WAY)
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    replay(nodes, ARRIVED)
    run = RecordedNode.run

    async def fail_to_create(self: RecordedNode, argv: tuple[str, ...], deadline_s: float, stdin: str = "") -> Finished:
        if "--create" in argv:
            raise NotReached(self.node, reason="cut")
        return await run(self, argv, deadline_s, stdin)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(RecordedNode, "run", fail_to_create)
        assert (await backend.observe("")).tasks["second"].phase is Phase.WAITING
    backend._queue._now = lambda: float("inf")
    await backend.observe("")
    assert len(changes_made(nodes)) == 1


async def test_a_waiting_move_names_the_migration_limit() -> None:
    backend, nodes = cluster(UNDER_WAY)
    replay(nodes, UNDER_WAY, limited)
    await backend.observe("")
    await backend.move_role("second", "vm2", "1", MoveKind.LIVE)
    assert (await backend.observe("")).tasks["second"].message.code == "migration-limit"


def limited(out: str) -> str:
    option = '<nvpair id="limit" name="migration-limit" value="1"/></cluster_property_set>'
    return out.replace("</cluster_property_set>", option, 1)


def paused(node: str) -> Callable[[str], str]:
    return lambda out: out.replace(
        f'<node name="{node}" id="1" online="true" standby="false"',
        f'<node name="{node}" id="1" online="true" standby="true"',
    )
