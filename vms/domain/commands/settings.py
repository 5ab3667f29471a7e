"""Commands for the settings of virtual machines."""

from clusters.domain.commands import Command, OfRole, Replay, Values, WithValues, as_command, setting_text
from clusters.domain.items import Role
from clusters.domain.state import State
from vms.domain.hardware import NetworkAdapter, NewDisk
from vms.domain.items import OfflineAction, VirtualMachine


@as_command("set-offline-action", Replay.CONVERGE)
class SetOfflineAction(OfRole):
    """Change what the machine does when it is taken offline (F18)."""

    action: OfflineAction

    def undo(self, before: State) -> Command | None:
        machine = before.find(VirtualMachine, self.role)
        return (
            SetOfflineAction(self.role, machine.offline_action) if machine and machine.is_offline_action_known else None
        )


@as_command("set-vm", Replay.CONVERGE)
class SetMachine(WithValues, OfRole):
    """Change settings through the cluster (F22: needs no refresh).

    `values` are fields of `VirtualMachine`, and `priority` of its role. What a running machine cannot change is stored
    for its next start, except on real Windows clusters, which refuse it. A new disk or adapter needs a name or id that
    is free. Files of detached disks stay.
    """

    values: Values = ()
    new_disks: tuple[NewDisk, ...] = ()
    sizes_mb: Values = ()  # by disk: its new size, which must be larger
    detached_disks: tuple[str, ...] = ()
    new_adapters: tuple[NetworkAdapter, ...] = ()
    switches: Values = ()  # by adapter: its new virtual switch
    removed_adapters: tuple[str, ...] = ()
    vlans: Values = ()  # by adapter: the number of its VLAN, or 0 for none
    # Only on real Windows clusters:
    macs: Values = ()  # by adapter: its fixed MAC address
    integration_services: Values = ()  # by name: "on" or "off"
    monitored: Values = ()  # by service of the guest: "on" or "off". The others stay as they are

    @property
    def changes_only_tags(self) -> bool:
        return self == SetMachine(self.role, self.values) and dict(self.values).keys() == {"tags"}

    @property
    def needs_windows(self) -> bool:
        return bool(self.macs or self.integration_services or self.monitored)

    def undo(self, before: State) -> Command | None:
        """Return the values that were last entered. A new disk is not undone, because it may contain data by then."""
        machine = before.find(VirtualMachine, self.role)
        role = before.find(Role, self.role)
        if machine is None or role is None or self != SetMachine(self.role, self.values):
            return None
        present = {name: role.priority if name == "priority" else machine.setting(name) for name, _ in self.values}
        if None in present.values():  # unknown
            return None
        if "offline_action" in present and not machine.is_offline_action_known:
            return None
        waiting = dict(machine.pending)
        former = ((name, waiting.get(name, setting_text(value))) for name, value in present.items())
        return SetMachine(self.role, tuple(former))


@as_command("change-outside", Replay.CONVERGE)
class ChangeOutside(WithValues, OfRole):
    """Change settings without the cluster, as Hyper-V Manager does (only in simulated clusters, F21)."""


@as_command("refresh-configuration", Replay.CONVERGE, scenario="refresh <object>...")
class RefreshConfiguration(OfRole):
    """Read the configuration again, as `Update-ClusterVirtualMachineConfiguration` does (F21)."""


@as_command("repair-vm", Replay.CONVERGE)
class RepairMachine(OfRole):
    """Correct what its definition leaves open, or has wrong, without a restart: `VirtualMachine.repairs`."""


@as_command("reset-monitored", Replay.CONVERGE, scenario="reset-monitored <object>...")
class ResetMonitored(OfRole):
    """Reset a critical state, as `Reset-ClusterVMMonitoredState` does (P20)."""
