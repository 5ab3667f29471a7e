"""Serves a prepared Pacemaker cluster over SSH, in a process of its own, so that its work is not the console's."""

import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from benchmarks.support.report import ROOT

STOP_SECONDS = 30


@dataclass(frozen=True)
class Nodes:
    """`options` are those with which a console connects to the nodes."""

    options: dict[str, Any]
    process: subprocess.Popen[str]

    def counts(self) -> dict[str, Any]:
        """Return the sessions and programs of all nodes so far, and the programs that had no answer."""
        assert self.process.stdin
        assert self.process.stdout
        print(file=self.process.stdin, flush=True)
        return dict(json.loads(self.process.stdout.readline()))


@contextmanager
def pacemaker_nodes(nodes: int, machines: int) -> Iterator[Nodes]:
    with tempfile.TemporaryDirectory() as folder:
        command = [sys.executable, "-m", "benchmarks.support.node_server", str(nodes), str(machines), folder]
        process = subprocess.Popen(command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        try:
            assert process.stdout is not None
            yield Nodes(json.loads(process.stdout.readline()), process)
        finally:
            process.communicate(timeout=STOP_SECONDS)
