"""What the list of roles shows about the machine of each."""

from clusters.domain.incidents.outcomes import is_running
from clusters.domain.items import Role
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.extras import Extras, Find, ListedMachine
from vms.domain.items import Power, VirtualMachine
from vms.domain.volumes import volumes_in_order

STOPPED = (Power.OFF, Power.SAVED)
UP = (Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL)


def _finder(cluster: Cluster) -> Find:
    find = state_of(cluster).finder(VirtualMachine)

    def listed(role: Role) -> ListedMachine | None:
        machine = find(role.id)
        if machine is None:
            return None
        return ListedMachine(
            may_run=machine.power not in STOPPED,
            is_measured=machine.power is Power.RUNNING or is_running(role),
            started_at=machine.started_at if machine.power in UP else None,
            addresses=machine.ip_addresses,
            volumes=volumes_in_order(machine) if machine.is_hardware_known else None,
            offline_action=int(machine.offline_action) if machine.is_offline_action_known else None,
            notes=machine.notes.strip().partition("\n")[0].strip(),
            guest_system=machine.guest_os,
            processors=machine.cpus,
            disks_mb=_disks_mb(machine),
            checkpoints=len(machine.checkpoints) if machine.is_hardware_known else None,
        )

    return listed


def _disks_mb(machine: VirtualMachine) -> int | None:
    """Return None unless the size of each disk is known."""
    sizes = [disk.size_mb for disk in machine.disks]
    return sum(sizes) if machine.is_hardware_known and sizes and all(sizes) else None


OF_ROLES = Extras(_finder, twin=VirtualMachine.kind)
