"""Creates, applies, renames and deletes checkpoints. Windows chooses their ids."""

from collections.abc import Callable
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, WsfcKind, found, pipeline, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.temporary import TemporaryChange
from clustermgr.backends.windows.hyperv.power import POWERS, STARTED
from clustermgr.backends.windows.hyperv.procedures.backup_gate import backup_gate
from clustermgr.backends.windows.hyperv.procedures.checkpoint_types import (
    CHECKPOINT_TYPE,
    needed_type,
    restore_type,
    type_of,
    with_type,
)
from clustermgr.backends.windows.hyperv.procedures.file_gate import merge_gate
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, machine_check, read_again, read_once
from clustermgr.backends.windows.hyperv.procedures.membership import refresh_after_change
from clustermgr.backends.windows.procedures.goals import leaving
from clustermgr.backends.windows.procedures.role_states import start_group
from clustermgr.backends.windows.state.records import safe_text
from clusters.domain.commands import OfRole
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from vms.domain.actions import checkpoint_rules
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint, RenameCheckpoint
from vms.domain.conditions import AT_REST
from vms.domain.hardware import checkpoint_name
from vms.domain.items import Power, VirtualMachine

LONG_SECONDS = 3600.0  # for writing or reading the memory of a large machine
# Values of OperationalStatus.
CREATING = "32768"
APPLYING = "32769"
DELETING = "32770"
OPEN = "open"
TABLES = ("checkpoints", "drives")


@handles(CreateCheckpoint, temporary=CHECKPOINT_TYPE)
async def create_checkpoint(run: Run, command: CreateCheckpoint) -> None:
    await _create(run, await _read(run, command), command.label, with_memory=command.memory)
    await read_again(run, command.role)


@handles(ApplyCheckpoint, temporary=CHECKPOINT_TYPE)
async def apply_checkpoint(run: Run, command: ApplyCheckpoint) -> Message:
    """A running machine continues from a checkpoint with memory, and is off after one without."""
    before = await _read(run, command, command.checkpoint)
    machine = before.machine
    former_type = await type_of(run, "type", before.machine)
    if command.keep_as:
        await _create(run, before, command.keep_as, with_memory=None)
        before = await read_once(run, "kept", command.role, *TABLES)
    # A checkpoint also contains the settings, with the type that was set for its creation.
    change = TemporaryChange(CHECKPOINT_TYPE.name, machine.id, former_type)
    if former_type:
        run.mark_temporary(change, "apply")
    run.report(say("applying-checkpoint", checkpoint=_name(machine, command.checkpoint)))
    try:
        await _apply(run, before, command)
    except Failed as failed:
        if machine.power in STARTED and (await read_once(run, "failed", machine.id)).machine.power is Power.SAVED:
            raise Failed(say("checkpoint-failed-and-saved", why=to_parameter([failed.message]))) from failed
        raise
    power = await run.wait("at rest", machine_check(machine.id, _resting_power))
    if machine.power in STARTED and power == Power.SAVED:
        await _start(run, machine.id)
    if former_type:
        await restore_type(run, "apply", machine, change)
    remark = await refresh_after_change(run, machine.id)
    await read_again(run, machine.id)
    return remark


@handles(DeleteCheckpoint)
async def delete_checkpoint(run: Run, command: DeleteCheckpoint) -> None:
    """Hyper-V merges the disks afterwards. The machine shows that job."""
    machine = (await _read(run, command, command.checkpoint)).machine
    run.report(say("deleting-checkpoint", checkpoint=_name(machine, command.checkpoint)))

    def is_gone(now: Found) -> bool:
        return command.checkpoint not in _ids(now)

    later = {"IncludeAllChildSnapshots": True} if command.with_later else {}
    steps = pipeline(WsfcKind.CHECKPOINT, command.checkpoint, "Remove-VMSnapshot", **later, Confirm=False)
    gate = backup_gate(run, machine.id, command, after=merge_gate(run, machine.id))
    call = Call(steps, owner_of=machine.id, limit_s=LONG_SECONDS, gate=gate)
    await run.send("delete", call, _has_begun(machine.id, is_gone, DELETING))
    await run.wait("deleted", _has_ended(machine.id, is_gone, DELETING))


@handles(RenameCheckpoint)
async def rename_checkpoint(run: Run, command: RenameCheckpoint) -> None:
    if not command.label.strip():
        raise Failed(say("name-missing"))
    machine = (await _read(run, command, command.checkpoint)).machine
    steps = pipeline(WsfcKind.CHECKPOINT, command.checkpoint, "Rename-VMSnapshot", NewName=command.label, Confirm=False)
    await run.send("rename", Call(steps, owner_of=machine.id))
    await run.wait("renamed", _has_ended(machine.id, lambda now: command.checkpoint in _ids(now, command.label)))


