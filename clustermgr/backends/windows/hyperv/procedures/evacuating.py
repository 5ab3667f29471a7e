"""Moves the files of all virtual machines away from a volume, one machine after the other."""

from collections.abc import Sequence
from functools import partial

from clustermgr.backends.windows.acting.checks import Check, View, existing
from clustermgr.backends.windows.acting.endings import Cancelled, Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.moving_storage import move_files
from clustermgr.backends.windows.hyperv.procedures.placed_machines import Placed, last_seen, read_machines
from clustermgr.backends.windows.hyperv.procedures.storage_move import Progress
from clusters.domain.items import Disk, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import backups
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import LIVE_STATUSES
from vms.domain.commands import EvacuateVolume, MoveStorage
from vms.domain.items import VirtualMachine
from vms.domain.storage_plans import evacuation_plan
from vms.domain.volumes import machines_on
from vms.domain.windows import windows_paths as paths

MAX_NAMED = 10


@handles(EvacuateVolume)
async def evacuate_volume(run: Run, command: EvacuateVolume) -> Message:
    """A machine that cannot move does not stop the others."""
    roles = await run.step("machines", lambda: _roles(run, command))
    planned = run.remember("targets", lambda: _planned_targets(run.state, command))
    failures: dict[str, Message] = {}
    remarks = []
    async with run.cancellable():
        for place, role in enumerate(roles):
            report = partial(_report, run, place - len(failures), place, len(roles))
            report(0.0)
            evacuate = partial(_evacuate, run, command, role, planned.get(role, ""), report)
            failure, remark = await run.step(f"{role}: end", evacuate)
            failures |= {role: failure} if failure else {}
            remarks += [remark] if remark else []
    if failures:
        why = to_parameter(list(dict.fromkeys(failures.values()))[:3])
        raise Failed(say("hyperv-evacuation-incomplete", roles=",".join(failures), why=why))
    return next(iter(remarks), NOTHING) or _others(run.state, command.disk)


async def _roles(run: Run, command: EvacuateVolume) -> list[str]:
    online = {volume.id for volume in volume_files.online_volumes(run.state)}
    if command.disk not in online:
        raise Failed(say("volume-not-online", disk=command.disk))
    if command.target and command.target not in online - {command.disk}:
        raise Failed(say("volume-not-online", disk=command.target))
    await read_machines(run)
    roles = (machine.role for machine in machines_on(run.state, command.disk))
    return sorted(roles, key=lambda role: bool(backups.of_role(run.state, role)))


async def _evacuate(
    run: Run, command: EvacuateVolume, role: str, planned: str, report: Progress
) -> tuple[Message, Message]:
    """Return why the machine has not moved, and a remark if it has. Raises Cancelled."""

    async def machines() -> Sequence[Placed]:
        """All nodes were read at the beginning, and the state has followed them since."""
        return list(last_seen(run.state))

    def is_at_rest(view: View) -> bool:
        present = view.state.find(Role, role)
        is_busy = present and (present.state is RoleState.PENDING or present.status in LIVE_STATUSES)
        return not is_busy or run.is_cancel_requested

    await run.wait(f"{role}: at rest", Check(is_at_rest, [role]))
    if run.remember(f"{role}: is cancelled", lambda: run.is_cancel_requested):
        raise Cancelled(say("cancelled-by-user"))
    target, refusal = run.remember(f"{role}: target", lambda: _target(run.state, command, role, planned))
    if not target:
        return refusal, NOTHING
    try:
        return NOTHING, await move_files(run, MoveStorage(role, target), machines, report, command.disk)
    except (Failed, Unknown) as ended:
        return ended.message, NOTHING


def _planned_targets(state: State, command: EvacuateVolume) -> dict[str, str]:
    return {move.machine.role: move.target for move in evacuation_plan(state, command.disk, command.target)}


def _target(state: State, command: EvacuateVolume, role: str, planned: str) -> tuple[str, Message]:
    """Return the volume for a machine, or why there is none. It stays the planned one while that has room."""
    target, refusal = _move_to(state, command.disk, role, command.target or planned)
    if target or command.target:
        return target, refusal
    return _move_to(state, command.disk, role, "")


def _move_to(state: State, volume: str, role: str, target: str) -> tuple[str, Message]:
    """The machine may have been removed or moved meanwhile."""
    moves = evacuation_plan(state, volume, target)
    return next(((move.target, move.refusal) for move in moves if move.machine.role == role), ("", NOTHING))


def _report(run: Run, done: int, place: int, total: int, share: float) -> None:
    run.report(say("evacuating", done=done, total=total), (place + share) / total)


def _others(state: State, volume: str) -> Message:
    """Return which machines may still have disks on the volume: those outside the cluster, and unread ones."""
    root = existing(state, Disk, volume).path
    names = [machine.name for machine in last_seen(state) if any(paths.is_in(path, root) for path in machine.disks)]
    names += [machine.name for machine in state.all(VirtualMachine) if not machine.is_hardware_known]
    return say("hyperv-volume-may-have-machines", names=",".join(sorted(names)[:MAX_NAMED])) if names else NOTHING
