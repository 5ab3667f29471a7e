"""Creates virtual machines in a simulated cluster: copies the disk, creates the machine, adds its role and starts it.

If a step fails, what exists stays. The same command continues with the first step that is not done; another command for
the same name begins again, and `DiscardMachine` deletes what is left.
"""

import json
from collections.abc import Callable
from typing import cast

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import RoleChange, Service, SimulatedJob
from clustermgr.backends.simulator.machines import answer_media, files, membership
from clustermgr.backends.simulator.machines.lookup import machine_of
from clustermgr.backends.simulator.roles import placing, role_commands
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clustermgr.backends.simulator.roles.role_commands import by_user
from clustermgr.backends.simulator.storage import volumes
from clusters.domain import codec
from clusters.domain.actions import conditions as when
from clusters.domain.items import Role
from clusters.domain.keys import Key, parse_key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.placement import choice as placement
from clusters.domain.states import AccessState
from vms.domain import admission, sizing
from vms.domain.commands import CreateMachine, DiscardMachine, DiskSource
from vms.domain.hardware import Firmware, VirtualDisk
from vms.domain.items import FileType, Power, StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.windows.simulated_details import DISK_FILE
from vms.domain.windows.windows_machines import secure_boot_for

COPY_MB_S = 400
TICK_MS = 2_000
STEP_MS = 1_000
COPY = "copy"
DEFINE = "define"
ADD = "add"
START = "start"
STEPS = (COPY, DEFINE, ADD, START)
PROGRESS = {COPY: 0.0, DEFINE: 0.8, ADD: 0.85, START: 0.9}


@handles(CreateMachine)
def create(engine: Engine, key: str, command: CreateMachine) -> None:
    """Begin to create a machine, or continue after a failure."""
    name = command.machine
    facts = engine.facts
    reason = role_commands.first_refusal(engine, "cluster", "self", when.has_quorum)
    if f"role/{name}" in engine.jobs:
        reason = reason or say("busy-creating")
    reason = reason or admission.refusal(facts, command)
    if not reason and facts.find(Role, name):
        _repeat_start(engine, key, command)
        return
    node = "" if reason else _node_for(engine, command)
    volume = admission.volume_for(facts, command)
    if reason or not node or volume is None:
        engine.finish(key, reason or say("no-node-can-host"))
        return
    text = _encode(command)
    former = engine.memo.get(f"creation:{name}")
    if former is None or _decode(str(former)) != command:
        _delete_leftovers(engine, name)
        engine.memo[f"creation:{name}"] = text
        engine.memo.pop(f"created-steps:{name}", None)
    done = int(engine.memo.get(f"created-steps:{name}", 0))
    image = facts.find(StoredFile, command.image)
    copied_mb = image.size_mb if image and command.source is DiskSource.TEMPLATE else 0
    job = SimulatedJob(key, "creating", node, volume.id, size_mb=copied_mb, parts=list(STEPS[done:]), command=text)
    engine.jobs[f"role/{name}"] = job
    _begin_step(engine, name, job)


def _repeat_start(engine: Engine, key: str, command: CreateMachine) -> None:
    """Start a machine again that did not start when it was created."""
    role = engine.facts.role(command.machine)
    if f"creation:{role.id}" not in engine.memo:
        engine.finish(key, say("name-in-use", name=role.name, free=sizing.free_name(engine.facts, role.name)))
        return
    volume = machine_of(engine, role.id).disk
    job = SimulatedJob(key, "creating", role.owner, volume, parts=[START], command=_encode(command))
    engine.jobs[f"role/{role.id}"] = job
    _begin_step(engine, role.id, job)


@handles(DiscardMachine)
def discard(engine: Engine, key: str, command: DiscardMachine) -> None:
    """Delete what an incomplete creation has left. Without any, there is nothing to do."""
    name = command.machine
    if f"role/{name}" in engine.jobs:
        engine.finish(key, say("busy-creating"))
        return
    if engine.facts.find(Role, name) and f"creation:{name}" not in engine.memo:
        engine.finish(key, say("machine-is-a-role", role=name))
        return
    with engine.caused_by(by_user(key)):
        if engine.facts.find(Role, name):
            membership.delete_role(engine, name)
        _delete_leftovers(engine, name)
    engine.finish(key)


