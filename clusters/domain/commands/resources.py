"""Commands for the resources of roles."""

from clusters.domain.commands.definition import Command, OfResource, Replay, WithValues, as_command
from clusters.domain.commands.values import present_values
from clusters.domain.items import Resource
from clusters.domain.state import State
from clusters.domain.unread import has_unread_owners


@as_command("set-resource", Replay.CONVERGE)
class SetResource(WithValues, OfResource):
    """Change resource properties: possible_owners, restart_*, retry_period_s, pending_timeout_s, ..."""

    def undo(self, before: State) -> Command | None:
        resource = before.find(Resource, self.resource)
        if resource is None:
            return None
        values = dict(present_values(resource, self.values))
        if "possible_owners" in values and has_unread_owners(before, resource.role):
            return None
        if "possible_owners" in values and resource.possible_owners is None:
            values["possible_owners"] = "all"  # without a list, all nodes are possible
        return SetResource(self.resource, tuple(values.items()))


@as_command("bring-online", Replay.CONVERGE, time_limit_h=6)
class BringOnline(OfResource):
    """Bring a resource online, after those that it depends on."""


@as_command("take-offline", Replay.CONVERGE, time_limit_h=6)
class TakeOffline(OfResource):
    """Take a resource offline, after those that depend on it."""


@as_command("simulate-failure", Replay.ONCE, scenario="simulate-failure <object>...")
class SimulateFailure(OfResource):
    """Let a resource fail, as `Test-ClusterResourceFailure` does. This counts like a real failure."""

    # Once: a second failure could use up the restarts and move the role (P04).
