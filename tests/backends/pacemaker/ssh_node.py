"""An SSH server that acts as a node and answers from a script."""

import asyncio
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import asyncssh

from clustermgr.backends.pacemaker.observing.queries import CIB
from clusters.contract.ssh.connection import Address
from clusters.contract.ssh.sessions import ENVIRONMENT
from clusters.contract.ssh.transport import Finished, Ssh
from tests.backends.pacemaker.recordings import partial_answer

NO_EXIT_CODE = -1  # the session ends without an exit code; other negative codes: a signal ended the program
HOST = "127.0.0.1"
USER = "console"
DEADLINE = re.compile(r"^timeout --signal=KILL [0-9.]+ ")  # the prefix that limits how long a program runs


@dataclass
class Node:
    """The script and the log of the server. `answers` has the result of each command line; with None, the program
    hangs."""

    folder: Path
    port: int = 0
    answers: dict[str, Finished | None] = field(default_factory=dict)
    commands: list[str] = field(default_factory=list)
    logins: int = 0
    connections: list[asyncssh.SSHServerConnection] = field(default_factory=list)
    forwarded: list[tuple[str, int]] = field(default_factory=list)  # addresses that it connected to as a jump host

    @property
    def host_key(self) -> str:
        """Return the pinned key in the format of the options."""
        return (self.folder / "known_hosts").read_text().partition(" ")[2].strip()

    @property
    def options(self) -> dict[str, object]:
        """Return the connection options of this node."""
        return {"host": HOST, "port": self.port, "host_key": self.host_key}

    def transport(self, **changes: Any) -> Ssh:
        """Return a connection to this node; `changes` replace fields of its address."""
        address = Address(HOST, USER, self.folder / "id", self.folder / "known_hosts", self.port)
        return Ssh("node1", replace(address, **changes))

    def count_login(self) -> None:
        self.logins += 1

    def answer(self, line: str) -> Finished | None:
        """Return the scripted answer. A program without one is not installed."""
        whole = self.answers.get(" ".join(CIB))
        if whole and (partial := partial_answer(line.split(), whole)):
            return partial
        if "://node" in line:  # to another node
            return Finished(0, "", "")
        return self.answers.get(line, Finished(127, "", "not found"))

    async def run_command(self, process: asyncssh.SSHServerProcess[str]) -> None:
        """Record a command, and send its answer."""
        line = DEADLINE.sub("", (process.command or "").removeprefix(" ".join(ENVIRONMENT) + " "))
        self.commands.append(line)
        answer = self.answer(line)
        if answer is None:
            await asyncio.Event().wait()
        else:
            process.stdout.write(answer.out)
            process.stderr.write(answer.err)
            if answer.code >= 0:
                process.exit(answer.code)
            elif answer.code == NO_EXIT_CODE:
                process.close()
            else:
                process.exit_with_signal("KILL")


class Server(asyncssh.SSHServer):
    """Counts connections and logins."""

    def __init__(self, node: Node) -> None:
        self._node = node

    def connection_made(self, conn: asyncssh.SSHServerConnection) -> None:
        self._node.connections.append(conn)

    def auth_completed(self) -> None:
        self._node.count_login()

    def connection_requested(self, dest_host: str, dest_port: int, orig_host: str, orig_port: int) -> bool:
        """Allow connections to any address, as a jump host."""
        self._node.forwarded.append((dest_host, dest_port))
        return True


@asynccontextmanager
async def ssh_node(folder: Path) -> AsyncIterator[Node]:
    """Start a server on a free port. `known_hosts` contains its key, and `id` the key of the client."""
    host_key, client_key = asyncssh.generate_private_key("ssh-ed25519"), asyncssh.generate_private_key("ssh-ed25519")
    client_key.write_private_key(folder / "id")
    client_key.write_public_key(folder / "authorized_keys")
    node = Node(folder)
    server = await asyncssh.create_server(
        lambda: Server(node),
        HOST,
        0,
        server_host_keys=[host_key],
        authorized_client_keys=str(folder / "authorized_keys"),
        process_factory=node.run_command,
    )
    node.port = server.get_port()
    pin(node, host_key)
    try:
        async with server:
            yield node
    finally:
        for guest in node.connections:
            guest.abort()
            await guest.wait_closed()


def pin(node: Node, key: asyncssh.SSHKey) -> None:
    """Write the known_hosts file."""
    line = f"[{HOST}]:{node.port} {key.export_public_key().decode()}"
    (node.folder / "known_hosts").write_text(line)
