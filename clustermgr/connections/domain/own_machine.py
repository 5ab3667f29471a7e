"""Finds the machine of an action test, and what tests have left on a cluster."""

from clustermgr.connections.domain.action_test import ActionTest
from clusters.domain.incidents.trials import TEST_NAME
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from vms.domain.items import StoredFile, VirtualMachine
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.windows_settings import all_machines


def own_machine(test: ActionTest, state: State) -> VirtualMachine | None:
    """Return the machine that the test has created. A name proves nothing: Hyper-V allows it twice."""
    return next((machine for machine in state.all(VirtualMachine) if test.uuid and machine.uuid == test.uuid), None)


def change_refusal(test: ActionTest, machine: VirtualMachine) -> Message:
    """Return that somebody may use the machine, or NOTHING. Its deletion would also delete a disk that they added."""
    if not machine.is_hardware_known:
        return say("machine-not-read")
    has_other_disk = len(machine.disks) > 1 or not all(paths.is_in(disk.path, test.folder) for disk in machine.disks)
    is_connected = any(adapter.switch for adapter in machine.adapters)
    is_changed = machine.name != test.machine or has_other_disk or is_connected or bool(machine.dvd)
    return say("action-test-machine-changed") if is_changed else NOTHING


def named_like_tests(state: State) -> list[tuple[str, Message]]:
    """Return the machines and files that have the name of a test, each with that name.

    This also finds those of a test that the console has forgotten, because an earlier backup was restored.
    """
    machines = [
        (machine.name, say("action-test-found-machine", name=machine.name, node=machine.owner))
        for machine in all_machines(state)
        if TEST_NAME.fullmatch(machine.name)
    ]
    files = [
        (name, say("action-test-found-file", file=file.id))
        for file in state.all(StoredFile)
        if TEST_NAME.fullmatch(name := paths.name_of(paths.folder_of(file.id)))
    ]
    return [*machines, *files]
