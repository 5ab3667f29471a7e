"""What pages ask the analysis: always with the age of the data, and with the operations that are open."""

from clusters.domain.commands import ShutDownNode
from clusters.domain.requests.open_commands import verdict_beside
from clusters.domain.state import State
from clusters.domain.verdicts.age import marked_as_old
from clusters.domain.verdicts.verdict import Verdict
from clusters.models import Cluster
from clusters.operations.in_progress import commands_of, open_operations
from clusters.operations.verdicts import expected_restarts
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.lists.summary import contact_of


def state_with_age(cluster: Cluster) -> State:
    """Return the state for a question to the analysis. While the cluster does not respond, no answer is yes."""
    state = state_of(cluster)
    return marked_as_old(state) if contact_of(cluster).old else state


def verdict_on_restart(cluster: Cluster, node: str) -> Verdict:
    """Return whether a person can restart the node now."""
    restart = [ShutDownNode(node, restart=True)]
    others = open_operations(cluster.pk).exclude(subject=node)
    expected = [] if moment_of(cluster) else [*commands_of(others), *expected_restarts(cluster.pk, restart)]
    return verdict_beside(state_with_age(cluster), restart, expected)
