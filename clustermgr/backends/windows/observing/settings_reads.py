"""Reads the settings of roles on request. The cluster announces no change that is made in Hyper-V."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import batched

from clustermgr.backends.windows.gaps.origins import origin_of
from clustermgr.backends.windows.observing.observer import Observer
from clustermgr.backends.windows.observing.reader import MAX_GROUPS
from clustermgr.backends.windows.reads import MAX_SINGLE_READS, Part, Read, Reply
from clustermgr.backends.windows.remoting.causes import shortened
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.tables import incomplete_tables
from clusters.contract.backend import Answer
from clusters.domain.items import Node, Role
from clusters.domain.messages import Message, say
from clusters.domain.values.node_states import IN_SERVICE

WITH_SETTINGS = ("machines", "hardware", "drives", "adapters", "parts", "dvds", "options", "boot")


async def read_settings(observer: Observer, roles: Sequence[str]) -> Answer:
    """Return the state when it has the present settings of the roles, or why it does not."""
    if observer.interpreter.snapshot is None:
        return Answer((say("windows-still-reading"),))
    state = observer.state
    owners = {role.owner for identity in roles if (role := state.find(Role, identity))}
    for node in state.all(Node):
        if node.id in owners and node.state not in IN_SERVICE:
            return Answer((say("windows-node-not-running", node=node.name),))
    reads = await _reads(observer, roles)
    try:
        replies = await observer.read_now(reads)
    except RemotingError as error:
        return Answer((error.message,))
    if failure := next(_failed_tables(replies), None):
        return Answer((failure,))
    return Answer(state=observer.state) if len(replies) == len(reads) else Answer((say("windows-no-node-responds"),))


def _failed_tables(replies: Sequence[Reply]) -> Iterator[Message]:
    for reply in replies:
        for table, error in incomplete_tables(reply.tables).items():
            if reply.read.node and table in WITH_SETTINGS:
                data = origin_of(Part.HOST, table).subject
                yield say("windows-table-failed", node=reply.read.node, data=data, reason=shortened(error).rstrip("."))


async def _reads(observer: Observer, roles: Sequence[str]) -> list[Read]:
    names = []
    by_node = defaultdict[str, list[Read]](list)
    for role in roles:
        if name := await observer.interpreter.group_name(role):
            names.append(name)
        for read in await observer.interpreter.detail_reads(role):
            if read.part is Part.MACHINE:
                by_node[read.node].append(read)
    reads = [Read(Part.GROUPS, groups=groups) for groups in batched(names, MAX_GROUPS, strict=False)]
    for node, single in by_node.items():
        reads += single if len(single) <= MAX_SINGLE_READS else [Read(Part.HOST, node)]
    return reads
