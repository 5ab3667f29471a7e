"""Runs the Windows lab in a process of its own, so that its work does not count as the console's."""

import json
import subprocess
import sys
from typing import Any

from benchmarks.support.report import ROOT

STOP_SECONDS = 30
ADD_CLUSTERS = """
from clusters.credentials import of_clusters as credentials
from clusters.operations import services
for number, lab in enumerate({clusters!r}, start=1):
    cluster = services.add_cluster(f"bench{{number:03}}", lab["name"], "windows", options=lab["options"])
    credentials.save(cluster, credentials.PASSWORD, credentials.Password(lab["password"]))
"""


class WindowsLab:
    """Clusters on loopback addresses. Use it in a `with` statement."""

    def __init__(self, count: int, nodes: int, machines: int, **options: object) -> None:
        """`options` replace those with which the console connects."""
        self._options = options
        size = f"--clusters={count}", f"--nodes={nodes}", f"--machines={machines}"
        self._process = subprocess.Popen(
            [sys.executable, "-m", "tests.winlab", "--json", *size],
            cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
        )  # fmt: skip

    def __enter__(self) -> WindowsLab:
        self._clusters: list[dict[str, Any]] = json.loads(self._line())
        for cluster in self._clusters:
            cluster["options"] |= self._options
        return self

    def __exit__(self, *error: object) -> None:
        self._process.terminate()
        self._process.communicate(timeout=STOP_SECONDS)

    @property
    def add_clusters(self) -> str:
        """Python code that adds the clusters to a console, as bench001, bench002 and so on."""
        return ADD_CLUSTERS.format(clusters=self._clusters)

    def send(self, line: str) -> list[str]:
        """Carry out a line (docs/developers/tests.md) in the first cluster, and return the answer.
        Raises RuntimeError."""
        assert self._process.stdin is not None
        print(line, file=self._process.stdin, flush=True)
        answer = []
        while (text := self._line()) != "ok":
            answer.append(text)
        return answer

    def nodes(self) -> dict[str, dict[str, Any]]:
        """Return the counters of the nodes of the first cluster."""
        found: dict[str, dict[str, Any]] = json.loads(self.send("status")[0])
        return found

    def total(self, counter: str) -> int:
        """Return the sum of a counter over all nodes of all clusters."""
        total = 0
        for cluster in reversed(self._clusters):
            self.send(f"use {cluster['name']}")
            total += sum(node[counter] for node in self.nodes().values())
        return total

    def _line(self) -> str:
        assert self._process.stdout is not None
        line: str = self._process.stdout.readline().strip()
        if not line or line.startswith("error:"):
            raise RuntimeError(line or "the lab has ended")
        return line
