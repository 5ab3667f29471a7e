"""Commands that exist only in forecasts, because the cluster has no command of its own for them."""

from clusters.domain.commands import OfRole, Replay, as_command
from clusters.domain.commands.definition import WithNode


@as_command("move-live", Replay.ADOPT)
class MoveLive(WithNode, OfRole):
    """A live migration."""


@as_command("prefer", Replay.CONVERGE)
class Prefer(OfRole):
    """The temporary preference of a starting role for a node."""

    node: str


@as_command("forget", Replay.CONVERGE)
class Forget(OfRole):
    """The removal of a role from the cluster."""
