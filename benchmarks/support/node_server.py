"""The SSH servers of a prepared Pacemaker cluster, on loopback. They count sessions and programs.

The process prints the counts for each line of its standard input, and ends when that is closed.
"""

import asyncio
import json
import re
import shlex
import sys
from collections import Counter
from contextlib import suppress
from functools import partial
from pathlib import Path

import asyncssh

from benchmarks.support.prepared_cluster import PreparedCluster
from clusters.contract.ssh.sessions import ENVIRONMENT
from clusters.contract.ssh.shell import GREETING, RUN, SHELL

HOST = "127.0.0.1"
WORDS_OF_DEADLINE = 3  # timeout --signal=KILL SECONDS
REQUEST = re.compile(rf"set -- (?P<program>.*); {re.escape(RUN)}; printf \S+ (?P<halves>\w+ \w+) .*\n")


async def _run_session(
    cluster: PreparedCluster, counts: Counter[str], node: str, process: asyncssh.SSHServerProcess[str]
) -> None:
    argv = shlex.split(process.command or "")[len(ENVIRONMENT) :]
    if argv[1].startswith("--signal"):
        argv = argv[WORDS_OF_DEADLINE:]
    counts["sessions"] += 1
    with suppress(asyncssh.Error, asyncssh.SignalReceived, OSError):
        if tuple(argv) == SHELL:
            await _be_shell(cluster, counts, node, process)
            return
        counts["programs"] += 1
        if "--follow=name" in argv or "--loop" in argv:  # notifications
            await process.wait_closed()
            return
        answer = cluster.answer(node, argv, await process.stdin.read() if argv[-1] == "needs" else "")
        process.stdout.write(answer.out)
        process.exit(answer.code)


async def _be_shell(
    cluster: PreparedCluster, counts: Counter[str], node: str, process: asyncssh.SSHServerProcess[str]
) -> None:
    """Reply in three packets, as a real shell does at most."""
    while request := REQUEST.fullmatch(await process.stdin.readline()):
        code = 0
        argv = shlex.split(request["program"])
        if tuple(argv) != GREETING:
            counts["programs"] += 1
            answer = cluster.answer(node, argv[WORDS_OF_DEADLINE:])
            process.stdout.write(answer.out)
            code = answer.code
        mark = request["halves"].replace(" ", "")
        process.stdout.write(f"{mark}{code:03}")
        process.stderr.write(mark)
    process.exit(0)


async def _serve(cluster: PreparedCluster, folder: Path) -> None:
    host_key = asyncssh.generate_private_key("ssh-ed25519")
    client_key = asyncssh.generate_private_key("ssh-ed25519")
    client_key.write_private_key(folder / "id")
    client_key.write_public_key(folder / "authorized_keys")
    counts = Counter(sessions=0, programs=0)
    nodes = {}
    known_hosts = ""
    for node in cluster.nodes:
        server = await asyncssh.listen(
            HOST,
            0,
            server_host_keys=[host_key],
            authorized_client_keys=str(folder / "authorized_keys"),
            process_factory=partial(_run_session, cluster, counts, node),
        )
        nodes[node] = {"host": HOST, "port": server.get_port()}
        known_hosts += f"[{HOST}]:{server.get_port()} {host_key.export_public_key().decode()}"
    (folder / "known_hosts").write_text(known_hosts)
    files = {"key_file": str(folder / "id"), "known_hosts_file": str(folder / "known_hosts")}
    print(json.dumps({"user": "console", **files, "nodes": nodes}), flush=True)
    while await asyncio.to_thread(sys.stdin.readline):
        print(json.dumps({**counts, "unanswered": sorted(cluster.unanswered)}), flush=True)


if __name__ == "__main__":
    asyncio.run(_serve(PreparedCluster(int(sys.argv[1]), int(sys.argv[2])), Path(sys.argv[3])))
