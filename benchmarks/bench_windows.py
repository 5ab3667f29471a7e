"""Measures a console with Windows clusters of the lab, and in the same run one with simulated clusters of that size.

The lab responds faster than WMI: the figures are those of the console, not those of Windows.

Script is counted on one more cluster, which has no endpoint and allows actions. A console of its own observes it during
both measurements, and the count is extrapolated to an hour. With the endpoint, a node receives no script.
"""

import signal
import sys
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from itertools import count
from pathlib import Path
from statistics import mean, median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.browser import chromium, open_page, page_delays
from benchmarks.support.report import ROOT, Figures, add_json, show
from benchmarks.support.server import Server, Visitor
from benchmarks.support.windows_lab import WindowsLab

SIZES = {"large": (1, 64, 8000), "many": (50, 4, 40)}  # clusters, and nodes and machines of each
SETTLE_SECONDS = 40  # after a start, all logs are read, and every cluster is cleaned up and checked for incidents
IDLE_SECONDS = 120  # contains one complete read
CHANGES, PAUSE_SECONDS = 10, 2.0
FAILURES = {"hangs": "fault {} is_silent", "dies": "fail power {}", "restarts": "shut-down-node {} restart"}
RECOVERY_SECONDS = 20
TARGETS = {"change to page, longest s": 2, **{f"change after the node {failure}, s": 5 for failure in FAILURES}}
START, IDLE, MEMORY = "from the start until all roles are stored, s", "idle server, % of a core", "memory, MB"
START_WORK = "processor time until all nodes are read, s"
RATIO_TARGETS = {START: 4, IDLE: 5, MEMORY: 1.4}  # for the size "many"
SCRIPT_SIZE = (1, 4, 40)
SCRIPT_SETTLE_SECONDS = 10
COUNTERS = {
    "script_characters": "characters of script",
    "calls": "queries",
    "opened_sessions": "new sessions",
    "logons": "logons",
}
OF_FIRST_CLUSTER = "cluster_id = (SELECT id FROM clusters_cluster WHERE slug = 'bench001')"


def simulated(size: tuple[int, int, int], options: Namespace) -> Figures:
    """Measure simulated clusters. Their machines are saved by a request to the console."""
    with Server(options.checkout, *size) as server:
        figures = at_rest(server, lambda: 0)
        if options.at_rest:
            return figures
        visitor, tokens = Visitor(server), count()

        def save(name: str) -> None:
            visitor.confirm("/clusters/bench001/do/save?kind=role", key=name, token=f"bench{next(tokens)}")

        return {**figures, **changes(server, save)}


def windows(size: tuple[int, int, int], options: Namespace) -> Figures:
    """Measure Windows clusters. Their machines are saved in the lab."""
    with WindowsLab(*size) as lab, Server(options.checkout, *size, add_clusters=lab.add_clusters) as server:
        figures = at_rest(server, lambda: lab.total("connections"))
        if options.at_rest:
            return figures
        return {**figures, **changes(server, lambda name: lab.send(f"save {name}")), **dict(failures(server, lab))}


@contextmanager
def counted_script(checkout: Path) -> Iterator[Figures]:
    """Count what the nodes of an idle cluster receive during the block. The figures are filled in at its end."""
    with (
        WindowsLab(*SCRIPT_SIZE, endpoint="", acts=True) as lab,
        Server(checkout, *SCRIPT_SIZE, add_clusters=lab.add_clusters),
    ):
        time.sleep(SCRIPT_SETTLE_SECONDS)
        before, began = lab.nodes(), time.monotonic()
        figures = {"characters of script at the start, mean": mean(n["script_characters"] for n in before.values())}
        yield figures
        after, seconds = lab.nodes(), time.monotonic() - began
        for counter, label in COUNTERS.items():
            hourly = [(after[node][counter] - before[node][counter]) * 3600 / seconds for node in after]
            figures[f"{label} in an idle hour, mean"] = mean(hourly)
            figures[f"{label} in an idle hour, most"] = max(hourly)
        figures["open sessions, most"] = max(node["sessions"] for node in after.values())
        figures["extrapolated from, s"] = seconds


