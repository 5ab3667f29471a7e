"""Serves a prepared Pacemaker cluster over SSH, in a process of its own, so that its work is not the console's.

The nodes listen on loopback. The process ends when its standard input is closed.
"""

import asyncio
import json
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

import asyncssh

from benchmarks.support.prepared_cluster import PreparedCluster
from benchmarks.support.report import ROOT
from clusters.contract.ssh.sessions import ENVIRONMENT

HOST = "127.0.0.1"
STOP_SECONDS = 30
WORDS_OF_DEADLINE = 3  # timeout --signal=KILL SECONDS


@contextmanager
def pacemaker_nodes(nodes: int, machines: int) -> Iterator[dict[str, Any]]:
    """Start the nodes, and return the options with which a console connects to them."""
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "benchmarks.support.pacemaker_nodes", str(nodes), str(machines), folder]
        process = subprocess.Popen(command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        try:
            assert process.stdout is not None
            yield json.loads(process.stdout.readline())
        finally:
            process.communicate(timeout=STOP_SECONDS)


async def _run_program(cluster: PreparedCluster, node: str, process: asyncssh.SSHServerProcess[str]) -> None:
    argv = shlex.split(process.command or "")[len(ENVIRONMENT) :]
    if argv[1].startswith("--signal"):
        argv = argv[WORDS_OF_DEADLINE:]
    with suppress(asyncssh.Error, asyncssh.SignalReceived, OSError):
        if "--follow=name" in argv or "--loop" in argv:  # notifications
            await process.wait_closed()
            return
        answer = cluster.answer(node, argv, await process.stdin.read() if argv[-1] == "needs" else "")
        process.stdout.write(answer.out)
        process.exit(answer.code)


async def _serve(cluster: PreparedCluster, folder: Path) -> None:
    host_key = asyncssh.generate_private_key("ssh-ed25519")
    client_key = asyncssh.generate_private_key("ssh-ed25519")
    client_key.write_private_key(folder / "id")
    client_key.write_public_key(folder / "authorized_keys")
    nodes = {}
    known_hosts = ""
    for node in cluster.nodes:
        server = await asyncssh.listen(
            HOST,
            0,
            server_host_keys=[host_key],
            authorized_client_keys=str(folder / "authorized_keys"),
            process_factory=partial(_run_program, cluster, node),
        )
        nodes[node] = {"host": HOST, "port": server.get_port()}
        known_hosts += f"[{HOST}]:{server.get_port()} {host_key.export_public_key().decode()}"
    (folder / "known_hosts").write_text(known_hosts)
    files = {"key_file": str(folder / "id"), "known_hosts_file": str(folder / "known_hosts")}
    print(json.dumps({"user": "console", **files, "nodes": nodes}), flush=True)
    await asyncio.to_thread(sys.stdin.read)


if __name__ == "__main__":
    asyncio.run(_serve(PreparedCluster(int(sys.argv[1]), int(sys.argv[2])), Path(sys.argv[3])))