def advance(engine: Engine, name: str) -> None:
    """Timer: some time has passed, or a step has ended."""
    job = engine.jobs[f"role/{name}"]
    access = volumes.access(engine, job.volume, job.node)
    if must_wait(engine, job, access):
        job.began += TICK_MS
        engine.after(TICK_MS, f"creation:{name}", "creation", name)
    elif reason := obstacle(engine, job, access):
        _stop(engine, name, Phase.FAILED, reason)
    elif engine.now < job.began + job.ms:
        _report(engine, name, job)
    else:
        with engine.caused_by(by_user(job.task)):
            ENDS[job.parts.pop(0)](engine, name, job)
        if job.parts:
            engine.memo[f"created-steps:{name}"] = len(STEPS) - len(job.parts)
            _begin_step(engine, name, job)


def cancel(engine: Engine, key: str) -> None:
    """Stop a creation. What exists by then stays until it is deleted, or the creation is repeated."""
    for subject, job in list(engine.jobs.items()):
        if job.task == key and job.work == "creating":
            _stop(engine, parse_key(subject).id, Phase.CANCELLED, say("cancelled-by-user"))


def role_ended(engine: Engine, role: str, failure: Message) -> None:
    """End the creation with the first start of the machine."""
    job = engine.jobs.get(f"role/{role}")
    if job is not None and job.work == "first-start":
        del engine.jobs[f"role/{role}"]
        result = say("created-not-started", machine=role, reason=to_parameter((failure,))) if failure else NOTHING
        engine.finish(job.task, result)


def _node_for(engine: Engine, command: CreateMachine) -> str:
    """Return the node for a machine that is refused nowhere. One that stays off needs no free memory."""
    fit = admission.fit(engine.facts, command)
    accepting = () if command.start else free_capacity(engine).accepting_nodes
    return command.node or fit.node or next((node.id for node in accepting), "")


def _begin_step(engine: Engine, name: str, job: SimulatedJob) -> None:
    command = _command_of(job)
    job.began = engine.now
    job.ms = STEP_MS
    if job.parts[0] == COPY:
        job.ms += job.size_mb * 1000 // COPY_MB_S
        if command.source is not DiskSource.EXISTING:
            _reserve_disk(engine, name, job)
    _report(engine, name, job)


def _report(engine: Engine, name: str, job: SimulatedJob) -> None:
    step = job.parts[0]
    left = job.began + job.ms - engine.now
    share = 1 - left / job.ms
    progress = PROGRESS[step] + (PROGRESS[DEFINE] * share if step == COPY else 0)
    engine.report(job.task, Phase.RUNNING, say(f"creation-{step}", disk=job.volume, node=job.node), progress)
    engine.after(min(left, TICK_MS), f"creation:{name}", "creation", name)


def _reserve_disk(engine: Engine, name: str, job: SimulatedJob) -> None:
    """Create the file of the new disk, unless an earlier attempt has done so."""
    path = files.path_of(engine, name, _new_disk(engine, name, job))
    if engine.facts.find(StoredFile, path) is None:
        size_mb = admission.disk_size_mb(engine.facts, _command_of(job))
        engine.put(StoredFile(path, f"{name}{DISK_FILE}", FileType.INCOMPLETE, job.volume, size_mb))
        files.take_space(engine, job.volume, job.size_mb)


def _new_disk(engine: Engine, name: str, job: SimulatedJob) -> VirtualDisk:
    command = _command_of(job)
    size_mb = admission.disk_size_mb(engine.facts, command)
    if command.source is DiskSource.EXISTING:
        return VirtualDisk("disk-1", "System", job.volume, size_mb, size_mb, command.image)
    return files.one_disk(job.volume, size_mb, job.size_mb)[0]


def must_wait(engine: Engine, job: SimulatedJob, access: AccessState) -> bool:
    """Return whether the cluster has yet to decide that the volume has failed or the node is down."""
    is_member = engine.services.get(job.node) is Service.MEMBER
    return access is AccessState.PAUSED or (is_member and job.node not in engine.world.powered)


def obstacle(engine: Engine, job: SimulatedJob, access: AccessState) -> Message:
    """Return why the creation cannot continue."""
    if not engine.facts.cluster.has_quorum:
        return say("no-quorum")
    if engine.services.get(job.node) is not Service.MEMBER:
        return say("node-down")
    return NOTHING if volumes.usable(access) else say("storage-unreachable")


def _copied(engine: Engine, name: str, job: SimulatedJob) -> None:
    """The disk is complete."""


