"""Measures a bulk edit of 8,000 virtual machines in five clusters: its pages, and storing its operations.

The peer of each page is the list of machines in the same run. While operations are stored, the page "Roles" is loaded
again and again.

`--jobs` measures processor time. With one cluster of 8,000 machines, that is the preview of live migrating all, and the
page "Patching". With 600 open migrations, it is a step of the controller, in a process that takes the cluster over.
"""

import re
import sys
import time
from argparse import Namespace
from collections.abc import Callable
from contextlib import closing
from functools import partial
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

NODES = 64
MACHINES = "/admin/vms/virtualmachine/"
ROLES = "/clusters/bench001/roles/"
SETTLE_SECONDS = 5
QUEUE_NODES, QUEUE_MACHINES, ROUNDS = 16, 1100, 21
MORE_MEMORY = {"how-memory_mb": "increase", "value-memory_mb": "1", "how-tags": "add", "value-tags": "ring-2"}
TARGETS = {**{f"{page}, s": 2 for page in ("list", "form", "preview", "button")}, "1,000 operations stored, s": 20}
LARGE, QUEUED, JOB_ROUNDS = 8000, 600, 3
STEPS = """
def measure():
    import asyncio, time
    from django.conf import settings
    from django.utils import timezone
    from clusters.ledger import lease
    from clusters.models import Cluster
    from clusters.operations import connections
    from clusters.operations.controller import Controller
    cluster = Cluster.objects.get(slug="bench001")
    lease.revoke(cluster.pk)
    term = lease.acquire(cluster.pk, "benchmark", timezone.now())
    controller = Controller(cluster.pk, connections.connect(cluster), term, cluster.ledger.cursor)

    async def steps():
        for _ in range(3):
            await controller.step()
        began = time.process_time()
        for _ in range(20):
            await controller.step()
        return (time.process_time() - began) / 20

    (settings.VAR_DIR / "step").write_text(str(asyncio.run(steps())))
measure()
"""


def measure(options: Namespace, checkout: Path) -> Figures:
    with Server(checkout, options.clusters, NODES // options.clusters, options.machines // options.clusters) as server:
        time.sleep(SETTLE_SECONDS)
        visitor = Visitor(server)
        visitor.get(MACHINES), visitor.get(ROLES)
        _, listed = _timed(partial(visitor.get, MACHINES))
        action, wishes = ("move", {"way": "live-migrate"}) if options.migrate else ("change-settings", MORE_MEMORY)
        selection = {"action": action, "select_across": "1", "_selected_action": "1"}
        form, opened = _timed(partial(visitor.post, MACHINES, **selection))
        preview, previewed = _timed(partial(visitor.post, MACHINES, **_fields(form), **wishes, preview="1"))
        _, confirmed = _timed(partial(_confirm, visitor, preview))
        first, first_loads = _until_stored(server, visitor, 1000)
        second, second_loads = _until_stored(server, visitor, 2000)
    return {
        "list, s": listed,
        "form, s": opened,
        "preview, s": previewed,
        "button, s": confirmed,
        "preview, compared with the list": previewed / listed,
        "1,000 operations stored, s": first,
        "the next 1,000, s": second,
        "roles page meanwhile, median s": median(first_loads + second_loads),
        "roles page meanwhile, longest s": max(first_loads + second_loads),
    }


def measure_queue(options: Namespace, checkout: Path) -> Figures:
    """One cluster has 1,000 live migrations in its queue, and carries them out."""
    with Server(checkout, 1, QUEUE_NODES, QUEUE_MACHINES) as server:
        time.sleep(SETTLE_SECONDS)
        visitor = Visitor(server)
        usual = _page_ms(visitor)
        form = visitor.post(MACHINES, action="move", select_across="1", _selected_action="1")
        _confirm(visitor, visitor.post(MACHINES, **_fields(form), way="live-migrate", preview="1"))
        _until_stored(server, visitor, QUEUE_MACHINES)
        busy = _page_ms(visitor)
        with closing(server.database()) as database:
            (left,) = database.execute("SELECT count(*) FROM clusters_operation WHERE ended_at IS NULL").fetchone()
    return {"roles page, ms": usual, "with the queue, ms": busy, "ratio": busy / usual, "open operations": left}


def measure_jobs(checkout: Path) -> Figures:
    with Server(checkout, 1, NODES, LARGE) as server:
        time.sleep(SETTLE_SECONDS)
        visitor = Visitor(server)
        figures = {
            "preview, s": _seconds(server, _preview(visitor)),
            "Patching, s": _seconds(server, partial(visitor.get, "/clusters/bench001/patching/")),
        }
    with Server(checkout, 1, QUEUE_NODES, QUEUED) as server:
        visitor = Visitor(server)
        _confirm(visitor, _preview(visitor)())
        _until_stored(server, visitor, QUEUED)
        server.run_code(STEPS)
        return figures | {"step, ms": 1000 * float(server.read("step"))}


def _preview(visitor: Visitor) -> Callable[[], str]:
    form = visitor.post(MACHINES, action="move", select_across="1", _selected_action="1")
    return partial(visitor.post, MACHINES, **_fields(form), way="live-migrate", preview="1")


def _seconds(server: Server, request: Callable[[], object]) -> float:
    seconds = []
    for _ in range(JOB_ROUNDS):
        before = server.processor_seconds()
        request()
        seconds.append(server.processor_seconds() - before)
    return median(seconds)


def _page_ms(visitor: Visitor) -> float:
    loads = []
    for _ in range(ROUNDS):
        time.sleep(0.5)
        loads.append(_timed(partial(visitor.get, ROLES))[1])
    return 1000 * median(loads)


def _confirm(visitor: Visitor, preview: str) -> None:
    confirmation = {**_fields(preview), "confirm": "1", "ask-reason": "benchmark"}
    visitor.post(MACHINES, **confirmation, accept=re.findall(r'name="accept" value="(\w+)"', preview))


def _fields(page: str) -> dict[str, str]:
    return dict(re.findall(r'<input type="hidden" name="([\w-]+)" value="([^"]*)"', page))


def _timed[T](call: Callable[[], T]) -> tuple[T, float]:
    began = time.monotonic()
    return call(), time.monotonic() - began


def _until_stored(server: Server, visitor: Visitor, count: int) -> tuple[float, list[float]]:
    """Return the seconds until so many operations are stored, and those of each page that was loaded meanwhile."""
    loads = []
    with closing(server.database()) as database:

        def is_stored() -> bool:
            loads.append(_timed(partial(visitor.get, ROLES))[1])
            return bool(database.execute("SELECT count(*) FROM clusters_operation").fetchone()[0] >= count)

        return _timed(partial(server.wait_until, is_stored, pause_seconds=0.5))[1], loads


def main() -> None:
    parser = arguments(str(__doc__))
    parser.add_argument("--machines", type=int, default=8000)
    parser.add_argument("--clusters", type=int, default=5)
    parser.add_argument("--migrate", action="store_true", help="live migrate them instead")
    parser.add_argument("--queue", action="store_true", help="measure the page Roles beside 1,000 queued migrations")
    parser.add_argument("--jobs", action="store_true", help="measure the processor time of large jobs")
    options = parser.parse_args()
    if options.jobs:
        report("large jobs", options, measure_jobs)
        return
    if options.queue:
        report("1,000 queued migrations", options, partial(measure_queue, options), {"ratio": 2})
        return
    name = f"{options.machines:,} machines in {options.clusters} clusters"
    report(name, options, partial(measure, options), TARGETS)


if __name__ == "__main__":
    main()
