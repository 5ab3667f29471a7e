"""Changes of what a node answers. Each gets the node, the statement and its output, and yields another output."""

import json
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from tests.winlab import errors
from tests.winlab.server.output import Error, Pause, Step

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

Distortion = Callable[["LabNode", list[Step], Iterable[Any]], Iterator[Any]]
Row = dict[str, Any]
LATE_MS = 60_000


def rows_changed(table: str, change: Callable[[LabNode, Row], Row | None]) -> Distortion:
    """`change` returns the values that differ, or None to leave the row out."""

    def distort(node: LabNode, _steps: list[Step], output: Iterable[Any]) -> Iterator[Any]:
        for item in output:
            if (
                isinstance(item, str)
                and item.startswith(f'{{"table":"{table}"')
                and (whole := json.loads(item))["rows"]
            ):
                rows = (dict(zip(whole["columns"], values, strict=True)) for values in whole["rows"])
                whole["rows"] = [[*(row | new).values()] for row in rows if (new := change(node, row)) is not None]
                yield json.dumps(whole, separators=(",", ":"))
            else:
                yield item

    return distort


def blank(table: str, *columns: str) -> Distortion:
    return rows_changed(table, lambda _node, _row: dict.fromkeys(columns))


def denied(command: str) -> Distortion:
    def distort(node: LabNode, steps: list[Step], output: Iterable[Any]) -> Iterator[Any]:
        if steps[0][0] == command:
            raise errors.cluster_denied(node.lab.is_german, command)
        yield from output

    return distort


def slow_reads(node: LabNode, steps: list[Step], output: Iterable[Any]) -> Iterator[Any]:
    """The answer is old when it arrives."""
    if steps[0][0] in ("Get-WsfcSnapshot", "Get-WsfcMachine"):
        output = list(output)
        yield Pause(node.slow_read_s)
    yield from output


def late_moves() -> Distortion:
    """A migration is accepted at once, and begins at the first call that comes a minute later by the lab's clock."""
    waiting: list[tuple[int, Iterable[Any]]] = []

    def distort(node: LabNode, steps: list[Step], output: Iterable[Any]) -> Iterator[Any]:
        with node.lab.present():
            while waiting and waiting[0][0] <= node.lab.engine.now:
                with suppress(Error):  # its caller has left
                    list(waiting.pop(0)[1])
            if any("MigrationType" in parameters for _name, parameters in steps):
                waiting.append((node.lab.engine.now + LATE_MS, output))
                return
        yield from output

    return distort


def uptime_per_host() -> Distortion:
    """The uptime of a machine begins again when it is first seen on another node."""
    arrivals: dict[str, tuple[str, int]] = {}

    def change(_node: LabNode, row: Row) -> Row:
        name, host, uptime = row["Name"], row["HostComputerSystemName"], int(row["UpTime"] or 0)
        if arrivals.setdefault(name, (host, 0))[0] != host:
            arrivals[name] = host, uptime
        return {"UpTime": str(max(uptime - arrivals[name][1], 0))}

    return rows_changed("machines", change)


def resuming_after_restart(node: LabNode, _steps: list[Step], output: Iterable[Any]) -> Iterator[Any]:
    """A restart has ended the pause of a node: only the drain is forgotten otherwise."""
    with node.lab.present():
        for other in node.lab.nodes.values():
            if other.is_member and other.item.paused and other.service_starts and other.item.drain == "none":
                node.lab.run(f"resume {other.name}")
    yield from output