async def _read(run: Run, command: OfRole, checkpoint: str | None = None) -> Found:
    """Return the machine before the command. The checkpoint must be its own: Windows finds those of all machines."""

    def refuse(now: Found, state: State) -> None:
        if (power := now.machine.power) not in AT_REST:
            raise Failed(say("state-unknown") if power is Power.UNKNOWN else say("busy", doing=power))
        if checkpoint is not None and checkpoint not in _ids(now):
            raise Failed(say("no-such-checkpoint"))
        if reason := checkpoint_rules.refusal(state, command):
            raise Failed(reason)

    return await read_once(run, "before", command.role, *TABLES, refuse=refuse)


async def _create(run: Run, before: Found, label: str, *, with_memory: bool | None) -> None:
    machine = before.machine
    label = label or run.remember("label", lambda: checkpoint_name(machine.name, clock.now()))

    def exists(now: Found) -> bool:
        return bool(_ids(now, label) - _ids(before))

    async def create() -> None:
        steps = (
            found(WsfcKind.MACHINE, machine.uuid),
            step("Checkpoint-VM", SnapshotName=label, Passthru=True, Confirm=False),
        )
        call = Call(steps, owner_of=machine.id, once=True, limit_s=LONG_SECONDS)
        new = await run.send("create", call, _has_begun(machine.id, exists, CREATING))
        await run.wait("created", _has_ended(machine.id, lambda now: new in _ids(now) or exists(now), CREATING))

    present = await type_of(run, "type", machine)
    wanted = needed_type(machine, present, with_memory=with_memory)
    run.report(say("creating-checkpoint", checkpoint=label))
    await (create() if wanted == present else with_type(run, "create", machine, wanted, present, create))


async def _apply(run: Run, before: Found, command: ApplyCheckpoint) -> None:
    """Restore-VMSnapshot saves the machine first. It stays saved if it was paused, or if the session ends."""
    machine, checkpoint = before.machine, command.checkpoint
    is_applied = partial(_is_applied, before, checkpoint)
    steps = pipeline(WsfcKind.CHECKPOINT, checkpoint, "Restore-VMSnapshot", Confirm=False)
    call = Call(steps, owner_of=machine.id, once=True, limit_s=LONG_SECONDS, gate=backup_gate(run, machine.id, command))
    # Without an answer, a machine that is being saved may never get to the checkpoint.
    is_open = await run.send("apply", call, machine_check(machine.id, partial(_applying, is_applied), *TABLES)) == OPEN
    is_done = is_applied if is_open else partial(_continues, checkpoint)
    await run.wait("applied", _has_ended(machine.id, is_done, APPLYING))


async def _start(run: Run, role: str) -> None:
    run.report(say("starting-machine"))
    with leaving(say("checkpoint-applied-but-saved")):
        await start_group(run, role)


def _has_begun(role: str, is_done: Callable[[Found], bool], work: str) -> Check[bool | None]:
    """Hyper-V continues its work when the connection is lost."""
    return machine_check(role, lambda now, view: _is_busy(now, work) or is_done(now), *TABLES)


def _has_ended(role: str, is_done: Callable[[Found], bool], work: str = "") -> Check[bool | None]:
    was_busy = False

    def has_ended(now: Found, view: View) -> bool:
        nonlocal was_busy
        if _is_busy(now, work):
            was_busy = True
            return False
        if was_busy and view.is_late and not is_done(now):
            raise Failed(say("windows-call-without-effect"))
        return view.expect(is_done(now))

    return machine_check(role, has_ended, *TABLES)


def _is_busy(now: Found, work: str) -> bool:
    """Restore-VMSnapshot first saves a running machine, which can take minutes."""
    row = now.first("machines")
    is_preparing = work == APPLYING and POWERS.get(row.code("EnabledState")) is Power.SAVING
    return is_preparing or work in row.texts("OperationalStatus")


def _applying(is_applied: Callable[[Found], bool], now: Found, view: View) -> str | bool:
    return OPEN if _is_busy(now, APPLYING) else is_applied(now)


def _is_applied(before: Found, checkpoint: str, now: Found) -> bool:
    """If the machine continued this checkpoint already, only the new files for its changes show the return."""
    paths = [{row.lookup("Path") for row in found.tables["drives"]} for found in (before, now)]
    return _continues(checkpoint, now) and (not _continues(checkpoint, before) or paths[0] != paths[1])


def _continues(checkpoint: str, now: Found) -> bool:
    return now.first("hardware").guid("ParentSnapshotId") == checkpoint


def _resting_power(now: Found, view: View) -> Power | None:
    return now.machine.power if now.machine.power in (*AT_REST, Power.PAUSED_CRITICAL) else None


def _ids(now: Found, name: str | None = None) -> set[str]:
    """Return the ids of the checkpoints, or of those with this name."""
    rows = (row for row in now.tables["checkpoints"] if name is None or row.text("Name") == safe_text(name))
    return {row.guid("Id") for row in rows} - {""}


def _name(machine: VirtualMachine, checkpoint: str) -> str:
    return next((found.name for found in machine.checkpoints if found.id == checkpoint), checkpoint)
