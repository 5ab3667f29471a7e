"""The consent that the start of a Pacemaker cluster needs while a node does not respond."""

from collections.abc import Iterable

from clusters.api.problems import ApiProblem
from clusters.domain.actions.cluster import fenced_by_start
from clusters.domain.commands import Command, StartCluster
from clusters.domain.messages import say, to_parameter
from clusters.domain.state import State

FENCE = "fence_silent_nodes"
FENCE_SILENT_NODES = "Start a Pacemaker cluster although it will fence the nodes that do not respond."


def require_no_fencing(commands: Iterable[Command], state: State) -> None:
    """Raise ApiProblem if a start of the cluster would get a node fenced."""
    starts = (command for command in commands if isinstance(command, StartCluster))
    if warnings := [effect.message for start in starts for effect in fenced_by_start(start, state)]:
        raise ApiProblem(422, say("fencing-not-confirmed", why=to_parameter(warnings)), field=FENCE)
