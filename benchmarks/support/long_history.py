"""A cluster with 64 nodes and a history of 90 days, for `bench_history.py` and `bench_timebar.py`."""

import os
import tempfile
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Callable
from datetime import datetime, timedelta
from itertools import batched, count
from random import Random

from benchmarks.support.report import Figures, add_json, show

NODES, MACHINES, CHANGES, DAYS = 64, 8000, 200_000, 89


def run(parser: ArgumentParser, measure: Callable[[Namespace], Figures], targets: dict[str, float]) -> None:
    """Read the options, and measure in a data folder of its own."""
    parser.add_argument("--machines", type=int, default=MACHINES)
    parser.add_argument("--changes", type=int, default=CHANGES)
    add_json(parser)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="benchmark-") as folder:
        os.environ.update(CLUSTERMGR_VAR_DIR=folder, DATABASE_URL="", REDIS_URL="")
        os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"
        import django
        from django.conf import settings
        from django.core.management import call_command

        from clustermgr.server.garbage_collection import keep_collections_short

        django.setup()
        settings.MIGRATION_MODULES = {"clusters": None, "vms": None}  # creating the tables directly is faster
        call_command("migrate", verbosity=0, run_syncdb=True)
        call_command("collectstatic", verbosity=0, interactive=False)
        keep_collections_short()  # as the server does
        figures = measure(options)
    name = f"{options.machines:,} machines, {options.changes:,} changes"
    show(name, {"this version": figures}, targets, options.json)


def milliseconds(call: Callable[[], object]) -> float:
    """Return the processor time of the call."""
    began = time.process_time()
    call()
    return 1000 * (time.process_time() - began)


def add_cluster(machines: int, began: datetime) -> int:
    """Store a simulated cluster as it was first observed."""
    from asgiref.sync import async_to_sync

    from clustermgr.server.backend_table import connect
    from clusters.contract.backend import Observation
    from clusters.ledger import lease, ledger
    from clusters.ledger.pace import Pace
    from clusters.models import Cluster

    options = {"sample": "sized", "profile": "2025", "nodes": NODES, "machines": machines, "began": began.isoformat()}
    cluster = Cluster.objects.create(slug="bench", name="BENCH", backend="simulator", options=options)
    ledger.create(cluster)
    term = lease.acquire(cluster.pk, "benchmark", lease.clock())
    assert term is not None
    state = async_to_sync(connect(cluster).observe)("").state
    ledger.commit(cluster.pk, term, Observation(state=state, at=began, cursor=""), (), began, Pace())
    return cluster.pk


def add_history(cluster_id: int, changes: int, began: datetime) -> None:
    """Move one machine after the other. A move changes its role and its virtual machine, and has an event."""
    from django.db import transaction

    from clusters.models import Change, Ledger, LogEntry

    first = Change.objects.filter(cluster_id=cluster_id)
    roles, machines = ({row.key: dict(row.after or {}) for row in first.filter(kind=kind)} for kind in ("role", "vm"))
    nodes, keys, chance = sorted({role["owner"] for role in roles.values()}), sorted(machines), Random(0)
    moves, head = changes // 2, Ledger.objects.get(cluster_id=cluster_id)
    numbers, at = count(head.seq + 1), began
    for part in batched(range(moves), 5000, strict=False):
        rows, events = [], []
        for move in part:
            key, at = chance.choice(keys), began + timedelta(days=DAYS * (move + 1) / moves)
            same = {"cluster_id": cluster_id, "seq": next(numbers), "at": at}
            role = roles[key] | {"owner": chance.choice(nodes)}
            rows.append(Change(**same, recorded_at=at, kind="role", key=key, after=role))
            rows.append(Change(**same, recorded_at=at, kind="vm", key=key, after=machines[key]))
            events.append(LogEntry(**same, level=1, code=1641, subject_kind="role", subject=key, native_id=str(move)))
        with transaction.atomic():
            Change.objects.bulk_create(rows)
            LogEntry.objects.bulk_create(events)
    Ledger.objects.filter(cluster_id=cluster_id).update(seq=next(numbers), at=at, read_at=at)
