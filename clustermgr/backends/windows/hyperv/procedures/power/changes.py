"""Changes the power of virtual machines. These cmdlets run on the owner node, and return when their work is done."""

from collections.abc import Callable

from clustermgr.backends.windows.acting.calls import SHORT_SECONDS, Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Ended, Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.inference import INFERRED
from clustermgr.backends.windows.hyperv.power import CHANGING, STOPPED
from clustermgr.backends.windows.hyperv.procedures.machine_reads import as_reported
from clustermgr.backends.windows.hyperv.summaries import MAX_UPTIME_MS
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.procedures.node_failures import without_node_failure
from clustermgr.backends.windows.procedures.role_progress import Standstill, lost_node
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.actions import conditions as when
from clusters.domain.actions import definition
from clusters.domain.actions.definition import ActionContext, first
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import RoleState
from vms.domain import commands
from vms.domain import conditions as vm
from vms.domain.items import OfflineAction, Power, VirtualMachine

SAVE_SECONDS = 3600.0  # for terabytes of memory
JUST_STARTED_MS = 15_000  # a reset so soon after a start cannot be told from that start


@handles(commands.SaveMachine)
async def save(run: Run, command: commands.SaveMachine) -> None:
    allowed = first(when.role_not_moving, vm.allows_action(OfflineAction.SAVE))
    if machine := await unless_stopped(run, command.role, allowed):
        await _change(run, machine, Power.SAVED, power_call(machine, "Save-VM", limit_s=SAVE_SECONDS))


@handles(commands.TurnOffMachine)
async def turn_off(run: Run, command: commands.TurnOffMachine) -> None:
    """This is the last resort for a machine that does not respond, so no other change prevents it."""
    if machine := await unless_stopped(run, command.role, when.has_quorum):
        await _change(run, machine, Power.OFF, power_call(machine, "Stop-VM", once=True, TurnOff=True, Force=True))


@handles(commands.PauseMachine)
async def pause(run: Run, command: commands.PauseMachine) -> None:
    machine = await _if_allowed(run, command.role, vm.running)
    await _change(run, machine, Power.PAUSED, power_call(machine, "Suspend-VM"))


@handles(commands.ResumeMachine)
async def resume(run: Run, command: commands.ResumeMachine) -> None:
    machine = await _if_allowed(run, command.role, vm.paused)
    async with without_node_failure(run, machine.id):
        await _change(run, machine, Power.RUNNING, power_call(machine, "Resume-VM"))


@handles(commands.DeleteSavedState)
async def delete_saved_state(run: Run, command: commands.DeleteSavedState) -> None:
    machine = await _if_allowed(run, command.role, vm.saved)
    await _change(run, machine, Power.OFF, power_call(machine, "Remove-VMSavedState"))


@handles(commands.ResetMachine)
async def reset(run: Run, command: commands.ResetMachine) -> None:
    """Only the uptime shows a reset: the machine stays on."""
    machine = await _if_allowed(run, command.role, vm.allows_action(OfflineAction.TURN_OFF))
    *_, before_ms = await _before(run, command.role)

    def has_restarted(view: View) -> bool:
        now_ms = _uptime_ms(view, machine)
        found = view.item(VirtualMachine, machine.id)
        return now_ms is not None and (now_ms < (before_ms or 0) or found.started_at != machine.started_at)

    begun = check_on_owner(has_restarted, machine.id) if (before_ms or 0) >= JUST_STARTED_MS else None
    await run.send("call", power_call(machine, "Restart-VM", once=True, Force=True), begun)
    await _wait_for(run, machine, Power.RUNNING)


def power_call(
    machine: VirtualMachine, cmdlet: str, *, once: bool = False, limit_s: float = SHORT_SECONDS, **switches: bool
) -> Call:
    steps = pipeline(WsfcKind.MACHINE, machine.uuid, cmdlet, **switches, Confirm=False)
    return Call(steps, owner_of=machine.id, once=once, limit_s=limit_s)


async def unless_stopped(run: Run, role: str, allowed: definition.Check) -> VirtualMachine | None:
    """Return the machine, or None if it is off or saved, and nothing is about to start it. Raises Failed."""
    machine, is_pending, _ = await _before(run, role)
    if machine.power in STOPPED and not is_pending:
        return None
    _check(run, role, allowed)
    return machine


async def _if_allowed(run: Run, role: str, allowed: definition.Check) -> VirtualMachine:
    machine, *_ = await _before(run, role)
    if INFERRED in machine.warnings:  # the cluster would not show the result
        raise Failed(INFERRED)
    _check(run, role, first(when.role_not_moving, allowed))
    return machine


async def _before(run: Run, role: str) -> tuple[VirtualMachine, bool, int | None]:
    """Return the machine as it was read before the call, whether its role was pending, and its uptime."""

    async def read() -> tuple[VirtualMachine, bool, int | None]:
        owner = (await run.read(roles=(role,))).item(VirtualMachine, role).owner
        refuse(when.has_quorum(ActionContext(run.state), Key(Role.kind, role)))
        if lost_node(run.state, owner):
            raise Failed(say("windows-node-not-running", node=owner))
        view = await run.read(read_on(run.state, owner, Part.LOCAL_MACHINES))
        machine = view.item(VirtualMachine, role)
        return machine, view.item(Role, role).state is RoleState.PENDING, _uptime_ms(view, machine)

    return await run.step("before", read)


def _check(run: Run, role: str, allowed: definition.Check) -> None:
    refuse(run.remember("refusal", lambda: allowed(ActionContext(run.state), Key(Role.kind, role))))


async def _change(run: Run, machine: VirtualMachine, goal: Power, call: Call) -> None:
    def has_begun(view: View) -> bool:
        power = view.item(VirtualMachine, machine.id).power
        is_on_its_way = power in CHANGING and power is not machine.power
        return power is goal or is_on_its_way

    await run.send("call", call, check_on_owner(has_begun, machine.id))
    await _wait_for(run, machine, goal)


async def _wait_for(run: Run, machine: VirtualMachine, goal: Power) -> None:
    standstill = Standstill()

    def has_ended(view: View) -> bool:
        role = view.item(Role, machine.id)
        power = view.item(VirtualMachine, machine.id).power
        if power is goal:  # the cluster notices a moment later that a machine has stopped
            return goal not in STOPPED or role.state not in (RoleState.ONLINE, RoleState.PENDING) or view.is_late
        lost = lost_node(view.state, machine.owner)
        has_proof = bool(lost) or power is not machine.power
        if standstill.is_reached(view, is_working=power in CHANGING and not lost, has_proof=has_proof):
            raise ending(lost, as_reported(view, machine.id).power)
        return False

    await run.wait("end", check_on_owner(has_ended, machine.id))


def ending(lost: Message, power: Power) -> Ended:
    if lost or power is Power.UNKNOWN:
        return Unknown(say("windows-result-unread", why=to_parameter([lost or say("state-unknown")])))
    return Failed(say("hyperv-power-unchanged", power=power))


def check_on_owner(result: Callable[[View], bool], role: str) -> Check[bool | None]:
    """Return a check that reads the role, and then the machines of its owner."""

    def reads(state: State) -> list[Read]:
        owner = existing(state, Role, role).owner
        return [] if lost_node(state, owner) else [read_on(state, owner, Part.LOCAL_MACHINES)]

    return Check(result, [role], reads)


def _uptime_ms(view: View, machine: VirtualMachine) -> int | None:
    rows = [row for row in view.records("machines") if row.guid("Name") == machine.uuid]
    return rows[-1].number("UpTime", MAX_UPTIME_MS) if rows else None
