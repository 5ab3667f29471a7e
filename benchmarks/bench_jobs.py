"""Measures the processor time of large jobs.

With 64 nodes and 8,000 machines, these are the preview of live migrating all, and the page "Patching". With 600 open
migrations, it is one step of the controller. That runs in a process of its own, which takes the cluster over.
"""

import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.bench_bulk import MACHINES, NODES, SETTLE_SECONDS, confirm, hidden_fields, until_stored
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

LARGE, QUEUED, QUEUE_NODES = 8000, 600, 16
ROUNDS = 3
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


def measure(checkout: Path) -> Figures:
    with Server(checkout, 1, NODES, LARGE) as server:
        time.sleep(SETTLE_SECONDS)
        visitor = Visitor(server)
        figures = {
            "preview, s": _seconds(server, _preview(visitor)),
            "Patching, s": _seconds(server, partial(visitor.get, "/clusters/bench001/patching/")),
        }
    with Server(checkout, 1, QUEUE_NODES, QUEUED) as server:
        visitor = Visitor(server)
        confirm(visitor, _preview(visitor)())
        until_stored(server, visitor, QUEUED)
        server.run_code(STEPS)
        return figures | {"step, ms": 1000 * float(server.read("step"))}


def _preview(visitor: Visitor) -> Callable[[], str]:
    form = visitor.post(MACHINES, action="move", select_across="1", _selected_action="1")
    return partial(visitor.post, MACHINES, **hidden_fields(form), way="live-migrate", preview="1")


def _seconds(server: Server, request: Callable[[], object]) -> float:
    seconds = []
    for _ in range(ROUNDS):
        before = server.processor_seconds()
        request()
        seconds.append(server.processor_seconds() - before)
    return median(seconds)


if __name__ == "__main__":
    report("large jobs", arguments(str(__doc__)).parse_args(), measure)
