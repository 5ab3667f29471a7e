"""Connections to a TCP port on the loopback address of a node, locally or through SSH."""

import asyncio
from typing import Protocol

import asyncssh

from clusters.contract.ssh.connection import Connection, error_text
from clusters.contract.ssh.errors import ForwardingForbidden, NotReached

LOOPBACK = "127.0.0.1"
OPEN_SECONDS = 10.0  # includes the login
MAX_CHUNK_BYTES = 65536


class Writer(Protocol):
    """What asyncio and asyncssh have in common."""

    def write(self, data: bytes) -> None: ...
    async def drain(self) -> None: ...
    def close(self) -> None: ...


class Reader(Protocol):
    async def read(self, count: int = -1) -> bytes: ...


class PortStream:
    """See `clusters.contract.backend.Stream`."""

    def __init__(self, reader: Reader, writer: Writer) -> None:
        self._reader = reader
        self._writer = writer

    async def read(self) -> bytes:
        try:
            return await self._reader.read(MAX_CHUNK_BYTES)
        except OSError, asyncssh.Error:
            return b""

    async def write(self, data: bytes) -> None:
        try:
            self._writer.write(data)
            await self._writer.drain()
        except OSError, asyncssh.Error:
            self.close()

    def close(self) -> None:
        self._writer.close()


async def open_local_port(node: str, port: int) -> PortStream:
    """Connect to a port of this machine. Raises TransportError."""
    try:
        async with asyncio.timeout(OPEN_SECONDS):
            return PortStream(*await asyncio.open_connection(LOOPBACK, port))
    except (OSError, TimeoutError) as error:
        raise NotReached(node, reason=error_text(error)) from error


async def open_port(node: str, connection: Connection, port: int) -> PortStream:
    """Connect to a port of the node, through its SSH server. Raises TransportError."""
    try:
        async with asyncio.timeout(OPEN_SECONDS):
            opened = await connection.open()
            reader, writer = await opened.open_connection(LOOPBACK, port, encoding=None)
    except asyncssh.ChannelOpenError as error:
        if error.code == asyncssh.OPEN_ADMINISTRATIVELY_PROHIBITED:
            raise ForwardingForbidden(node) from error
        raise NotReached(node, reason=error_text(error)) from error
    except (asyncssh.Error, OSError, TimeoutError) as error:
        raise NotReached(node, reason=error_text(error)) from error
    return PortStream(reader, writer)
