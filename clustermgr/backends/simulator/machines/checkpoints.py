"""Checkpoints of virtual machines in simulated clusters. They are part of the machine, so they move with it."""

from dataclasses import replace
from hashlib import blake2s

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.machines import checkpoint_settings, files, guests
from clustermgr.backends.simulator.machines.lookup import healthy_heartbeat, machine_of, refusal
from clustermgr.backends.simulator.machines.machine_settings import configure, memory_refusal
from clustermgr.backends.simulator.roles import placing, status
from clustermgr.backends.simulator.roles.role_commands import by_user
from clusters.domain.messages import Message, say
from vms.domain import conditions as vm
from vms.domain.actions.checkpoint_rules import affected, has_production_checkpoints
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint, RenameCheckpoint, TurnOffMachine
from vms.domain.hardware import Checkpoint, checkpoint_name
from vms.domain.items import Heartbeat, Power, VirtualMachine

GROWTH_MS = 3_600_000
MIN_GROWTH_MB = 64  # in an hour, by a machine that writes little
EMPTY_MB = 4
ON = (Power.RUNNING, Power.PAUSED)


@handles(CreateCheckpoint)
def create(engine: Engine, key: str, command: CreateCheckpoint) -> None:
    """Store the present state, with the memory of a running machine if that is wanted."""
    reason = _refusal(engine, command.role)
    if not reason:
        with engine.caused_by(by_user(key)):
            _add(engine, command.role, key, command.label, with_memory=command.memory)
    engine.finish(key, reason)


@handles(ApplyCheckpoint)
def apply(engine: Engine, key: str, command: ApplyCheckpoint) -> None:
    """Return to a checkpoint and its settings. Only with its memory does a running machine continue."""
    if reason := _refusal(engine, command.role, command.checkpoint):
        engine.finish(key, reason)
        return
    machine = machine_of(engine, command.role)
    wanted = _find(machine, command.checkpoint)
    assert wanted is not None
    former = checkpoint_settings.machine_in(engine, machine, wanted.id)
    if wanted.has_memory and (reason := memory_refusal(engine, command.role, former.known_memory_mb)):
        engine.finish(key, reason)
        return
    with engine.caused_by(by_user(key)):
        if command.keep_as:
            _add(engine, command.role, key, command.keep_as, with_memory=None)
        machine = _restore_settings(engine, machine_of(engine, command.role), former, wanted.id)
        if machine.power not in ON:
            engine.change(machine, power=Power.SAVED if wanted.has_memory else Power.OFF, heartbeat=Heartbeat.NONE)
        elif wanted.has_memory:
            heartbeat = healthy_heartbeat(engine, machine)
            engine.change(machine, power=Power.RUNNING, heartbeat=heartbeat, started_at=engine.moment())
        status.refresh(engine, command.role)
        guests.machine_changed(engine, machine.id)
    if machine.power in ON and not wanted.has_memory:
        engine.carry_out(key, TurnOffMachine(command.role))
    else:
        engine.finish(key)
        placing.reconsider(engine)  # another role may be waiting for memory that is free now


def _restore_settings(
    engine: Engine, machine: VirtualMachine, former: VirtualMachine, checkpoint: str
) -> VirtualMachine:
    values = {name: getattr(former, name) for name in checkpoint_settings.RESTORED}
    disks = checkpoint_settings.restore_disks(engine, machine, former)
    values |= {"disks": disks, "disk": disks[0].volume if disks else machine.disk}
    return configure(engine, machine.role, values | {"checkpoint": checkpoint})


@handles(DeleteCheckpoint)
def delete(engine: Engine, key: str, command: DeleteCheckpoint) -> None:
    """Delete a checkpoint. Those that continue it then continue its parent, or are deleted too."""
    if reason := _refusal(engine, command.role, command.checkpoint):
        engine.finish(key, reason)
        return
    with engine.caused_by(by_user(key)):
        remove(engine, command.role, command.checkpoint, {one.id for one in affected(engine.facts, command)})
    engine.finish(key)


