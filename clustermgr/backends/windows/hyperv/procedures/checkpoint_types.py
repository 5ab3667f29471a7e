"""The setting CheckpointType, which decides whether a checkpoint of a running machine contains its memory."""

from collections.abc import Awaitable, Callable
from contextlib import suppress

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, found, pipeline
from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Ended, Failed, Unknown
from clustermgr.backends.windows.acting.handlers import TemporarySetting
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.temporary import TemporaryChange
from clustermgr.backends.windows.hyperv.power import CHANGING
from clustermgr.backends.windows.hyperv.procedures.machine_reads import Found, machine_check, offline_configurations
from clustermgr.backends.windows.procedures.role_progress import lost_node
from clusters.domain.items import Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.operations import Phase
from clusters.domain.state import State
from vms.domain.commands import SetMachine
from vms.domain.items import MachineCondition, Power, VirtualMachine

DISABLED = "Disabled"
WITHOUT_MEMORY = "ProductionOnly"
WITH_MEMORY = "Standard"
TYPES = {"2": DISABLED, "3": "Production", "4": WITHOUT_MEMORY, "5": WITH_MEMORY}


async def type_of(run: Run, name: str, machine: VirtualMachine) -> str:
    """Return the type; "" before Windows Server 2016, whose checkpoints always contain the memory."""

    async def read() -> str:
        objects = await run.query(Call((found(WsfcKind.MACHINE, machine.uuid),), owner_of=machine.id))
        text = str(objects[0].get("CheckpointType")) if objects else ""
        return text if text in TYPES.values() else TYPES.get(text, "")

    return await run.step(name, read)


def needed_type(machine: VirtualMachine, present: str, *, with_memory: bool | None) -> str:
    """Return the type for such a checkpoint, by default the present one. Raises Failed if there is none."""
    if present == DISABLED:
        raise Failed(say("checkpoints-are-disabled"))
    if machine.power is Power.OFF or with_memory is None:
        return present
    if with_memory:
        return present and WITH_MEMORY
    if not present or machine.power is not Power.RUNNING:  # the guest must write its data to the disks
        raise Failed(say("checkpoint-needs-memory"))
    return WITHOUT_MEMORY


async def with_type(
    run: Run, name: str, machine: VirtualMachine, wanted: str, present: str, work: Callable[[], Awaitable[None]]
) -> None:
    """Do the work while the machine has another type. The present one returns also if the work fails."""

    async def attempt() -> tuple[Phase, Message] | None:
        try:
            await work()
        except Ended as ended:
            return ended.phase, ended.message
        return None

    change = TemporaryChange(CHECKPOINT_TYPE.name, machine.id, present, wanted)
    run.mark_temporary(change, f"{name}: type")
    try:
        await run.send(f"{name}: type", _setting(machine, wanted))
    except Unknown:
        with suppress(Ended):
            await restore_type(run, name, machine, change)
        raise
    failure = await run.step(f"{name}: attempt", attempt)
    await restore_type(run, name, machine, change)
    if failure:
        raise (Unknown if failure[0] == Phase.UNKNOWN else Failed)(failure[1])


async def restore_type(run: Run, name: str, machine: VirtualMachine, change: TemporaryChange) -> None:
    try:
        async with run.restoring(change):
            await _restore(run, name, machine, change)
    except (Failed, Unknown) as ended:
        why = to_parameter([ended.message])
        raise Unknown(say("checkpoint-type-not-restored", type=change.former, why=why)) from ended


async def _restore(run: Run, name: str, machine: VirtualMachine, change: TemporaryChange) -> None:
    """The change has no temporary type if it is that of an applied checkpoint, which can be any."""
    present = await type_of(run, f"{name}: present type", machine)
    if not present:
        raise Failed(say("machine-read-incomplete"))
    if present != change.former and change.temporary in ("", present):
        await run.send(f"{name}: former type", _setting(machine, change.former))


async def _restore_later(run: Run, change: TemporaryChange) -> None:
    def at_rest(now: Found, view: View) -> VirtualMachine:
        """Hyper-V may still be creating or applying the checkpoint."""
        machine = now.machine
        if machine.power in (*CHANGING, Power.UNKNOWN) or machine.condition is MachineCondition.IN_SERVICE:
            raise Failed(say("hyperv-machine-has-job"))
        return machine

    if (await run.read(roles=(change.subject,))).state.find(Role, change.subject):
        await _restore(run, "later", await run.watch(machine_check(change.subject, at_rest)), change)


def _is_registered(state: State, identity: str) -> bool:
    role = state.find(Role, identity)
    return role is None or not (lost_node(state, role.owner) or offline_configurations(state, identity))


CHECKPOINT_TYPE = TemporarySetting(
    "checkpoint type",
    restore=_restore_later,
    is_ready=_is_registered,
    like=lambda role: SetMachine(role, ()),
    is_replaced_by=lambda command: False,
)


def _setting(machine: VirtualMachine, kind: str) -> Call:
    return Call(
        pipeline(WsfcKind.MACHINE, machine.uuid, "Set-VM", CheckpointType=kind, Confirm=False), owner_of=machine.id
    )
