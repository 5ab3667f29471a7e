"""The settings, disks and adapters that the checkpoints of a simulated machine contain."""

import json
from dataclasses import replace
from typing import Any

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import files
from clusters.domain import codec
from clusters.domain.times.comparison.fields import Topic
from vms.domain.hardware import VirtualDisk
from vms.domain.items import StoredFile, VirtualMachine
from vms.domain.setting_specs import TOPICS

RESTORED = (*(name for name, topic in TOPICS.items() if topic is Topic.HARDWARE), "startup_mb", "adapters", "pending")


def remember(engine: Engine, machine: VirtualMachine) -> None:
    """Store the machine for its checkpoints that lack one: new ones, and those of copies and older simulators."""
    stored = _stored(engine, machine)
    present = codec.encode(replace(machine, checkpoints=())) if machine.checkpoints else None
    if kept := {checkpoint.id: stored.get(checkpoint.id, present) for checkpoint in machine.checkpoints}:
        engine.memo[_note(machine)] = json.dumps(kept)
    else:
        engine.memo.pop(_note(machine), None)


def machine_in(engine: Engine, machine: VirtualMachine, checkpoint: str) -> VirtualMachine:
    """Return the machine as it was when the checkpoint was created."""
    stored = _stored(engine, machine).get(checkpoint)
    former: VirtualMachine = codec.decode(stored) if stored else machine
    return former


def restore_disks(engine: Engine, machine: VirtualMachine, former: VirtualMachine) -> tuple[VirtualDisk, ...]:
    """Return the former disks at their present places. The files of newer ones stay on their volumes."""
    newer = list(machine.disks)
    disks = []
    for old in former.disks:
        path = files.path_of(engine, machine.id, old)
        same_file = [disk for disk in newer if files.path_of(engine, machine.id, disk) == path]
        moved = [disk for disk in newer if disk.name == old.name]
        if engine.facts.find(StoredFile, path):  # detached since
            files.forget_file(engine, path)
            disks.append(old)
        elif found := same_file or moved:
            newer.remove(found[0])
            used_mb = found[0].used_mb and min(found[0].used_mb, old.size_mb)
            disks.append(replace(old, volume=found[0].volume, path=found[0].path, used_mb=used_mb))
    for disk in newer:
        files.keep_file(engine, machine.id, disk)
    return tuple(disks)


def _stored(engine: Engine, machine: VirtualMachine) -> dict[str, Any]:
    return dict(json.loads(str(engine.memo.get(_note(machine), "{}"))))


def _note(machine: VirtualMachine) -> str:
    return f"checkpoint-settings:{machine.role}"
