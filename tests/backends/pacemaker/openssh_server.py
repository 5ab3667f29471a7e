"""The system's own SSH server for one test. Unlike the server of `ssh_node`, it keeps a session as long as its
program runs. It needs neither root nor a port: each connection is passed to it."""

import asyncio
import getpass
import os
import shutil
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import asyncssh
import pytest

from clusters.contract.ssh.connection import Address
from clusters.contract.ssh.transport import Ssh

PROGRAM = "/usr/sbin/sshd"
CONFIGURATION = """HostKey {folder}/host
AuthorizedKeysFile {folder}/id.pub
PermitRootLogin yes
StrictModes no
UsePAM no
"""
needs_sshd = pytest.mark.skipif(not shutil.which(PROGRAM), reason="there is no OpenSSH server here")


@asynccontextmanager
async def real_sshd(folder: Path, settings: str = "") -> AsyncIterator[Ssh]:
    """Connect to this machine through the server; `settings` are more lines for its configuration."""
    _write_configuration(folder)
    with (folder / "sshd_config").open("a") as configuration:
        configuration.write(settings)
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        servers: list[asyncio.subprocess.Process] = []
        host, port = listener.getsockname()
        host_key = (folder / "host.pub").read_text().strip()
        ssh = Ssh("node1", Address(host, getpass.getuser(), folder / "id", port=port, host_key=host_key))
        accepting = asyncio.create_task(_accept_connections(listener, folder / "sshd_config", servers))
        try:
            yield ssh
        finally:
            accepting.cancel()
            await ssh.close()
            for server in servers:
                await server.wait()


def _write_configuration(folder: Path) -> None:
    for name in ("host", "id"):
        key = asyncssh.generate_private_key("ssh-ed25519")
        key.write_private_key(folder / name)
        (folder / name).chmod(0o600)
        key.write_public_key(folder / f"{name}.pub")
    (folder / "sshd_config").write_text(CONFIGURATION.format(folder=folder))
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(mode=0o755, exist_ok=True)  # sshd needs this folder; otherwise its service creates it


async def _accept_connections(
    listener: socket.socket, configuration: Path, servers: list[asyncio.subprocess.Process]
) -> None:
    while True:
        connection, _ = await asyncio.get_running_loop().sock_accept(listener)
        with connection:
            connection.setblocking(True)
            servers.append(
                await asyncio.create_subprocess_exec(
                    PROGRAM, "-i", "-e", "-f", str(configuration), stdin=connection.fileno(), stdout=connection.fileno()
                )
            )
