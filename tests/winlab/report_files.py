"""The functions of the module WsfcConsole that return files in parts."""

import base64
import gzip
import random
from collections.abc import Callable, Iterator, Mapping
from datetime import datetime, timedelta
from functools import cache, lru_cache
from itertools import islice
from typing import TYPE_CHECKING, Any

from tests.winlab import errors, validation
from tests.winlab.reads import obstacles
from tests.winlab.tables.columns import MB, ROW, texts_of, time_text

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

LEVELS = {1: "ERR  ", 2: "ERR  ", 3: "WARN "}


def write_report(node: LabNode, function: str, write: Callable[[], Mapping[str, bytes]]) -> Iterator[Any]:
    """Yield the answer of Write-WsfcReport. `write` returns the files by name, or raises Error."""
    node.temporary_folders.add(folder := object())
    try:
        yield from obstacles(node, function)
        for row in islice(_rows(write()), node.parts_before_end):
            yield from texts_of("report", [row])
            yield from obstacles(node, "report")
    finally:
        node.temporary_folders.discard(folder)
    yield from texts_of("problems", [])
    yield from texts_of("end", [ROW["end"](time_text(node.now()))])


def cluster_log(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    def write() -> dict[str, bytes]:
        if not node.is_member:
            raise errors.service_stopped(node.lab.is_german, "Get-ClusterLog")
        if "cluster" in node.denied:
            raise errors.cluster_denied(node.lab.is_german, "Get-ClusterLog")
        return {f"{node.full_name}_cluster.log": log_of(node, int(parameters["Minutes"]))}

    return write_report(node, "Get-WsfcClusterLog", write)


def log_of(node: LabNode, minutes: int) -> bytes:
    """Return the events of the node as lines of a cluster log, after as many other lines as `log_bytes` asks for."""
    with node.lab.present():
        now = node.now()
        rows = [row for log in node.logs.values() for row in log.read(now, 0, 10_000, minutes // 60 + 1)]
    timed = sorted((datetime.fromisoformat(row.Time), LEVELS.get(row.Level, "INFO "), row.Message) for row in rows)
    lines = [_line(*entry) for entry in timed if entry[0] >= now - timedelta(minutes=minutes)]
    filling = [_filling()] * -(-node.log_bytes // MB)
    return b"".join([*filling, "".join(["[=== Cluster Logs ===]\r\n", *lines]).encode()])


def validation_report(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    return write_report(node, "Test-WsfcCluster", lambda: validation.report_files(node, parameters))


REPORTS: dict[str, Callable[[LabNode, Mapping[str, Any]], Iterator[Any]]] = {
    "Get-WsfcClusterLog": cluster_log,
    "Test-WsfcCluster": validation_report,
}


def _rows(files: Mapping[str, bytes]) -> Iterator[Any]:
    for name, content in files.items():
        for begin in range(0, len(content), MB):
            yield ROW["report"](name, len(content), _packed(content[begin : begin + MB]))


@lru_cache(maxsize=2)
def _packed(part: bytes) -> str:
    return base64.b64encode(gzip.compress(part, 1)).decode()


def _line(at: datetime, level: str, text: str, thread: int = 0x2D0) -> str:
    return f"00000a1c.{thread:08x}::{at:%Y/%m/%d-%H:%M:%S}.{at.microsecond // 1000:03} {level} {text}\r\n"


@cache
def _filling() -> bytes:
    """Return a megabyte of lines with changing times and numbers, so that it is not too easy to compress."""
    chance, at, lines = random.Random(1), datetime.fromisoformat("2026-01-01T00:00Z"), []
    for number in range(MB // 100):
        at += timedelta(milliseconds=chance.randrange(200))
        text = f"[GUM] Node {chance.randrange(16)}: executing request locally, gumId:{number}, my action: /dm/update"
        lines.append(_line(at, "INFO ", text, chance.randrange(0x4000)))
    return "".join(lines).encode()[: MB - 2] + b"\r\n"
