"""The reads that somebody waits for. Only a read that begins after the request answers it."""

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass

from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.remoting.errors import RemotingError

Outcome = Reply | RemotingError | None
"""None: the Cluster service runs on no node."""


@dataclass(frozen=True, slots=True)
class Request:
    read: Read
    order: int
    outcome: asyncio.Future[Outcome]


class Requests:
    """The orders are those of `Reply`."""

    def __init__(self) -> None:
        self._open: list[Request] = []

    def add(self, read: Read, order: int) -> asyncio.Future[Outcome]:
        self._open.append(Request(read, order, asyncio.get_running_loop().create_future()))
        return self._open[-1].outcome

    def groups(self, most: int) -> set[str]:
        """Return the groups of the oldest requests: about so many."""
        names: set[str] = set()
        for request in self._waiting():
            if request.read.part is Part.GROUPS and len(names) < most:
                names.update(request.read.groups)
        return names

    def answer(self, read: Read, order: int, outcome: Outcome) -> None:
        groups = set(read.groups) if read.part is Part.GROUPS else set()
        for request in self._waiting():
            is_included = request.read.part is Part.GROUPS and groups.issuperset(request.read.groups)
            if request.order < order and (request.read == read or is_included):
                request.outcome.set_result(outcome)

    def answer_all_without_reply(self, order: int) -> None:
        for request in self._waiting():
            if request.order < order:
                request.outcome.set_result(None)

    def _waiting(self) -> Iterator[Request]:
        self._open = [request for request in self._open if not request.outcome.done()]
        return iter(self._open)