def at_rest(server: Server, connections: Callable[[], int]) -> Figures:
    """Measure the start, and the server while no page is open."""
    figures = {START: time.monotonic() - server.started_at}
    server.wait_until(lambda: not _value(server, "SELECT count(*) FROM clusters_node WHERE memory_mb IS NULL"))
    figures["until all nodes are read, s"] = time.monotonic() - server.started_at
    figures[START_WORK] = server.processor_seconds()
    time.sleep(SETTLE_SECONDS)
    samples = [(server.processor_share(2), connections()) for _ in range(IDLE_SECONDS // 2)]
    return figures | {
        IDLE: mean(share for share, _ in samples),
        MEMORY: server.process_status("VmRSS") / 1024,
        "threads": server.process_status("Threads"),
        "connections to nodes, median": median(number for _, number in samples),
        "connections to nodes, most": max(number for _, number in samples),
    }


def changes(server: Server, save: Callable[[str], object]) -> Figures:
    """Measure the time from saving a machine until an open page in Chromium has the change."""
    cluster, commits = _value(server, "SELECT id FROM clusters_cluster WHERE slug = 'bench001'"), []
    with chromium(server.address, Visitor(server).cookie("sessionid"), reduced_motion="reduce") as context:
        page = open_page(context, f"{server.address}/clusters/bench001/roles/")
        for number in range(1, CHANGES + 1):
            began, name = time.time(), f"VM-{number:04}"
            save(name)
            commits.append((began, _wait_for_change(server, name)))
            page.wait_for_timeout(1000 * PAUSE_SECONDS)
        took = [delay / 1000 for delay in page_delays(page, cluster, commits)]
    return {"change to page, median s": median(took), "change to page, longest s": max(took)}


def failures(server: Server, lab: WindowsLab) -> Iterator[tuple[str, float]]:
    """Let the node fail from which the console reads. Return the time until it has stored a change of that moment."""
    for failure, line in FAILURES.items():
        nodes = {name: node for name, node in lab.nodes().items() if node["answers"] and node["service"] == "member"}
        node = max(nodes, key=lambda name: nodes[name]["connections"])
        name = _running_machine(server, next(name for name in reversed(nodes) if name != node))
        began = time.monotonic()
        lab.send(line.format(node))
        lab.send(f"save {name}")
        _wait_for_change(server, name)
        yield f"change after the node {failure}, s", time.monotonic() - began
        lab.send(f"fault {node} is_silent=false")
        time.sleep(RECOVERY_SECONDS)


def _running_machine(server: Server, node: str) -> str:
    owner = f"(SELECT key FROM clusters_node WHERE name = ? AND {OF_FIRST_CLUSTER})"  # noqa: S608
    query = f"SELECT name FROM clusters_role WHERE status = 'running' AND owner = {owner} AND {OF_FIRST_CLUSTER}"  # noqa: S608
    with closing(server.database()) as database:
        return str(database.execute(query, (node,)).fetchone()[0])


def _wait_for_change(server: Server, name: str) -> int:
    """Return the sequence number at which the machine was stored as not running."""
    query = f"SELECT max(seq) FROM clusters_role WHERE name = ? AND status != 'running' AND {OF_FIRST_CLUSTER}"  # noqa: S608
    server.wait_until(lambda: bool(_value(server, query, name)), pause_seconds=0.02)
    return _value(server, query, name)


def _value(server: Server, query: str, *parameters: str) -> int:
    with closing(server.database()) as database:
        return int(database.execute(query, parameters).fetchone()[0] or 0)


def compare(size: tuple[int, int, int], options: Namespace) -> None:
    """Measure both kinds of clusters, and print the tables."""
    real, own = windows(size, options), simulated(size, options)
    title = "{} x {} nodes, {} machines".format(*size)
    show(title, {"Windows": {figure: real[figure] for figure in own}, "simulated": own}, TARGETS, options.json)
    ratios = {figure: real[figure] / own[figure] for figure in (START, START_WORK, IDLE, MEMORY, "threads")}
    targets = RATIO_TARGETS if size == SIZES["many"] else {}
    show(f"{title}, Windows / simulated", {"ratio": ratios}, targets, options.json)
    if only_windows := {figure: value for figure, value in real.items() if figure not in own}:
        show(f"{title}, failures", {"Windows": only_windows}, TARGETS, options.json)


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=SIZES, action="append", help="measure only this; may be repeated")
    parser.add_argument("--clusters", type=int, help='measure only so many clusters of the size "many"')
    parser.add_argument("--at-rest", action="store_true", help="leave out changes and failures")
    parser.add_argument("--checkout", type=Path, default=ROOT, metavar="FOLDER", help="measure this other version")
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    options.checkout = options.checkout.resolve()
    sizes = [SIZES[name] for name in options.only or SIZES]
    with counted_script(options.checkout) as script:
        for size in [(options.clusters, *SIZES["many"][1:])] if options.clusters else sizes:
            compare(size, options)
    show("a node without the endpoint", {"Windows": script}, {}, options.json)


if __name__ == "__main__":
    main()
