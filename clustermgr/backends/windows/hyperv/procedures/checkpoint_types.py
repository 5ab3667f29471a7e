"""The setting CheckpointType, which decides whether a checkpoint of a running machine contains its memory."""

from collections.abc import Awaitable, Callable
from contextlib import suppress

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, found, pipeline
from clustermgr.backends.windows.acting.endings import Ended, Failed, Unknown
from clustermgr.backends.windows.acting.run import Run
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.operations import Phase
from vms.domain.items import Power, VirtualMachine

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


def needed_type(machine: VirtualMachine, present: str, *, with_memory: bool) -> str:
    """Return the type for such a checkpoint. Raises Failed if there is none."""
    if present == DISABLED:
        raise Failed(say("checkpoints-are-disabled"))
    if machine.power is Power.OFF:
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

    try:
        await run.send(f"{name}: type", _setting(machine, wanted))
    except Unknown:
        with suppress(Ended):
            await restore_type(run, name, machine, present)
        raise
    failure = await run.step(f"{name}: attempt", attempt)
    await restore_type(run, name, machine, present)
    if failure:
        raise (Unknown if failure[0] == Phase.UNKNOWN else Failed)(failure[1])


async def restore_type(run: Run, name: str, machine: VirtualMachine, former: str) -> None:
    try:
        await run.send(f"{name}: former type", _setting(machine, former))
    except (Failed, Unknown) as ended:
        raise Unknown(say("checkpoint-type-not-restored", type=former, why=to_parameter([ended.message]))) from ended


def _setting(machine: VirtualMachine, kind: str) -> Call:
    return Call(
        pipeline(WsfcKind.MACHINE, machine.uuid, "Set-VM", CheckpointType=kind, Confirm=False), owner_of=machine.id
    )
