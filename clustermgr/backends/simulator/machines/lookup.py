"""Finds the virtual machine and the resource of a role."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.roles import role_commands
from clustermgr.backends.simulator.storage.volumes import access, takeover_delay_ms, usable
from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import Check
from clusters.domain.items import Disk, Resource
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.verdicts.can_run import UNUSABLE
from vms.domain.items import Heartbeat, OfflineAction, VirtualMachine
from vms.domain.volumes import needed_volumes

MACHINE = "virtual-machine"


def machine_of(engine: Engine, role: str) -> VirtualMachine:
    """Return the virtual machine of a role; both have the same id."""
    machine = engine.facts.find(VirtualMachine, role)
    if machine is None:
        raise KeyError(role)
    return machine


def not_a_machine(engine: Engine, role: str) -> Message:
    """Return why there is no such machine, or NOTHING."""
    return NOTHING if engine.facts.find(VirtualMachine, role) else say("no-such-object", key=f"role/{role}")


def refusal(engine: Engine, role: str, *checks: Check) -> Message:
    """Return why the machine cannot be changed now, or NOTHING."""
    return (
        not_a_machine(engine, role)
        or role_commands.first_refusal(engine, "role", role, when.has_quorum, *checks)
        or role_commands.busy(engine, role)
    )


def resource_of(engine: Engine, role: str) -> Resource:
    """Return the resource of the virtual machine itself."""
    return next(resource for resource in engine.facts.resources_of(role) if resource.type == MACHINE)


def unusable_volumes(engine: Engine, vm: VirtualMachine, node: str) -> list[str]:
    """Return the volumes with files of the machine that cannot be read on the node. Those whose coordinator is changing
    can be read again soon."""
    return [
        disk
        for disk in sorted(needed_volumes(engine.facts, vm.role))
        if not _is_changing_hands(engine, disk) and not usable(access(engine, disk, node))
    ]


def _is_changing_hands(engine: Engine, volume: str) -> bool:
    disk = engine.facts.find(Disk, volume)
    return bool(takeover_delay_ms(engine, volume)) and disk is not None and disk.state not in UNUSABLE


def healthy_heartbeat(engine: Engine, vm: VirtualMachine) -> Heartbeat:
    """Return the heartbeat of a healthy guest; with monitored services it includes them (P20)."""
    watched = engine.profile.application_monitoring and vm.monitor_applications and vm.monitored_services
    return Heartbeat.APPLICATIONS_HEALTHY if watched else Heartbeat.OK


def last_offline_action(engine: Engine, vm: VirtualMachine) -> OfflineAction:
    """Return the action with which the machine began to go offline."""
    return OfflineAction(int(engine.memo.get(f"offline-action:{vm.role}", vm.offline_action)))
