"""Reads a lab as the observer does, but without network and threads."""

from collections import deque
from itertools import count

from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.observing.pool_reads import has_pools
from clustermgr.backends.windows.reads import OF_POOLS, Part, Read, Reply
from clustermgr.backends.windows.tables import parse_tables
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from tests.winlab.server.output import Error
from tests.winlab.tables.notifications import GROUP

MAX_READS = 1000
"""More reads without a delay mean that they cause each other without end."""


class LabReader:
    """`replies` are all that the mirror was given."""

    def __init__(self, lab, last_seen=None):
        self.lab, self.mirror, self.replies = lab, HyperVMirror(last_seen or State()), []
        self._orders, self._events = count(1), deque()

    @property
    def state(self):
        return self.mirror.snapshot().state

    def members(self):
        """Return the names of the nodes that answer for the cluster."""
        return [name for name, node in self.lab.nodes.items() if node.is_member and node.is_answering()]

    def follow_events(self):
        """Read the roles that the lab has named since the last call, or the cluster after other events."""
        events = [self._events.popleft() for _ in range(len(self._events))]
        for node in self.lab.nodes.values():
            node.subscriptions[id(self)] = self._events
        names = {event.EventObjectName if event.EventObjectType == GROUP else event.EventGroup for event in events}
        if names and self.members():
            is_of_roles = None not in names and self.state.cluster.has_quorum
            self.read(Read(Part.GROUPS, groups=tuple(sorted(names))) if is_of_roles else Read(Part.CLUSTER))

    def read_everything(self, *, asks_guest=True):
        """Read all that the observer ever reads, also for the pages of all roles. Return whether a node has answered
        for the cluster."""
        if not self.members():
            if not any(node.is_member for node in self.lab.nodes.values()):
                self.mirror.stop()
            return False
        self.follow_events()
        self.read(Read(Part.CLUSTER))
        self.read(*map(Read, (Part.STORAGE, Part.MACHINES, Part.ROLES, Part.MOVES)))
        self.read(*map(Read, OF_POOLS if has_pools(self.state) else ()))
        nodes = [node.name for node in self.state.nodes() if node.state in IN_SERVICE]
        self.read(*(Read(part, node) for node in nodes for part in (Part.HOST, Part.LOAD)))
        details = [self.mirror.details(role.id, asks_guest=asks_guest) for role in self.state.all(Role)]
        self.read(*dict.fromkeys(read for reads in details for read in reads))
        return True

    def read(self, *reads):
        """Carry out these reads, and those that they make necessary without a delay."""
        waiting = list(reads)
        for _ in range(MAX_READS):
            if not waiting:
                return
            planned = self._call(waiting.pop(0))
            waiting += [plan.read for plan in planned if not plan.after_s and plan.read not in waiting]
        raise AssertionError(f"the reads do not end: {waiting}")

    def reply_to(self, read):
        """Raises Error, and TimeoutError if the node does not answer."""
        texts = self.lab.answer(read.node or self.members()[0], [read.step])
        return Reply(read, parse_tables(texts, read.last_table), next(self._orders), self.lab.engine.moment())

    def _call(self, read):
        try:
            self.replies.append(self.reply_to(read))
        except Error, TimeoutError:
            return self.mirror.miss(read)
        return self.mirror.take(self.replies[-1])
