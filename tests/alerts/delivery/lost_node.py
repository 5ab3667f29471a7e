"""A cluster of eight nodes that loses AMS-HV03 with 40 roles: 36 restart, 3 wait, 1 fails."""

from dataclasses import replace

from django.utils import timezone

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import composing, grouping
from clusters.contract.backend import Observation
from clusters.domain.items import ClusterInfo, Node, Role, key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.incidents.worker import IncidentWorker
from tests.alerts.delivery.delivering import deliver
from tests.fixtures.ledger import after

INFO = ClusterInfo("self", "AMS-CLUSTER01", has_quorum=True, survives=3, votes=8, votes_needed=5)
NODES = tuple(Node(f"hv{number}", f"AMS-HV{number:02}", memory_mb=512_000) for number in range(1, 9))
LOST = NODES[2]
ROLES = tuple(
    Role(f"vm{number:02}", f"VM-{number:02}", state=RoleState.ONLINE, status="running", owner=LOST.id)
    for number in range(1, 41)
)
OTHERS = tuple(node.id for node in NODES if node is not LOST)
RESTARTED = tuple(replace(role, owner=OTHERS[place % 7]) for place, role in enumerate(ROLES[:36]))
WAITING = tuple(
    replace(role, state=RoleState.OFFLINE, status="waiting", information=say("not-enough-memory-anywhere"))
    for role in ROLES[36:39]
)
FAILED = (replace(ROLES[39], state=RoleState.FAILED, status="failed", information=say("incident-role-not-running")),)
STARTING = tuple(replace(role, state=RoleState.PENDING, status="starting") for role in ROLES)
DOWN = replace(LOST, state=NodeState.DOWN)


class Console:
    """A console that sees the cluster, reports its incidents and delivers the messages. Times are in seconds."""

    def __init__(self, books):
        self.books, self.state = books, State()
        self.incidents = IncidentWorker("a-test")
        self.see(INFO, *NODES, *ROLES, at=0)

    def see(self, *items, at):
        """Observe these items, and evaluate the incidents."""
        self.state = self.state.with_changes((key_of(item), item) for item in items)
        self.books.commit(Observation(after(at), self.state), now=after(at))
        self.incidents.evaluate(after(at))

    def report(self, at):
        """Write and deliver what is due at that time. Return the subjects of all messages until now."""
        composing.compose("a-test", after(at))
        grouping.release(after(at))
        AlertMessage.objects.filter(due_at__isnull=False, held=False).update(due_at=timezone.now())
        deliver()
        return list(
            AlertMessage.objects.filter(summary=None, held=False).order_by("id").values_list("subject", flat=True)
        )


def addresses_from_noon():
    """Let the addresses exist since the time at which the cluster is observed first."""
    AlertAddress.objects.update(created_at=after(0))
