"""Brings a call to the right node, and says whether it may have been carried out."""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from typing import Any

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import SHORT_SECONDS, Call, WsfcKind, found
from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.cluster_identity import other_cluster_refusal
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, RemotingError, ServiceStopped
from clustermgr.backends.windows.remoting.file_parts import FilePart, receive_files
from clustermgr.backends.windows.remoting.parameters import sendable
from clustermgr.backends.windows.remoting.pool import SessionPool
from clustermgr.backends.windows.remoting.session import DENIALS, Session
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import NodeState

# For each node. Windows allows an account 30 sessions, and reading needs some of them.
MAX_SHORT_CALLS = 2
MAX_LONG_CALLS = 8
MAX_NODES_TRIED = 3
KEEP_SECONDS = 80.0  # an idle session waits so long for the next command
LOST_BY_THE_NODE = frozenset({"ClusterRpcConnection", "ClusterNodeNotReachable", "InvalidHandle"})
"""Errors of a node that lost its connection to the cluster, possibly after the cluster accepted the call."""
OF_THE_SERVER = frozenset(
    {"Start-Service", "Stop-Service", "Start-ClusterNode", "Stop-Computer", "Restart-Computer", "Start-ScheduledTask"}
)
"""These name no object by its id, so they would also start or stop a server of another cluster."""


class Unanswered(RemotingError):
    """The call was sent, and may have been carried out."""


class Sender:
    """Sends the calls of procedures to the nodes.

    `candidates` returns the addresses of all nodes, the best first.
    """

    def __init__(
        self,
        account: Account,
        patience_s: float,
        candidates: Callable[[], Sequence[Address]],
        cluster_id: Callable[[], str],
    ) -> None:
        self._account = account
        self._settings = account.settings
        self._pool = SessionPool(account, patience_s, KEEP_SECONDS)
        self._candidates = candidates
        self._cluster_id = cluster_id
        self._failures: dict[Address, tuple[float, RemotingError]] = {}  # the last time that a node opened no session
        self._short = defaultdict[Address, asyncio.Semaphore](lambda: asyncio.Semaphore(MAX_SHORT_CALLS))
        self._long = defaultdict[Address, asyncio.Semaphore](lambda: asyncio.Semaphore(MAX_LONG_CALLS))

    async def send(self, call: Call, state: State, note: Callable[[bool], Awaitable[None]]) -> list[Any]:
        """Return the output of a call. Raises Failed, CallRefused, Unanswered, or Lost if it reached no node.

        `note` gets True before the call leaves, and False if it is certain that a node has not carried it out.
        """
        try:
            sendable(call.steps)
        except ValueError:
            raise Failed(say("windows-text-unusable")) from None
        errors: list[RemotingError] = []
        for address in self._addresses(call, state):
            try:
                return await self._send_to(address, call, note)
            except CallRefused, Unanswered:
                raise
            except RemotingError as error:
                errors.append(error)
        raise Lost(errors[0].message if errors else say("windows-no-node-responds"))

    async def receive(self, call: Call, state: State, received: Callable[[FilePart], Awaitable[None]]) -> None:
        """Pass on the files of a call that changes nothing. If a node is lost, the next one begins again.

        Raises Failed, CallRefused, or Lost.
        """
        errors: list[RemotingError] = []
        for address in self._addresses(call, state):
            try:
                return await receive_files(address, self._account, call.steps[0], received, call.limit_s)
            except CallRefused:
                raise
            except RemotingError as error:
                errors.append(error)
        raise Lost(errors[0].message if errors else say("windows-no-node-responds"))

    def is_queued(self, call: Call, state: State) -> bool:
        """Return whether a long call has to wait for others on its node."""
        return call.limit_s > SHORT_SECONDS and any(
            self._long[node].locked() for node in self._addresses(call, state)[:1]
        )

    async def close(self) -> None:
        await self._pool.close()

    async def _send_to(self, address: Address, call: Call, note: Callable[[bool], Awaitable[None]]) -> list[Any]:
        async with self._session(address, is_long=call.limit_s > SHORT_SECONDS) as session:
            if call.steps[0][0] in OF_THE_SERVER:
                await self._require_no_other_cluster(session)
            await note(True)
            session.finishes_calls = True
            try:
                return await session.call(*call.steps, limit_s=call.limit_s)
            except ServiceStopped:
                await note(False)
                raise
            except RemotingError as error:
                if session.may_lack_right:
                    session.end()  # only a new session has a right that is granted now
                if isinstance(error, CallRefused) and error.error_id not in LOST_BY_THE_NODE:
                    raise
                raise Unanswered(error.message) from error

    async def _require_no_other_cluster(self, session: Session) -> None:
        """Raise Failed if the server names another cluster. Only a Cluster service with quorum names one."""
        if not (cluster_id := self._cluster_id()):
            return
        try:
            await session.call(found(WsfcKind.CLUSTER, cluster_id), limit_s=SHORT_SECONDS)
        except ServiceStopped:
            return
        except CallRefused as error:
            if error.message.code in DENIALS:
                session.end()  # only a new session has a right that is granted now
                raise
            if error.error_id == "WsfcObjectNotFound":
                tables = await session.read(Read(Part.CLUSTER), SHORT_SECONDS)
                if refusal := other_cluster_refusal(session.address.name, tables, cluster_id):
                    raise Failed(refusal) from error

    @asynccontextmanager
    async def _session(self, address: Address, *, is_long: bool) -> AsyncIterator[Session]:
        """Wait for a free session. If the node fails meanwhile, the calls in its queue do not each wait for it."""
        queued_at = clock.monotonic()
        is_open = False
        async with (self._long if is_long else self._short)[address]:
            if (failure := self._failures.get(address)) and failure[0] > queued_at:
                raise Lost(failure[1].message)
            try:
                async with self._pool.session(address, "") as session:
                    is_open = True
                    yield session
            except RemotingError as error:
                if not is_open:
                    self._failures[address] = clock.monotonic(), error
                raise

    def _addresses(self, call: Call, state: State) -> list[Address]:
        node = existing(state, Role, call.owner_of).owner if call.owner_of else call.node
        if node:
            name = existing(state, Node, node).name
            if (address := self._settings.address(name)) is None:
                raise Failed(say("windows-node-without-address", node=name))
            return [address]
        if call.owner_of:
            raise Failed(say("windows-role-without-owner"))
        members = {n.name.casefold(): n.id for n in state.all(Node) if n.state in (NodeState.UP, NodeState.PAUSED)}
        usable = [address for address in self._candidates() if address.name.casefold() in members]
        usable.sort(key=lambda address: members[address.name.casefold()] == call.other_than)
        return usable[:MAX_NODES_TRIED]
