"""Keeps a primary off after an unplanned failover. Its own cluster does not know of that failover."""

from clustermgr.replication.domain.pairs import pairs_of
from clusters.domain.actions.permits import role_of
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.replicas import FAILED_OVER
from clusters.domain.state import State
from clusters.domain.values.replication import ReplicationMode, ReplicationState
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import cached_until_change, load_states_once, state_of
from vms.domain.commands import ResumeMachine
from vms.domain.items import VirtualMachine
from vms.domain.replicas.guards import starts_machine

TAKING_OVER = (ReplicationState.FAILING_OVER, *FAILED_OVER)


def start_refusal(cluster: Cluster, command: Command, state: State) -> Message:
    """Clusters that the user may not read count too, so the refusal names none."""
    starts = isinstance(command, ResumeMachine) or starts_machine(state, type(command), command.subject)
    role = role_of(state, command.subject) if starts else None
    if role is None or role.replication_mode is not ReplicationMode.PRIMARY or cluster.is_copy:
        return NOTHING
    machine = state.find(VirtualMachine, role.id)
    others = all_clusters(load_states_once(Cluster.objects.filter(enabled=True).exclude(pk=cluster.pk)))
    if machine and any(machine.uuid.lower() in _failed_over(other) for other in others):
        return say("replica-has-taken-over")
    return NOTHING


@cached_until_change
def _failed_over(cluster: Cluster) -> frozenset[str]:
    """Return the GUIDs of the replicas that have taken over."""
    replicas = filter(None, (pair.replica for pair in pairs_of({cluster.slug: state_of(cluster)})))
    return frozenset(side.guid for side in replicas if side.guid and side.replication.state in TAKING_OVER)
