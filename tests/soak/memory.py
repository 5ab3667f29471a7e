"""Memory of an open page and of the server, recorded at regular times."""

import re
import time
from dataclasses import astuple, dataclass
from pathlib import Path
from statistics import median

from playwright.sync_api import Page

from tests.support.console_process import Console


@dataclass(frozen=True)
class PageMemory:
    """What a page holds after garbage collection, also if it is no longer in the document."""

    heap_kb: int
    nodes: int
    listeners: int


class Recorder:
    """Records and prints the memory of one page and its server."""

    def __init__(self, page: Page, console: Console) -> None:
        self._page, self._console = page, console
        self._began = time.monotonic()
        self._servers: dict[int, list[int]] = {}  # MB by process, which is another one after each start
        print(" minute   heap kB     nodes listeners server MB    server")

    def record(self) -> None:
        assert self._console.server is not None
        process, minute = self._console.server.pid, (time.monotonic() - self._began) / 60
        server = memory_of_process(process)
        self._servers.setdefault(process, []).append(server)
        columns = (*astuple(memory_of_page(self._page)), server, process)
        print(f"{minute:7.1f}", *(f"{column:9}" for column in columns), flush=True)

    def server_growth(self) -> float:
        """Return the growth of the present server from the third quarter of its time to the last. Caches fill first."""
        *_, recorded = self._servers.values()
        part = len(recorded) // 4
        assert part, "the server has not run long enough"
        return median(recorded[-part:]) / median(recorded[-2 * part : -part])


def memory_of_page(page: Page) -> PageMemory:
    devtools = page.context.new_cdp_session(page)
    devtools.send("Performance.enable")
    devtools.send("HeapProfiler.collectGarbage")
    metrics = {metric["name"]: int(metric["value"]) for metric in devtools.send("Performance.getMetrics")["metrics"]}
    devtools.detach()
    return PageMemory(metrics["JSHeapUsedSize"] // 1024, metrics["Nodes"], metrics["JSEventListeners"])


def memory_of_process(process: int) -> int:
    """Return the memory that a process uses, in MB."""
    found = re.search(r"VmRSS:\s+(\d+) kB", Path(f"/proc/{process}/status").read_text(encoding="ascii"))
    assert found, process
    return int(found[1]) // 1024
