"""Reads a lab as the observer does, but without network, threads and notifications."""

from itertools import count

from clusters.backends.windows.reads import Part, Read, Reply
from clusters.backends.windows.tables import parse_tables
from clusters.domain.items import Role
from clusters.domain.node_states import IN_SERVICE
from clusters.domain.state import State
from tests.winlab.server.output import Error
from vms.backends.hyperv.mirror import HyperVMirror

MAX_READS = 1000
"""More reads without a delay mean that they cause each other without end."""


class LabReader:
    """`replies` are all that the mirror was given."""

    def __init__(self, lab, last_seen=None):
        self.lab, self.mirror, self.replies = lab, HyperVMirror(last_seen or State()), []
        self._orders = count(1)

    @property
    def state(self):
        return self.mirror.snapshot().state

    def members(self):
        """Return the names of the nodes that answer for the cluster."""
        return [name for name, node in self.lab.nodes.items() if node.is_member and node.is_answering()]

    def read_cluster(self):
        """Read what notifications would have named. Return whether a node has answered for the cluster."""
        if not self.members():
            return False
        self.read(Read(Part.CLUSTER))
        return True

    def read_everything(self):
        """Read all that the observer ever reads, also for the pages of all roles. Return as `read_cluster`."""
        if not self.read_cluster():
            if not any(node.is_member for node in self.lab.nodes.values()):
                self.mirror.stop()
            return False
        self.read(*map(Read, (Part.STORAGE, Part.MACHINES, Part.ROLES, Part.MOVES)))
        nodes = [node.name for node in self.state.nodes() if node.state in IN_SERVICE]
        self.read(*(Read(part, node) for node in nodes for part in (Part.HOST, Part.LOAD)))
        self.read(*dict.fromkeys(read for role in self.state.all(Role) for read in self.mirror.details(role.id)))
        return True

    def read(self, *reads):
        """Carry out these reads, and those that they make necessary without a delay."""
        waiting = list(reads)
        for _ in range(MAX_READS):
            if not waiting:
                return
            planned = self._call(waiting.pop(0))
            waiting += [each.read for each in planned if not each.after_s and each.read not in waiting]
        raise AssertionError(f"the reads do not end: {waiting}")

    def reply_to(self, read):
        """Raises Error, and TimeoutError if the node does not answer."""
        texts = self.lab.answer(read.node or self.members()[0], [read.step])
        return Reply(read, parse_tables(texts, read.last_table), next(self._orders), self.lab.engine.moment())

    def _call(self, read):
        try:
            self.replies.append(self.reply_to(read))
        except (Error, TimeoutError):
            return self.mirror.miss(read)
        return self.mirror.take(self.replies[-1])
