"""Makes virtual machines roles of the cluster, lets the cluster read their configuration, and removes the roles."""

from contextlib import suppress

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline, step
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Failed, NoEffect, Unknown, Unread
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.machine_reads import (
    CONFIGURATION,
    offline_configurations,
    read_once,
    resources_of,
)
from clustermgr.backends.windows.procedures.goals import row_named
from clustermgr.backends.windows.procedures.group_removal import remove_group
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import NO_RECORD, guid, safe_text
from clusters.domain.items import Disk, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.states import RoleState
from vms.domain.commands import AddMachine, RefreshConfiguration, RemoveMachine, RepairMachine
from vms.domain.items import UnclusteredMachine, VirtualMachine

LONG_SECONDS = 600.0  # the cluster checks the storage and the networks of the machine
NO_DEFINITION = say("hyperv-has-nothing-to-repair")


@handles(AddMachine)
async def add_machine(run: Run, command: AddMachine) -> None:
    def find() -> UnclusteredMachine:
        outside = run.state.find(UnclusteredMachine, guid(command.config))
        if outside is None or not outside.config:
            raise Failed(say("no-such-machine", config=command.config))
        return outside

    outside = run.remember("machine", find)
    await add_to_cluster(run, outside.machine.uuid, outside.node)


@handles(RemoveMachine)
async def remove_machine(run: Run, command: RemoveMachine) -> None:
    """The machine stays on its node, and continues if it is running."""

    async def plan() -> tuple[VirtualMachine, bool]:
        view = await run.read(roles=(command.role,))
        machine = view.item(VirtualMachine, command.role)
        # Available Storage may be on another node, so the machine would lose its files.
        for disk in (disk for disk in view.state.all(Disk) if disk.role == machine.id):
            raise Failed(say("machine-has-cluster-disk", disk=disk.id))
        return machine, bool(offline_configurations(view.state, machine.id))

    machine, is_offline = await run.step("plan", plan)
    if is_offline:  # so that Hyper-V has the machine afterwards. A role whose files are lost can still be removed
        await run.step("registered", lambda: _register(run, machine.id))
    owner = run.remember("owner", lambda: existing(run.state, Role, machine.id).owner)
    await remove_group(run, machine.id)
    with suppress(Unread):
        await run.read(read_on(run.state, owner, Part.HOST))


@handles(RefreshConfiguration)
async def refresh_machine(run: Run, command: RefreshConfiguration) -> None:
    await refresh_configuration(run, run.original(VirtualMachine, command.role).id)


@handles(RepairMachine, limit=lambda state: NO_DEFINITION)
async def repair_machine(run: Run, command: RepairMachine) -> None:
    raise Failed(NO_DEFINITION)


async def add_to_cluster(run: Run, uuid: str, node: str) -> str:
    """Make a machine on this node a role with its name, and return the id of the role."""
    name = await run.step("cluster: name", lambda: _free_name(run, uuid, node))

    def role_of(view: View) -> str:
        machines = (view.state.find(VirtualMachine, row.guid("Id")) for row in view.records("groups"))
        return next((machine.id for machine in machines if machine and machine.uuid == uuid), "")

    def has_ended(view: View) -> str:
        if role := view.expect(role_of(view)):
            return "" if view.item(Role, role).state is RoleState.PENDING else role
        return ""

    reads = [Read(Part.GROUPS, groups=(name,))]
    call = Call((step("Add-ClusterVirtualMachineRole", VMId=uuid),), node=node, limit_s=LONG_SECONDS)
    await run.send("cluster: add", call, Check(role_of, reads=reads))
    return await run.wait("cluster: added", Check(has_ended, reads=reads))


async def refresh_configuration(run: Run, role: str, name: str = "refresh") -> None:
    """Let the cluster read the configuration of a machine. `name` must be unique within the command."""
    resources = run.remember(name, lambda: [found.id for found in resources_of(run.state, role, CONFIGURATION)])
    if not resources:
        raise Failed(say("configuration-is-missing"))
    for resource in resources:
        steps = pipeline(WsfcKind.RESOURCE, resource, "Update-ClusterVirtualMachineConfiguration")
        await run.send(f"{name} {resource}", Call(steps, limit_s=LONG_SECONDS))


async def refresh_after_change(run: Run, role: str, name: str = "refresh") -> Message:
    """Refresh the configuration, and return a remark if that fails: the change itself has succeeded."""
    try:
        with run.cleaning_up():  # a failover would use the outdated configuration
            await refresh_configuration(run, role, name)
    except (Failed, Unknown) as ended:
        return say("changed-but-not-refreshed", why=to_parameter([ended.message]))
    return NOTHING


async def _register(run: Run, role: str) -> None:
    with suppress(Failed, NoEffect):
        await read_once(run, "machine", role)


async def _free_name(run: Run, uuid: str, node: str) -> str:
    """Return the exact name of the machine. Raises Failed if a role has it."""
    view = await run.read(read_on(run.state, node, Part.MACHINE, uuid))
    name = next(iter(view.records("hardware")), NO_RECORD).raw("Name")
    if not isinstance(name, str) or not name:
        raise Failed(say("machine-read-incomplete"))
    # The read can be combined with that of other roles.
    if row_named(await run.read(Read(Part.GROUPS, groups=(name,))), "groups", name) is not NO_RECORD:
        raise Failed(say("role-name-in-use", name=safe_text(name)))
    return name
