"""Receives the files that Windows writes for Get-WsfcClusterLog and Test-WsfcCluster, a megabyte at a time."""

import asyncio
import base64
import gzip
import io
import zlib
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.reads import Step
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.causes import unreadable_reply
from clustermgr.backends.windows.remoting.errors import Unexpected
from clustermgr.backends.windows.remoting.session import short_session
from clustermgr.backends.windows.tables import Malformed, Row, parse_table

PART_BYTES = 1024 * 1024
SILENCE_SECONDS = 30 * 60  # nothing comes until Windows has written its files
PAUSE_SECONDS = 120  # between two parts; the logs of other nodes wait meanwhile


@dataclass(frozen=True, slots=True)
class FilePart:
    """The bytes of a file from `offset` on. `size` is that of the whole file. `name` comes from the node."""

    name: str
    size: int
    offset: int
    data: bytes

    @property
    def is_last(self) -> bool:
        return self.offset + len(self.data) == self.size


async def receive_files(
    address: Address,
    account: Account,
    step: Step,
    received: Callable[[FilePart], Awaitable[None]],
    silence_s: float = SILENCE_SECONDS,
) -> None:
    """Run a function in a session of its own, and pass on its files: one after the other, each from its beginning.

    The node waits while `received` runs. Returns only if all files are whole, otherwise raises RemotingError. After an
    error or a cancellation the function is stopped, and deletes its temporary files.
    """
    answer = _Answer()

    async def take(output: str) -> None:
        for part in await asyncio.to_thread(answer.parts_of, output):
            await received(part)

    try:
        async with short_session(address, account) as session:
            await session.stream(step, received=take, silence_s=silence_s, pause_s=PAUSE_SECONDS)
        answer.check_end()
    except Malformed as error:
        raise Unexpected(unreadable_reply(address.name, error)) from error


class _Answer:
    """Checks that the parts fit together. Its methods raise Malformed."""

    def __init__(self) -> None:
        self._name = ""
        self._size = 0
        self._offset = 0
        self._has_end = False

    def parts_of(self, output: str) -> list[FilePart]:
        table = parse_table(output)
        if table.name == "problems" and table.values:
            raise Malformed(str(table.rows()[0].get("Message")))
        self._has_end = table.name == "end"
        return [self._part(row) for row in table.rows()] if table.name == "report" else []

    def check_end(self) -> None:
        self._check_whole()
        if not self._has_end:
            raise Malformed("the output has no table 'end'")

    def _part(self, row: Row) -> FilePart:
        name = str(row.get("Name"))
        size = row.get("Size")
        data = _unpacked(row.get("Data"))
        if not isinstance(size, int):
            raise Malformed(f"{name!r} has no size")
        if (name, size) != (self._name, self._size):
            self._check_whole()
            self._name = name
            self._size = size
            self._offset = 0
        part = FilePart(name, size, self._offset, data)
        self._offset += len(data)
        if self._offset > size:
            raise Malformed(f"{name!r} has more than {size} bytes")
        return part

    def _check_whole(self) -> None:
        if self._offset < self._size:
            raise Malformed(f"{self._name!r} ends after {self._offset} of {self._size} bytes")


def _unpacked(text: object) -> bytes:
    try:
        with gzip.GzipFile(fileobj=io.BytesIO(base64.b64decode(str(text), validate=True))) as file:
            data = file.read(PART_BYTES + 1)
    except (ValueError, OSError, EOFError, zlib.error) as error:
        raise Malformed(f"a part of a file is damaged: {error}") from error
    if len(data) > PART_BYTES:
        raise Malformed("a part of a file is too large")
    return data
