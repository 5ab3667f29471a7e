"""The settings of a machine that belong to its role: priority, offline action and monitoring."""

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline, properties, step
from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Declined, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.machines import RECOVERS_APPLICATIONS
from clustermgr.backends.windows.hyperv.procedures.machine_reads import MACHINE, resources_of
from clustermgr.backends.windows.hyperv.procedures.setting_calls import Calls, Wanted
from clustermgr.backends.windows.state.records import safe_text
from clusters.domain.items import Role
from clusters.domain.state import State
from vms.domain.items import VirtualMachine

PARAMETERS = {"offline_action": "OfflineAction", "monitor_heartbeat": "CheckHeartbeat"}
ONLY_LOGS = 1  # EmbeddedFailureAction
GUEST_SECONDS = 180.0  # the node connects to the guest


def role_calls(state: State, machine: VirtualMachine, wanted: Wanted) -> Calls:
    """Yield the calls for the values that differ."""
    if wanted.get("priority") not in (None, existing(state, Role, machine.id).priority):
        yield "priority", Call(properties(WsfcKind.GROUP, machine.id, Priority=wanted["priority"]))
    for resource in resources_of(state, machine.id, MACHINE)[:1]:
        for field, name in PARAMETERS.items():
            if wanted.get(field) not in (None, getattr(machine, field)):
                value = int(wanted[field])
                yield (
                    field,
                    Call(pipeline(WsfcKind.RESOURCE, resource.id, "Set-ClusterParameter", Name=name, Value=value)),
                )
        if wanted.get("monitor_applications") not in (None, machine.monitor_applications):
            action = RECOVERS_APPLICATIONS if wanted["monitor_applications"] else ONLY_LOGS
            yield "applications", Call(properties(WsfcKind.RESOURCE, resource.id, EmbeddedFailureAction=action))


async def monitor(run: Run, machine: VirtualMachine, service: str, *, is_wanted: bool) -> None:
    """Start or stop to monitor a service of the guest. Windows may refuse what is so already."""

    async def is_monitored() -> bool:
        return service.casefold() in map(str.casefold, await _monitored(run, machine))

    cmdlet = "Add-ClusterVMMonitoredItem" if is_wanted else "Remove-ClusterVMMonitoredItem"
    steps = step(cmdlet, VMId=machine.uuid, Service=[service]), step("Out-Null")
    try:
        await run.send(f"monitor {service}", Call(steps, owner_of=machine.id, limit_s=GUEST_SECONDS))
    except Declined:
        if await run.step(f"monitored {service}", is_monitored) != is_wanted:
            raise


async def show_monitored(run: Run, machine: VirtualMachine) -> None:
    """Show the services on the page of the machine. If the guest does not answer, the former list is outdated."""
    try:
        services = await _monitored(run, machine)
    except Declined, Unread:
        services = ()
    await run.show_monitored(machine.id, tuple(map(safe_text, services)))


async def _monitored(run: Run, machine: VirtualMachine) -> tuple[str, ...]:
    steps = (step("Get-ClusterVMMonitoredItem", VMId=machine.uuid),)
    items = await run.query(Call(steps, owner_of=machine.id, limit_s=GUEST_SECONDS))
    return tuple(str(item.get("Name")) for item in items)
