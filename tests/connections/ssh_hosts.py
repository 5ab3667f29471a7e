"""Nodes with a real SSH server and the recorded cluster, each with its own event loop."""

import asyncio
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from clustermgr.backends.pacemaker.checks import VERSIONS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, QUORUM
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.recordings import text
from tests.backends.pacemaker.ssh_node import Node, ssh_node

START_SECONDS = 120.0  # only failing tests wait that long, and tests on a very busy computer


@contextmanager
def host(folder: Path, name: str = "node1") -> Iterator[Node]:
    """Start a node of the recorded cluster with this name, until the test ends."""
    folder.mkdir()
    loop, ready, ended, nodes = asyncio.new_event_loop(), threading.Event(), asyncio.Event(), []

    async def run_server() -> None:
        async with ssh_node(folder) as node:
            node.answers.update(answers(name))
            nodes.append(node)
            ready.set()
            await ended.wait()

    thread = threading.Thread(target=loop.run_until_complete, args=(run_server(),))
    thread.start()
    try:
        assert ready.wait(START_SECONDS)
        yield nodes[0]
    finally:
        loop.call_soon_threadsafe(ended.set)
        thread.join(START_SECONDS)
        loop.close()


def answers(name: str) -> dict[str, Finished | None]:
    """Return the answers of a healthy node of the recorded cluster."""
    outputs = {
        "true": "",
        "id -u -n": "console\n",
        "id -G -n": "haclient\n",
        "crm_node -n": f"{name}\n",
        " ".join(MONITOR): text("healthy.crm_mon.xml"),
        " ".join(CIB): text("healthy.cib.xml"),
        " ".join(QUORUM): text("healthy.quorum.txt"),
        " ".join((*VIRSH_READ, "list", "--all", "--name")): "vm1\nvm2\n\n",
        **{" ".join(argv): "Pacemaker 2.1.5\nWritten by somebody\n" for argv in VERSIONS},
        "virsh --version": "9.0.0\n",
    }
    return {line: Finished(0, out, "") for line, out in outputs.items()}
