"""Commands that move virtual machines to other nodes."""

from clusters.domain.commands import Command, OfRole, Replay, as_command
from clusters.domain.commands.definition import WithNode
from clusters.domain.keys import Key
from clusters.domain.state import State
from vms.domain.items import VirtualMachine


@as_command("live-migrate", Replay.ADOPT, scenario="live-migrate <object>... [to=<node>]", time_limit_h=12)
class LiveMigrate(WithNode, OfRole):
    """Copy the memory first, then change the owner. Only for planned work (F01-F06)."""

    # Time limit: may wait in a long queue.

    def undo(self, before: State) -> Command | None:
        machine = before.find(VirtualMachine, self.role)
        return LiveMigrate(self.role, machine.owner) if machine and machine.owner else None


@as_command("quick-migrate", Replay.ADOPT, scenario="quick-migrate <object>... [to=<node>]", time_limit_h=6)
class QuickMigrate(WithNode, OfRole):
    """Save the memory to storage and restore it on the target. Only for planned work (F07-F09)."""


@as_command("cancel-migration", Replay.CONVERGE, scenario="cancel-migration <object>...")
class CancelMigration(OfRole):
    """Cancel a live migration, as `Move-ClusterVirtualMachineRole -Cancel` does (D03, D04).

    This also cancels migrations that the cluster started itself for a drain, which have no operation of their own.
    """

    @property
    def subject(self) -> Key:
        # Not the role, because the operation of the migration claims it until its end.
        return Key("migration", self.role)
