"""Cancelling a live migration: the order of the steps, and refusals where the guest would be restarted."""

import asyncio
import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.backends.pacemaker.acting import background
from clustermgr.backends.pacemaker.acting.move_cancellation import cancellable_task
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.observing.event_history import LIVE_MIGRATION_CANCELLED
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER, MoveConstraint, MoveKind, read_moves
from clustermgr.backends.pacemaker.state.overrides import cancel, delete
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import Resource, Role
from clusters.domain.log import Level
from clusters.domain.operations import Phase
from clusters.domain.states import ResourceState, RoleState
from tests.backends.pacemaker.acting.test_moves import cluster, replay
from tests.backends.pacemaker.acting.test_resume_with_failback import replay_recording
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, JOB
from tests.backends.pacemaker.machines.test_libvirt import cluster as hypervised
from tests.backends.pacemaker.recordings import KEY, RecordedNode, recorded_view, text
from vms.domain.commands import CancelMigration

FAILED = "migration-failed-blocked"


def with_default_on_fail(cib: str) -> str:
    """Remove `on-fail="block"`: by default, Pacemaker restarts a machine whose migration fails."""
    return cib.replace(' on-fail="block"', "")


def with_cancelled_move(cib: str) -> str:
    """Mark the recorded move as cancelled."""
    if "<cib " not in cib:
        return cib
    (move,) = read_moves(read_cib(cib))
    mark = f'<meta_attributes id="{move.id}--cancel-0"/>'
    return cib.replace('<meta_attributes id="big-meta', mark + '<meta_attributes id="big-meta', 1)


def cancelled_move_and_view(withdrawn: bool = False) -> tuple[MoveConstraint, View]:
    """Return a cancelled move of vm1 whose migration was aborted."""
    view = recorded_view(FAILED)
    assert view.monitor.at
    until = view.monitor.at - timedelta(seconds=10) + EXPIRES_AFTER
    return MoveConstraint("op-1", "vm1", "node2", MoveKind.LIVE, until=until, withdrawn=withdrawn, cancelled=True), view


def change_programs(nodes: list[RecordedNode]) -> list[str]:
    return [" ".join(argv[:2]) for node in nodes for argv in node.changes()]


def test_the_cancellation_mark_is_removed_with_the_constraint() -> None:
    (move,) = read_moves(read_cib(text("move-under-way.cib.xml")))
    argv = cancel(move, read_cib(text("move-under-way.cib.xml")))
    assert f'<primitive id="big"><meta_attributes id="{move.id}--cancel-0"' in argv[-1]
    assert read_moves(read_cib(with_cancelled_move(text("move-under-way.cib.xml")))) == (replace(move, cancelled=True),)
    assert f"starts-with(@id, '{move.id}--')" in delete(move.id)[-1]


async def test_cancelling_a_running_migration_marks_it_and_keeps_its_constraint() -> None:
    """Without the constraint, Pacemaker would stop the guest and boot it on its source node."""
    backend, nodes = cluster("move-under-way")
    await backend.observe("")
    await backend.cancel(KEY)
    await backend.observe("")
    assert change_programs(nodes) == ["cibadmin --modify"]
    assert not [argv for node in nodes for argv in node.changes() if "rsc_location" in argv[-1]]


async def test_a_migration_continues_if_cancelling_would_restart_the_guest() -> None:
    backend, nodes = cluster("move-under-way")
    replay(nodes, "move-under-way", with_default_on_fail)
    await backend.observe("")
    await backend.cancel(KEY)
    task = (await backend.observe("")).tasks[KEY]
    assert (task.phase, task.message.code) == (Phase.RUNNING, "cancel-would-reboot")
    assert change_programs(nodes) == []


async def test_the_constraint_is_withdrawn_before_the_failure_is_cleaned_up() -> None:
    """In the other order, Pacemaker would migrate the machine again. The record of an earlier migration at node2 is
    removed first, because Pacemaker would take it for an incomplete migration and boot the machine."""
    move, _ = cancelled_move_and_view()
    backend, nodes = cluster(FAILED)
    replay(nodes, FAILED, lambda cib: cib.replace("</constraints>", f"{move.xml()}</constraints>"))
    await backend.observe("")
    withdrawal, *rest = [argv for node in nodes for argv in node.changes()]
    assert 'score="0"' in withdrawal[-1]
    assert rest == [
        ("crm_resource", "--refresh", "--resource=vm1", "--node=node2"),
        ("crm_resource", "--refresh", "--resource=vm1", "--node=node3"),
        ("crm_resource", "--cleanup", "--resource=vm1"),
    ]


@pytest.mark.parametrize(("withdrawn", "name", "phase"), [
    (False, FAILED, Phase.RUNNING), (True, FAILED, Phase.RUNNING), (True, "healthy", Phase.CANCELLED),
])  # fmt: skip
def test_a_migration_is_cancelled_once_its_failure_is_cleaned_up(withdrawn: bool, name: str, phase: Phase) -> None:
    move, _ = cancelled_move_and_view(withdrawn)
    view = recorded_view(name)
    assert view.monitor.at
    assert cancellable_task(move, True, view, view.monitor.at).phase is phase


def test_a_migration_that_ends_before_it_is_cancelled_has_succeeded() -> None:
    view = recorded_view("move-arrived")
    assert view.monitor.at
    (move,) = read_moves(view.cib)
    assert cancellable_task(replace(move, cancelled=True), True, view, view.monitor.at).phase is Phase.SUCCEEDED


