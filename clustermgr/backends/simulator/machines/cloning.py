"""Clones virtual machines in a simulated cluster. A clone that cannot be completed is removed (L08)."""

import json
from collections.abc import Iterator
from dataclasses import replace
from itertools import accumulate
from typing import cast

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.readings import Copying
from clustermgr.backends.simulator.engine.records import SimulatedJob
from clustermgr.backends.simulator.machines import creation, files, membership
from clustermgr.backends.simulator.machines.creation import COPY_MB_S, STEP_MS, TICK_MS
from clustermgr.backends.simulator.machines.lookup import machine_of, refusal
from clustermgr.backends.simulator.roles import status
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage import volumes
from clusters.domain import codec
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.states import AccessState, DiskUse
from vms.domain.cloning import plan, refusals
from vms.domain.commands import CloneMachine
from vms.domain.items import Power, StoredFile, VirtualMachine
from vms.domain.volumes import volumes_of
from vms.domain.windows import windows_paths

WORK = "cloning"


@handles(CloneMachine)
def clone(engine: Engine, key: str, command: CloneMachine) -> None:
    """Begin to copy the disks. The original is busy until they are complete."""
    facts = engine.facts
    reason = refusal(engine, command.role) or refusals.refusal(facts, command)
    volume = plan.volume_for(facts, command)
    if reason or volume is None:
        engine.finish(key, reason)
        return
    node = _node_for(engine, command)
    if reason := _name_refusal(engine, command.machine, volume.id) if node else say("no-node-can-host"):
        engine.finish(key, reason)
        return
    disks = machine_of(engine, command.role).disks
    size_mb = sum(map(plan.copied_mb, disks))
    job = SimulatedJob(key, WORK, node, volume.id, engine.now, STEP_MS + size_mb * 1000 // COPY_MB_S, size_mb)
    job.parts = [disk.id for disk in disks]
    job.command = json.dumps(codec.encode(command))
    files.take_space(engine, volume.id, size_mb)
    engine.jobs[f"role/{command.role}"] = job
    status.refresh(engine, command.role)
    _report(engine, job)


def advance(engine: Engine, role: str) -> None:
    """Timer: some time has passed, or everything is copied."""
    job = engine.jobs[f"role/{role}"]
    original = machine_of(engine, role)
    access = [volumes.access(engine, volume, job.node) for volume in (job.volume, *_shared_sources(engine, original))]
    if original.power is not Power.OFF or [disk.id for disk in original.disks] != job.parts:
        _remove(engine, job, say("clone-original-changed"))
    elif any(creation.must_wait(engine, job, one) for one in access):
        job.began += TICK_MS
        engine.after(TICK_MS, f"{WORK}:{role}", WORK, role)
    elif obstacle := _obstacle(engine, job, access):
        _remove(engine, job, obstacle)
    elif engine.now < job.began + job.ms:
        _report(engine, job)
    elif taken := _name_refusal(engine, _command_of(job).machine, job.volume):
        _remove(engine, job, taken)
    else:
        with engine.caused_by(by_user(job.task)):
            _complete(engine, original, job)


def cancel(engine: Engine, key: str) -> None:
    """Stop copying, and remove the copies."""
    for job in list(engine.jobs.values()):
        if job.task == key and job.work == WORK:
            _remove(engine, job, say("cancelled-by-user"), Phase.CANCELLED)


def copying(engine: Engine) -> Iterator[Copying]:
    """Return the disks that are being copied."""
    jobs = (job for job in engine.jobs.values() if job.work == WORK)
    return (Copying(COPY_MB_S, job.node, role=_command_of(job).role) for job in jobs)


def _node_for(engine: Engine, command: CloneMachine) -> str:
    """A clone that stays off needs no free memory."""
    accepting = (node.id for node in free_capacity(engine).accepting_nodes)
    return command.node or plan.fit(engine.facts, command).node or next(accepting, "")


def _shared_sources(engine: Engine, original: VirtualMachine) -> list[str]:
    """Return the shared volumes that are read."""
    disks = (engine.facts.find(Disk, volume) for volume in sorted(volumes_of(original)))
    return [disk.id for disk in disks if disk and disk.use is DiskUse.SHARED_VOLUME]


def _obstacle(engine: Engine, job: SimulatedJob, access: list[AccessState]) -> Message:
    return next(filter(None, (creation.obstacle(engine, job, one) for one in access)), NOTHING)


def _name_refusal(engine: Engine, name: str, volume: str) -> Message:
    """Return that a role has the name, an incomplete machine, or a folder with files. Or NOTHING."""
    folder = f"{files.folder(engine, volume)}\\{name}"
    has_files = any(windows_paths.is_in(file.id, folder) for file in engine.facts.all(StoredFile))
    is_taken = has_files or f"creation:{name}" in engine.memo
    return refusals.name_refusal(engine.facts, name) or (
        say("clone-name-incomplete", name=name) if is_taken else NOTHING
    )


def _report(engine: Engine, job: SimulatedJob) -> None:
    command = _command_of(job)
    left = job.began + job.ms - engine.now
    share = 1 - left / job.ms
    disks = machine_of(engine, command.role).disks
    done = sum(end < share * job.size_mb for end in accumulate(map(plan.copied_mb, disks[:-1])))
    message = say("clone-copying", machine=command.machine, number=done + 1, count=len(disks))
    engine.report(job.task, Phase.RUNNING, message, share)
    engine.after(min(left, TICK_MS), f"{WORK}:{command.role}", WORK, command.role)


def _complete(engine: Engine, original: VirtualMachine, job: SimulatedJob) -> None:
    command = _command_of(job)
    machine = replace(
        plan.clone_of(original, command),
        owner=job.node,
        disk=job.volume,
        folder="",
        disks=tuple(replace(disk, volume=job.volume, used_mb=plan.copied_mb(disk), path="") for disk in original.disks),
        created_at=engine.moment(),
        monitor_applications=engine.profile.application_monitoring,
    )
    membership.add_role(engine, machine)
    engine.log(membership.CREATED, Key("role", machine.role), job.node, vm=machine.name)
    if command.start:
        engine.report(job.task, Phase.RUNNING, say("creation-start"), 1)
        creation.start_first(engine, machine.role, job.task)
    else:
        engine.finish(job.task)
    _release(engine, command.role)


def _remove(engine: Engine, job: SimulatedJob, reason: Message, phase: Phase = Phase.FAILED) -> None:
    command = _command_of(job)
    files.take_space(engine, job.volume, -job.size_mb)
    engine.report(job.task, phase, say("clone-removed", machine=command.machine, reason=to_parameter((reason,))))
    _release(engine, command.role)


def _release(engine: Engine, role: str) -> None:
    """Let what has waited for the original continue."""
    del engine.jobs[f"role/{role}"]
    engine.timeline.stop(f"{WORK}:{role}")
    status.refresh(engine, role)
    engine.role_ended(role, NOTHING)


def _command_of(job: SimulatedJob) -> CloneMachine:
    return cast(CloneMachine, codec.decode(json.loads(job.command)))
