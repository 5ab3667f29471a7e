"""Commands for roles of every kind."""

from clusters.domain.commands.definition import Command, OfRole, Replay, WithNode, WithValues, as_command
from clusters.domain.commands.values import present_values
from clusters.domain.items import Role
from clusters.domain.state import State


@as_command("move-role", Replay.ADOPT, scenario="move <object>... [to=<node>]", time_limit_h=6)
class MoveRole(WithNode, OfRole):
    """Take the role offline (a virtual machine with its offline action), change its owner, and bring it online again
    (F10-F13)."""


@as_command("start-role", Replay.CONVERGE, scenario="start <object>...", time_limit_h=6)
class StartRole(OfRole):
    """Bring the role online, after the roles that it depends on (C07)."""

    # Time limit: real clusters start it only after the changes in progress.


@as_command("stop-role", Replay.CONVERGE, scenario="stop <object>...", time_limit_h=6)
class StopRole(OfRole):
    """Take the role offline, a virtual machine with its offline action (F17)."""


@as_command("set-role", Replay.CONVERGE)
class SetRole(WithValues, OfRole):
    """Change role properties: priority, preferred_owners (comma separated ids), failover_threshold, failover_period_h,
    failback, failback_from_h, failback_to_h, anti_affinity, name."""

    def undo(self, before: State) -> Command | None:
        role = before.find(Role, self.role)
        return SetRole(self.role, present_values(role, self.values)) if role else None
