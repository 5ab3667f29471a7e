"""Moves the disks of virtual machines to another volume in simulated clusters, while the machines are running."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from clustermgr.backends.simulator.cluster import role_removal
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.readings import Copying
from clustermgr.backends.simulator.engine.records import SimulatedJob
from clustermgr.backends.simulator.machines import files
from clustermgr.backends.simulator.machines.lookup import machine_of, refusal
from clustermgr.backends.simulator.roles import status
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.actions import conditions as when
from clusters.domain.items import Disk, Resource
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase
from clusters.domain.states import AccessState, DiskUse
from vms.domain import conditions as vm
from vms.domain import storage_plans
from vms.domain.commands import MoveStorage
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.volumes import volumes_of

COPY_MB_S = 400
TICK_MS = 2_000
SWITCH_MS = 1_000
WORK = "moving-storage"


@handles(MoveStorage)
def move(engine: Engine, key: str, command: MoveStorage) -> None:
    """Begin to move the disks of a machine."""
    if reason := begin(engine, key, command.role, command.volume, command.disks):
        engine.finish(key, reason)


def begin(engine: Engine, key: str, role: str, volume: str, only: Collection[str] = ()) -> Message:
    """Begin to copy the disks, and return why that is impossible, or NOTHING."""
    wanted = MoveStorage(role, volume, tuple(only))
    if reason := refusal(engine, role, when.role_not_backed_up) or storage_plans.refusal(engine.facts, wanted):
        return reason
    machine = machine_of(engine, role)
    if machine.power not in vm.AT_REST:
        return say("busy", doing=machine.power)
    disks = storage_plans.disks_to_move(machine, volume, only)
    size_mb = sum(disk.used_mb or 0 for disk in disks) + _checkpoints_mb(machine, disks)
    if not disks:
        engine.finish(key)
        return NOTHING
    for disk in disks:
        if user := files.other_user(engine, role, disk):
            return say("hyperv-file-used-by", file=files.path_of(engine, role, disk), name=user.name)
    files.take_space(engine, volume, size_mb)
    job = SimulatedJob(key, WORK, machine.owner, volume, engine.now, SWITCH_MS + size_mb * 1000 // COPY_MB_S, size_mb)
    job.parts = [disk.id for disk in disks]
    engine.jobs[f"role/{role}"] = job
    status.refresh(engine, role)
    _report(engine, role, job)
    return NOTHING


def advance(engine: Engine, role: str) -> None:
    """Timer: some time has passed, or everything is copied."""
    job = engine.jobs[f"role/{role}"]
    machine = machine_of(engine, role)
    access = {volumes.access(engine, volume, machine.owner) for volume in (job.volume, *volumes_of(machine))}
    if machine.owner != job.node or machine.power not in vm.AT_REST:
        end(engine, role, say("storage-move-interrupted"))
    elif AccessState.PAUSED in access or machine.owner not in engine.world.powered:  # until the cluster decides
        job.began += TICK_MS
        engine.after(TICK_MS, f"storage-move:{role}", "storage-move", role)
    elif not all(map(volumes.usable, access)):
        end(engine, role, say("storage-unreachable"))
    elif engine.now < job.began + job.ms:
        _report(engine, role, job)
    else:
        with engine.caused_by(by_user(job.task)):
            _switch(engine, machine, job)
        end(engine, role)


def end(engine: Engine, role: str, failure: Message = NOTHING, phase: Phase = Phase.FAILED) -> None:
    """End the move. After a failure, the disks stay where they are."""
    job = engine.jobs.pop(f"role/{role}")
    engine.timeline.stop(f"storage-move:{role}")
    if failure:
        files.take_space(engine, job.volume, -job.size_mb)
    status.refresh(engine, role)
    engine.report(job.task, phase if failure else Phase.SUCCEEDED, failure)
    engine.role_ended(role, failure)


def cancel(engine: Engine, key: str) -> None:
    """Cancel a move before its disks have switched to the copies."""
    for subject, job in list(engine.jobs.items()):
        if job.task == key and job.work == WORK:
            end(engine, subject.partition("/")[2], say("cancelled-by-user"), Phase.CANCELLED)


def copying(engine: Engine) -> Iterator[Copying]:
    """Return the disks that are being copied."""
    for subject, job in engine.jobs.items():
        if job.work == WORK:
            yield Copying(COPY_MB_S, job.node, role=subject.partition("/")[2])


def _checkpoints_mb(machine: VirtualMachine, disks: list[VirtualDisk]) -> int:
    """Return the size of the checkpoints, which are beside the first disk and move with it."""
    moves = bool(disks) and disks[0] is machine.disks[0]
    return sum(checkpoint.size_mb or 0 for checkpoint in machine.checkpoints) if moves else 0


def _report(engine: Engine, role: str, job: SimulatedJob) -> None:
    left = job.began + job.ms - engine.now
    engine.report(job.task, Phase.RUNNING, say("moving-storage", disk=job.volume), 1 - left / job.ms)
    engine.after(min(left, TICK_MS), f"storage-move:{role}", "storage-move", role)


def _switch(engine: Engine, machine: VirtualMachine, job: SimulatedJob) -> None:
    """Let the machine use the copies, and delete the files that they replace."""
    before = machine.disk
    files.take_space(engine, before, -_checkpoints_mb(machine, [d for d in machine.disks if d.id in job.parts]))
    for disk in machine.disks:
        if disk.id in job.parts:
            files.take_space(engine, disk.volume, -(disk.used_mb or 0))
    moved = tuple(replace(disk, volume=job.volume, path="") if disk.id in job.parts else disk for disk in machine.disks)
    folder = machine.folder if moved[0].volume == machine.disk else ""
    engine.change(machine, disks=moved, disk=moved[0].volume, folder=folder)
    _release_own_disk(engine, before if moved[0].volume != before else "")


def _release_own_disk(engine: Engine, disk: str) -> None:
    """Remove a clustered disk from the role, if the machine no longer uses it."""
    own = engine.facts.find(Disk, disk)
    if own is None or own.use is not DiskUse.ROLE:
        return
    if resource := engine.facts.find(Resource, disk):
        role_removal.remove_resource(engine, resource)
    else:
        role_removal.release_disk(engine, disk, own.role)
