"""The simulated nodes that have their power again. The cluster shows them as down until they have started."""

from collections.abc import Iterator

from clusters.domain import codec
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Node
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Change, Cluster


def starting_nodes(cluster: Cluster, state: State) -> Iterator[str]:
    """Yield the names of the nodes that have not been in service since their power was repaired."""
    changes = Change.objects.filter(cluster=cluster)
    for node in state.nodes():
        power = fault_id(Fault(FaultType.POWER, node.id))
        if node.state in IN_SERVICE or state.find(ActiveFault, power):
            continue
        if repair := changes.filter(kind=ActiveFault.kind, key=power).order_by("seq").last():
            later = changes.filter(kind=Node.kind, key=node.id, seq__gt=repair.seq)
            if not any(codec.decode_as(Node, one.after).state in IN_SERVICE for one in later if one.after):
                yield node.name