@pytest.mark.parametrize(("name", "change", "role", "code"), [
    ("move-under-way", str, "big", ""),
    ("move-under-way", with_default_on_fail, "big", "cancel-would-reboot"),
    ("move-under-way", str, "vm1", "move-not-from-console"),
    ("healthy", str, "vm1", "move-not-from-console"),
])  # fmt: skip
async def test_cancelling_is_offered_only_where_it_is_possible(
    name: str, change: Callable[[str], str], role: str, code: str
) -> None:
    backend, nodes = libvirt(name, change)
    await backend.observe("")
    assert backend.refusal(CancelMigration, CancelMigration(role).subject).code == code
    if code:
        with pytest.raises(Refused):
            await backend.submit("k", CancelMigration(role))
    assert change_programs(nodes) == []


async def test_the_source_host_aborts_the_migration_once_it_is_marked() -> None:
    backend, nodes = libvirt("move-under-way", with_cancelled_move)
    for node in nodes:
        outputs = text("move-under-way.domstats.txt"), text("move-under-way.domjobinfo.txt")
        node.answers = {
            **node.answers,
            **dict(zip((DOMSTATS, JOB), (Finished(0, out, "") for out in outputs), strict=True)),
        }
    for _ in range(2):
        await backend.observe("")
    aborted = {(node.node, argv[-1]) for node in nodes for argv in node.calls if "domjobabort" in argv}
    assert len(aborted) == 1


@pytest.mark.usefixtures("idle_clock")
async def test_a_hypervisor_that_hangs_while_cancelling_delays_no_observation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(background, "PATIENCE_SECONDS", 0.05)
    _, recorded = libvirt("move-under-way", with_cancelled_move)
    host: dict[tuple[str, ...], Finished] = {
        argv: Finished(0, text(f"move-under-way.{argv[4]}.txt"), "") for argv in (DOMSTATS, JOB)
    }
    nodes = [NodeWithHangingLibvirt(node.node, {**node.answers, **host}) for node in recorded]
    backend = Libvirt(Pacemaker(nodes))
    for _ in range(3):
        async with asyncio.timeout(1):
            await backend.observe("")
    assert sum("domjobabort" in argv for node in nodes for argv in node.calls) == 1
    await backend.close()


class NodeWithHangingLibvirt(RecordedNode):
    """A node whose hypervisor hangs while it aborts a migration."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        finished = await super().run(argv, deadline_s, stdin)
        if "domjobabort" in argv:
            await asyncio.Event().wait()
        return finished


def libvirt(name: str, change: Callable[[str], str] = str) -> tuple[Libvirt, list[RecordedNode]]:
    half, nodes = cluster(name)
    replay(nodes, name, change)
    assert isinstance(half, Pacemaker)
    return Libvirt(half), nodes


async def test_a_cancelled_migration_is_not_shown_as_a_failure() -> None:
    backend, nodes = cluster("healthy")
    observation = await backend.observe("")
    move = cancelled_move_and_view()[0]
    mark = f'<meta_attributes id="{move.id}--cancel-0"/>'

    def with_mark(out: str) -> str:
        at_vm1 = out.replace('<meta_attributes id="vm1-meta', mark + '<meta_attributes id="vm1-meta', 1)
        return at_vm1.replace("<constraints>", f"<constraints>{move.xml()}")

    replay(nodes, FAILED, with_mark)
    observation = await backend.observe(observation.cursor)
    role = observation.state.find(Role, "vm1")
    assert role
    assert (role.state, role.status, role.severity) == (RoleState.ONLINE, "running", 0)
    assert {resource.state for resource in observation.state.all(Resource) if resource.role == "vm1"} == {
        ResourceState.ONLINE
    }
    assert LIVE_MIGRATION_CANCELLED in {entry.code for entry in observation.log}
    assert {entry.level for entry in observation.log} == {Level.INFORMATION}


async def test_a_migration_that_failed_without_cancelling_is_a_failure() -> None:
    backend, nodes = cluster("healthy")
    observation = await backend.observe("")
    replay(nodes, FAILED, str)
    observation = await backend.observe(observation.cursor)
    role = observation.state.find(Role, "vm1")
    assert role
    assert role.state is RoleState.FAILED
    assert Level.ERROR in {entry.level for entry in observation.log}


async def test_a_machine_is_not_misplaced_while_pacemaker_probes_for_it() -> None:
    backend, nodes = hypervised("healthy", HEALTHY)
    await backend.observe("")
    mark = f'<meta_attributes id="{cancelled_move_and_view()[0].id}--cancel-0"/>'

    def without_probe(out: str) -> str:
        runs = r'(<resource id="vm1"[^>]*role=)"Started"([^>]*)>.*?</resource>'
        gone = re.sub(runs, r'\1"Stopped"\2/>', out, flags=re.DOTALL)
        noted = gone.replace('<meta_attributes id="vm1-meta', mark + '<meta_attributes id="vm1-meta', 1)
        return noted.replace("<constraints>", f"<constraints>{cancelled_move_and_view()[0].xml()}").replace(
            ' epoch="', ' epoch="8'
        )

    replay_recording(nodes.values(), "healthy", without_probe)
    role = (await backend.observe("")).state.find(Role, "vm1")
    assert role
    assert (role.status, role.owner) == ("running", "1")