def remove(engine: Engine, role: str, first: str, gone: set[str]) -> None:
    """Remove the checkpoints in `gone`, which are `first` and some that continue it."""
    machine = machine_of(engine, role)
    parent = next(checkpoint.parent for checkpoint in machine.checkpoints if checkpoint.id == first)
    kept = [checkpoint for checkpoint in machine.checkpoints if checkpoint.id not in gone]
    left = tuple(replace(checkpoint, parent=parent) if checkpoint.parent in gone else checkpoint for checkpoint in kept)
    present = parent if machine.checkpoint in gone else machine.checkpoint
    size_mb = sum(checkpoint.size_mb or 0 for checkpoint in machine.checkpoints if checkpoint.id in gone)
    files.take_space(engine, machine.disk, -size_mb)
    checkpoint_settings.remember(engine, engine.change(machine, checkpoints=left, checkpoint=present))


@handles(RenameCheckpoint)
def rename(engine: Engine, key: str, command: RenameCheckpoint) -> None:
    """Change the name of a checkpoint."""
    reason = _refusal(engine, command.role, command.checkpoint)
    if not reason:
        machine = machine_of(engine, command.role)
        named = tuple(
            replace(checkpoint, name=command.label) if checkpoint.id == command.checkpoint else checkpoint
            for checkpoint in machine.checkpoints
        )
        with engine.caused_by(by_user(key)):
            engine.change(machine, checkpoints=named)
    engine.finish(key, reason)


def grow(engine: Engine, role: str) -> None:
    """Timer: the machine has changed its disks for an hour, so the present checkpoint needs more space."""
    machine = engine.facts.find(VirtualMachine, role)
    present = _find(machine, machine.checkpoint) if machine else None
    if machine is None or present is None:
        return
    if machine.power is Power.RUNNING:
        more_mb = MIN_GROWTH_MB + machine.dirty_mb_s
        grown = replace(present, size_mb=(present.size_mb or 0) + more_mb)
        changed = tuple(grown if checkpoint is present else checkpoint for checkpoint in machine.checkpoints)
        engine.change(machine, checkpoints=changed)
        files.take_space(engine, machine.disk, more_mb)
    engine.after(GROWTH_MS, f"checkpoint:{role}", "checkpoint-grows", role)


def _add(engine: Engine, role: str, key: str, label: str, *, with_memory: bool | None) -> None:
    machine = machine_of(engine, role)
    if with_memory is None:  # Hyper-V's default type, which needs a running guest
        with_memory = machine.power is not Power.RUNNING or not has_production_checkpoints(engine.facts)
    has_memory = with_memory and machine.power is not Power.OFF
    size_mb = machine.known_memory_mb if has_memory else EMPTY_MB
    name = label or checkpoint_name(machine.name, engine.local_time())
    identity = blake2s(key.encode(), digest_size=8).hexdigest()
    append(engine, role, Checkpoint(identity, name, machine.checkpoint, engine.moment(), has_memory, size_mb))
    checkpoint_settings.remember(engine, machine_of(engine, role))


def append(engine: Engine, role: str, new: Checkpoint) -> None:
    machine = machine_of(engine, role)
    engine.change(machine, checkpoints=(*machine.checkpoints, new), checkpoint=new.id)
    files.take_space(engine, machine.disk, new.size_mb or 0)
    engine.after(GROWTH_MS, f"checkpoint:{role}", "checkpoint-grows", role)


def _find(machine: VirtualMachine, checkpoint: str) -> Checkpoint | None:
    return next((present for present in machine.checkpoints if present.id == checkpoint), None)


def _refusal(engine: Engine, role: str, checkpoint: str = "") -> Message:
    reason = refusal(engine, role, vm.at_rest)
    missing = not reason and checkpoint and _find(machine_of(engine, role), checkpoint) is None
    return say("no-such-checkpoint") if missing else reason