def _define(engine: Engine, name: str, job: SimulatedJob) -> None:
    """Create the machine on its node."""
    command = _command_of(job)
    image = engine.facts.find(StoredFile, command.image)
    machine = VirtualMachine(
        name, name, name, power=Power.OFF, owner=job.node, memory_mb=command.memory_mb, cpus=command.cpus,
        dirty_mb_s=10, disk=job.volume, offline_action=command.offline_action,
        monitor_applications=engine.profile.application_monitoring, guest_os=image.guest_os if image else "",
        created_at=engine.moment(), disks=(_new_disk(engine, name, job),),
        adapters=files.one_adapter(command.switch, command.vlan), secure_boot=secure_boot_for(engine.facts, command),
        memory_min_mb=command.memory_min_mb, memory_max_mb=command.memory_max_mb,
        firmware=command.firmware or (Firmware.UEFI if engine.profile.generation_2 else Firmware.BIOS),
        dvd=answer_media.write(engine, command, job.volume) or command.dvd,
    )  # fmt: skip
    engine.put(UnclusteredMachine(name, name, "", machine, job.node))


def _add(engine: Engine, name: str, job: SimulatedJob) -> None:
    """Make the machine a role. From now on it is complete."""
    command = _command_of(job)
    outside = engine.facts.find(UnclusteredMachine, name)
    assert outside is not None
    files.forget_file(engine, files.path_of(engine, name, outside.machine.disks[0]))
    engine.remove(Key(outside.kind, name))
    membership.add_role(engine, outside.machine, command.priority)
    engine.log(membership.CREATED, Key("role", name), job.node, vm=name)
    if not command.start:
        job.parts.clear()
        _complete(engine, name)
        engine.finish(job.task)


def _start(engine: Engine, name: str, job: SimulatedJob) -> None:
    del engine.jobs[f"role/{name}"]
    start_first(engine, name, job.task)


def start_first(engine: Engine, name: str, task: str) -> None:
    """Start a new machine, and end the task with the result."""
    role = engine.facts.role(name)
    capacity = free_capacity(engine)
    node = role.owner if not placement.refusal(role, role.owner, capacity) else placement.best(role, capacity)
    if not node:
        reason = to_parameter((say("no-node-can-host"),))
        engine.finish(task, say("created-not-started", machine=name, reason=reason))
        return
    engine.jobs[f"role/{name}"] = SimulatedJob(task, "first-start", node)
    placing.start(engine, RoleChange(name, node, by_user(task)))


ENDS: dict[str, Callable[[Engine, str, SimulatedJob], None]] = {
    COPY: _copied,
    DEFINE: _define,
    ADD: _add,
    START: _start,
}
"""What has happened at the end of each step."""


def _complete(engine: Engine, name: str) -> None:
    """Forget the creation, because the machine is an ordinary role now."""
    engine.jobs.pop(f"role/{name}", None)
    for memo in ("creation", "created-steps"):
        engine.memo.pop(f"{memo}:{name}", None)


def _stop(engine: Engine, name: str, phase: Phase, reason: Message) -> None:
    """End the creation, and say what exists."""
    job = engine.jobs.pop(f"role/{name}")
    engine.timeline.stop(f"creation:{name}")
    left = "machine" if engine.facts.find(UnclusteredMachine, name) else "disk"
    if _command_of(job).source is DiskSource.EXISTING and left == "disk":
        left = "nothing"
    what = say(f"creation-left-{left}", machine=name, reason=to_parameter((reason,)), disk=job.volume, node=job.node)
    engine.report(job.task, phase, what)


def _delete_leftovers(engine: Engine, name: str) -> None:
    """Delete the incomplete machine and its new disk. A disk that existed before stays."""
    text = engine.memo.get(f"creation:{name}")
    if text is None:
        return
    for file in engine.facts.all(StoredFile):
        if file.type is FileType.INCOMPLETE and file.name == f"{name}{DISK_FILE}":
            files.forget_file(engine, file.id)
            image = engine.facts.find(StoredFile, _decode(str(text)).image)
            files.take_space(engine, file.volume, -(image.size_mb if image else 0))
    outside = engine.facts.find(UnclusteredMachine, name)
    if outside is not None and not outside.config:
        engine.remove(Key(outside.kind, name))
    _complete(engine, name)


def _command_of(job: SimulatedJob) -> CreateMachine:
    return _decode(job.command)


def _encode(command: CreateMachine) -> str:
    return json.dumps(codec.encode(command))


def _decode(text: str) -> CreateMachine:
    return cast(CreateMachine, codec.decode(json.loads(text)))
