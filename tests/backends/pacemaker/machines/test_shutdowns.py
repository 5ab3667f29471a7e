"""Guests that do not shut down: what the console shows, and how they can be turned off."""

import contextlib
import re
from functools import partial

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH, VIRSH_READ
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StopRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from tests.backends.pacemaker.acting.test_resume_with_failback import replay_recording
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster, machine_statistics
from tests.backends.pacemaker.recordings import RecordedNode
from vms.domain.commands import QuickMigrate, SaveMachine, TurnOffMachine

DESTROY = (*VIRSH, "destroy", "--domain", "vm1")
DESTROYED = "event 'lifecycle' for domain 'vm1': Stopped Destroyed"


def stopping(out: str, target: str = "Stopped") -> str:
    """Change the recording: vm1 is being stopped."""
    head, vm1, tail = out.partition('<resource id="vm1"')
    return head + vm1 + tail.replace('role="Started"', f'role="Stopping" target_role="{target}"', 1)


def with_offline_action(action: str, out: str) -> str:
    return re.sub(r'(name="offline_action" value=")[a-z-]+', rf"\g<1>{action}", out)


async def shutting_down(forced: bool = False) -> tuple[Libvirt, dict[str, RecordedNode]]:
    """Return a cluster that is taking vm1 offline, whose offline action is a shutdown."""
    backend, nodes = cluster("healthy", HEALTHY)
    action = partial(with_offline_action, "forced-shutdown" if forced else "shutdown")
    replay_recording(nodes.values(), "healthy", action)
    await backend.observe("")
    await backend.submit("k", StopRole("vm1"))
    replay_recording(nodes.values(), "healthy", lambda out: stopping(action(out)))
    return backend, nodes


@pytest.mark.slow_variants
@pytest.mark.parametrize(("forced", "seconds"), [(False, "55"), (True, "10")])
async def test_a_forced_shutdown_shows_when_the_machine_will_be_turned_off(forced: bool, seconds: str) -> None:
    backend, _ = await shutting_down(forced)
    observation = await backend.observe("")
    role = observation.state.find(Role, "vm1")
    assert role
    for message in (observation.tasks["k"].message, role.information):
        assert (message.code, dict(message.params)) == ("guest-shutdown-requested", {"seconds": seconds})


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("event", "code"), [(DESTROYED, "guest-turned-off"), (DESTROYED.replace("Destroyed", "Shutdown"), "")]
)
async def test_the_result_says_if_the_machine_was_turned_off(event: str, code: str) -> None:
    backend, nodes = await shutting_down()
    await backend.observe("")
    backend._read_event(event)
    replay_recording(nodes.values(), "vm-stopped", str)
    task = (await backend.observe("")).tasks["k"]
    assert (task.phase, task.message.code) == (Phase.SUCCEEDED, code)


async def test_a_machine_that_is_shutting_down_can_be_turned_off() -> None:
    backend, nodes = await shutting_down()
    await backend.observe("")
    assert not backend.refusal(TurnOffMachine, Key("role", "vm1"))
    before = {name: len(node.changes()) for name, node in nodes.items()}
    await backend.submit("off", TurnOffMachine("vm1"))
    assert [name for name, node in nodes.items() if DESTROY in node.calls] == ["node1"]
    assert {name: len(node.changes()) for name, node in nodes.items()} == before
    assert (await backend.observe("")).tasks["off"].phase is Phase.RUNNING
    replay_recording(nodes.values(), "vm-stopped", str)
    assert (await backend.observe("")).tasks["off"].phase is Phase.SUCCEEDED


async def test_turning_off_ends_a_shutdown_that_has_just_begun() -> None:
    """The last observation is from before the shutdown."""
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    await backend.submit("k", StopRole("vm1"))
    await backend.submit("off", TurnOffMachine("vm1"))
    assert not [name for name, node in nodes.items() if DESTROY in node.calls]
    replay_recording(nodes.values(), "healthy", stopping)
    await backend.observe("")
    assert [name for name, node in nodes.items() if DESTROY in node.calls] == ["node1"]


async def test_a_machine_that_is_stopped_for_a_move_cannot_be_turned_off() -> None:
    """It would start again on its target node."""
    backend, nodes = await shutting_down()
    replay_recording(nodes.values(), "healthy", partial(stopping, target="Started"))
    await backend.observe("")
    with contextlib.suppress(Refused):
        await backend.submit("off", TurnOffMachine("vm1"))
    assert not any(DESTROY in node.calls for node in nodes.values())


@pytest.mark.parametrize("runs", [True, False])
async def test_turning_off_fails_only_if_the_machine_still_runs(runs: bool) -> None:
    backend, nodes = await shutting_down()
    await backend.observe("")
    stats = (*VIRSH_READ, "domstats", "--nowait", "--state", "vm1")
    answers = {
        DESTROY: Finished(1, "", "error: refused"),
        stats: Finished(0, machine_statistics("vm1") if runs else "", ""),
    }
    nodes["node1"].answers = {**nodes["node1"].answers, **answers}
    if not runs:
        await backend.submit("off", TurnOffMachine("vm1"))
        return
    with pytest.raises(Refused):
        await backend.submit("off", TurnOffMachine("vm1"))


async def test_saving_a_machine_shows_no_shutdown_message() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    await backend.submit("k", SaveMachine("vm1"))
    replay_recording(nodes.values(), "healthy", stopping)
    assert (await backend.observe("")).tasks["k"].message.code == ""


@pytest.mark.parametrize(
    ("command", "doing", "code"),
    [
        (QuickMigrate("vm1", "2"), "Stopping", "move-saving"),
        (QuickMigrate("vm1", "2"), "Starting", "move-restoring"),
        (SaveMachine("vm1"), "Stopping", ""),
    ],
)
async def test_only_a_moving_machine_says_its_step(command, doing, code):
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    await backend.submit("k", command)
    move = MoveConstraint("k", "vm1", "node2", MoveKind.QUICK).xml() if code else ""

    def under_way(out):
        out = out.replace(' epoch="', ' epoch="8')
        return stopping(out, "Started").replace("Stopping", doing).replace("</constraints>", f"{move}</constraints>")

    replay_recording(nodes.values(), "healthy", under_way)
    observation = await backend.observe("")
    role = observation.state.find(Role, "vm1")
    assert (observation.tasks["k"].phase, role.status) == (Phase.RUNNING, doing.lower())
    assert role.information.code == code
