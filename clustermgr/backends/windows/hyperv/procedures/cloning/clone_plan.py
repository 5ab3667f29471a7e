"""Decides where a clone is created, and refuses it before any file is written."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.cloning.originals import CloneSource, read_original, read_sources
from clustermgr.backends.windows.hyperv.procedures.creation_plan import CreationPlan, plan_creation
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.cloning import plan, refusals
from vms.domain.commands import CloneMachine, CreateMachine
from vms.domain.hardware import GuestSystem
from vms.domain.items import VirtualMachine
from vms.domain.windows import windows_paths as paths


@dataclass(frozen=True, slots=True)
class ClonePlan:
    """`creation` and `place` describe the new machine that the clone begins as."""

    original: Found
    sources: Sequence[CloneSource]
    creation: CreateMachine
    place: CreationPlan

    @property
    def folder(self) -> paths.MachineFolder:
        return paths.MachineFolder(self.place.root, self.creation.machine)


async def plan_clone(run: Run, command: CloneMachine) -> ClonePlan:
    """Raises Failed."""
    if reason := run.remember("name", lambda: refusals.name_refusal(run.state, command.machine)):
        raise Failed(reason)
    original = await read_original(run, run.original(VirtualMachine, command.role).id)
    # For Windows, Secure Boot stays as Hyper-V sets it. The switch follows after the VLAN.
    creation = plan.as_creation(_with(run.state, original.machine), command)
    creation = replace(creation, system=GuestSystem.WINDOWS, switch="")
    sources, volume, root, node, mac = await run.step("plan", lambda: _decide(run, command, original, creation))
    return ClonePlan(
        original, [CloneSource(*values) for values in sources], creation, CreationPlan(volume, root, node, mac, ())
    )


async def _decide(run: Run, command: CloneMachine, original: Found, creation: CreateMachine) -> tuple[Any, ...]:
    machine = original.machine
    if not (sources := await read_sources(run, original)):
        raise Failed(say("clone-without-disks"))
    await run.read(Read(Part.STORAGE))
    disks = (replace(disk, used_mb=source.needed_mb) for disk, source in zip(machine.disks, sources, strict=True))
    machine = replace(machine, disks=tuple(disks))
    state = _with(run.state, machine)
    if reason := refusals.refusal(state, command):
        raise Failed(reason)
    volume = plan.volume_for(state, command)
    assert volume is not None
    creation = replace(creation, volume=volume.id, size_mb=plan.needed_mb(machine) + refusals.RESERVE_MB)
    place = await plan_creation(run, creation, [adapter.switch for adapter in plan.clone_of(machine, command).adapters])
    if place.leftovers:
        raise Failed(say("hyperv-clone-unfinished", name=command.machine, folder=place.leftovers[0].folder))
    return sources, place.volume, place.root, place.node, place.mac


def _with(state: State, machine: VirtualMachine) -> State:
    return state.with_changes([(key_of(machine), machine)])
