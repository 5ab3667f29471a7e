"""Pacemaker's own daemon for the CIB, without a cluster. Only root can start it.

Its sockets are in a network namespace of its own, so it does not meet a Pacemaker that is running on this computer.
Without Corosync it accepts no changes, and drops the coordinator from the CIB.
"""

import asyncio
import contextlib
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from clustermgr.backends.pacemaker.observing.large_clusters import CLOCK, FENCINGS, SHORT_MONITOR
from clustermgr.backends.pacemaker.observing.notifications import FOLLOW_LOG
from clustermgr.backends.pacemaker.observing.queries import STAMP
from clusters.contract.ssh.transport import Finished, Local

DAEMON = shutil.which("pacemaker-based", path="/usr/lib/pacemaker:/usr/libexec/pacemaker")
BUFFER = "PCMK_ipc_buffer=13421772"  # with the default, Pacemaker cannot send such a CIB to its own programs
DEADLINE_SECONDS, LIFE_SECONDS = 120, 900
NO_FENCINGS = '<pacemaker-result><status code="0"/></pacemaker-result>'


def can_start_daemon() -> bool:
    if not DAEMON or os.geteuid() or not shutil.which("unshare"):
        return False
    return subprocess.run(["unshare", "--net", "true"], check=False, timeout=DEADLINE_SECONDS).returncode == 0


@dataclass
class Daemon:
    """`prefix` lets a program connect to it."""

    prefix: tuple[str, ...]
    _stamp: asyncio.Future[Finished] | None = None

    async def run(self, argv: Sequence[str]) -> Finished:
        finished = await Local("daemon").run((*self.prefix, *argv), DEADLINE_SECONDS)
        return replace(finished, out=finished.out.replace("<cib ", '<cib dc-uuid="1" ', 1))

    async def stamp(self) -> Finished:
        """Return the version. All nodes that ask at the same time share one program, as they share this computer."""
        if self._stamp is None or self._stamp.done():
            self._stamp = asyncio.ensure_future(self.run(STAMP))
        return await asyncio.shield(self._stamp)


@contextlib.contextmanager
def cib_daemon(text: str) -> Iterator[Daemon]:
    """Start the daemon with that CIB, and stop it at the end."""
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "cib.xml").write_text(text)
        for path in (folder, Path(folder) / "cib.xml"):
            shutil.chown(path, "hacluster", "haclient")
        log = Path(folder) / "pacemaker.log"
        settings = ("env", BUFFER, f"PCMK_logfile={log}", "PCMK_logfacility=none")
        argv = ("unshare", "--net", "timeout", str(LIFE_SECONDS), *settings, str(DAEMON), "--stand-alone", "-r", folder)
        with subprocess.Popen(argv) as process:
            try:
                prefix = ("nsenter", f"--target={process.pid}", "--net", "env", BUFFER)
                _wait_for_start(log, process)
                yield Daemon(prefix)
            finally:
                process.terminate()


def _wait_for_start(log: Path, process: subprocess.Popen[bytes]) -> None:
    while not (log.exists() and "successfully started" in log.read_text()):
        if process.poll() is not None:
            raise RuntimeError(f"{DAEMON} has not started")
        time.sleep(0.2)


class DaemonNode(Local):
    """A node whose programs ask the last of the daemons. There is no fencing, and no Corosync."""

    def __init__(self, node: str, daemons: Sequence[Daemon], log: Path) -> None:
        super().__init__(node)
        self._daemons, self._log = daemons, log

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if tuple(argv) == STAMP:
            return await self._daemons[-1].stamp()
        if argv[0] == "cibadmin":
            return await self._daemons[-1].run(argv)
        if tuple(argv) in (SHORT_MONITOR, CLOCK):
            return await super().run(argv, deadline_s, stdin)
        return Finished(0, NO_FENCINGS, "") if tuple(argv) == FENCINGS else Finished(1, "", "not measured")

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        return await super().follow((*FOLLOW_LOG[:-1], str(self._log)), started, received)
