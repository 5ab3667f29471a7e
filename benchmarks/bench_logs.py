"""Downloads the logs of a Windows cluster of the lab, and in the same run zips the same bytes directly.

The lab has its logs at once: the figures are those of the console, not those of Windows.
"""

import signal
import sys
import tempfile
import time
from argparse import ArgumentParser
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import IO
from urllib.request import HTTPCookieProcessor, ProxyHandler, Request, build_opener
from zipfile import ZIP_DEFLATED, ZipFile

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import ROOT, Figures, add_json, show
from benchmarks.support.server import REQUEST_SECONDS, Server, Visitor
from benchmarks.support.windows_lab import WindowsLab

MB = 1024 * 1024
PAGE = "/clusters/bench001/logs/"
SETTLE_SECONDS = 15
PAUSE_SECONDS = 30  # of the slow browser, after the first megabyte
SAMPLE_SECONDS = 0.02


def download(server: Server, visitor: Visitor, file: IO[bytes], pause_seconds: float) -> Figures:
    """Measure the server while the zip file is written into `file`."""
    began, used, memory = time.monotonic(), server.processor_seconds(), [server.process_status("VmRSS")]
    with ThreadPoolExecutor(1) as threads:
        receiving = threads.submit(_receive, server, visitor, file, pause_seconds)
        while not receiving.done():
            memory.append(server.process_status("VmRSS"))
            time.sleep(SAMPLE_SECONDS)
        receiving.result()
    return {
        "time, s": time.monotonic() - began,
        "processor time, s": server.processor_seconds() - used,
        "zip file, MB": file.tell() / MB,
        "memory before, MB": memory[0] / 1024,
        "most memory, MB": max(memory) / 1024,
    }


def _receive(server: Server, visitor: Visitor, file: IO[bytes], pause_seconds: float) -> None:
    headers = {"X-CSRFToken": visitor.cookie("csrftoken")}
    request = Request(server.address + PAGE, b"minutes=60", headers)  # noqa: S310  # our own server
    opener = build_opener(ProxyHandler({}), HTTPCookieProcessor(visitor.cookies))
    with opener.open(request, timeout=REQUEST_SECONDS) as answer:
        file.write(answer.read(MB))
        time.sleep(pause_seconds)
        while data := answer.read(MB):
            file.write(data)


def zip_directly(downloaded: IO[bytes], nodes: int, megabytes: int) -> Figures:
    """Check that all logs have arrived, and measure Python's zipfile with them, from memory and at the same level."""
    took = used = 0.0
    with ZipFile(downloaded) as source, tempfile.TemporaryFile() as file:
        logs = [info for info in source.infolist() if info.file_size >= megabytes * MB]
        assert len(logs) == nodes, source.read("SUMMARY.txt").decode()
        with ZipFile(file, "w", ZIP_DEFLATED, compresslevel=1) as target:
            for info in logs:
                content = source.read(info)
                began, before = time.monotonic(), time.process_time()
                target.writestr(info.filename, content)
                took, used = took + time.monotonic() - began, used + time.process_time() - before
        return {"time, s": took, "processor time, s": used, "zip file, MB": file.tell() / MB}


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=16)
    parser.add_argument("--megabytes", type=int, default=50, help="size of the log of each node")
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    size, figures = (1, options.nodes, options.nodes), dict[str, Figures]()
    with WindowsLab(*size) as lab, Server(ROOT, *size, add_clusters=lab.add_clusters) as server:
        lab.send(f"fault * log_bytes={options.megabytes * MB}")
        visitor = Visitor(server)
        visitor.get(PAGE)
        time.sleep(SETTLE_SECONDS)
        for name, pause_seconds in (("download", 0), ("slow browser", PAUSE_SECONDS)):
            with tempfile.TemporaryFile() as file:
                figures[name] = download(server, visitor, file, pause_seconds)
                direct = zip_directly(file, options.nodes, options.megabytes)
    title = f"logs of {options.nodes} nodes, {options.megabytes} MB each"
    show(title, figures, {}, options.json)
    show(f"{title}, without the console", {"zipfile": direct}, {}, options.json)


if __name__ == "__main__":
    main()
