"""Measures pages of earlier moments, and those of the present without and with a history of 90 days.

The cluster has 64 nodes and 8,000 virtual machines, which move again and again. Each earlier page is of a moment that
the process has not read before. All figures are processor time, measured without a server.
"""

import os
import sys
import tempfile
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from itertools import count
from pathlib import Path
from random import Random
from statistics import median
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.report import Figures, add_json, show

NODES, MACHINES, CHANGES, DAYS = 64, 8000, 200_000, 89
TARGET_MS = 300
PAGES = {"roles": "roles/", "cluster": "", "board": "nodes/?view=board", "machine": "roles/{role}", "events": "events/"}


def measure(options: Namespace) -> Figures:
    """Store the cluster and its history, and request its pages."""
    from django.contrib.auth.models import User
    from django.test import Client
    from django.utils import timezone

    from clusters.domain.items import Role
    from clusters.domain.moments import with_moment
    from clusters.ledger import snapshots
    from clusters.models import StoredState

    began = timezone.now() - timedelta(days=DAYS)
    cluster_id = _add_cluster(options.machines, began)
    client = Client(SERVER_NAME="localhost")
    client.force_login(User.objects.create_superuser("admin"))
    role = max(role.id for role in snapshots.current(cluster_id).state.all(Role) if role.memory_mb)
    pages = {name: f"/clusters/bench/{page.format(role=role)}" for name, page in PAGES.items()}

    def get(address: str) -> float:
        return _milliseconds(lambda: _require_page(client.get(address)))

    def present() -> float:
        return median([get(pages["roles"]) for _ in range(2 * options.times)][1:])

    figures = {"present roles without history, ms": present()}
    _add_history(cluster_id, options.changes, began)
    figures["storing one state, ms"] = median(_store_states(cluster_id))
    figures["stored states, MB"] = sum(map(len, StoredState.objects.values_list("body", flat=True))) / 1e6
    figures["present roles with history, ms"] = present()
    chance = Random(1)
    for name, page in pages.items():
        moments = [began + timedelta(days=chance.uniform(1, DAYS - 1)) for _ in range(options.times + 1)]
        figures[f"earlier {name}, ms"] = median([get(with_moment(page, at)) for at in moments][1:])
    return figures


def _require_page(response: Any) -> None:
    assert response.status_code == 200, response.status_code


def _milliseconds(call: Callable[[], object]) -> float:
    began = time.process_time()
    call()
    return 1000 * (time.process_time() - began)


def _add_cluster(machines: int, began: datetime) -> int:
    """Store a simulated cluster as it was first observed."""
    from asgiref.sync import async_to_sync

    from clustermgr.backends import connect
    from clusters.backends.base import Observation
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


def _add_history(cluster_id: int, changes: int, began: datetime) -> None:
    """Move one machine after the other. A move changes its role and its virtual machine, and has an event."""
    from django.db import transaction

    from clusters.models import Change, Ledger, LogEntry

    first = Change.objects.filter(cluster_id=cluster_id)
    roles, machines = ({row.key: dict(row.after or {}) for row in first.filter(kind=kind)} for kind in ("role", "vm"))
    nodes, keys, chance = sorted({role["owner"] for role in roles.values()}), sorted(machines), Random(0)
    moves, head = changes // 2, Ledger.objects.get(cluster_id=cluster_id)
    numbers, at = count(head.seq + 1), began
    for start in range(0, moves, 5000):
        rows, events = [], []
        for move in range(start, min(start + 5000, moves)):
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


def _store_states(cluster_id: int) -> Iterator[float]:
    from clusters.ledger import stored_states

    while True:
        began = time.process_time()
        if not stored_states.store_next(cluster_id):
            return
        yield 1000 * (time.process_time() - began)


def main() -> None:
    """Read the options, and measure in a data folder of its own."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--machines", type=int, default=MACHINES)
    parser.add_argument("--changes", type=int, default=CHANGES)
    parser.add_argument("--times", type=int, default=7)
    add_json(parser)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="benchmark-") as folder:
        os.environ.update(CLUSTERMGR_VAR_DIR=folder, DATABASE_URL="", REDIS_URL="")
        os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"
        import django
        from django.conf import settings
        from django.core.management import call_command

        from clustermgr.garbage_collection import keep_collections_short

        django.setup()
        settings.MIGRATION_MODULES = {"clusters": None, "vms": None}  # creating the tables directly is faster
        call_command("migrate", verbosity=0, run_syncdb=True)
        call_command("collectstatic", verbosity=0, interactive=False)
        keep_collections_short()  # as the server does
        figures = measure(options)
    name = f"{options.machines:,} machines, {options.changes:,} changes"
    show(name, {"this version": figures}, {f"earlier {page}, ms": TARGET_MS for page in PAGES}, options.json)


if __name__ == "__main__":
    main()
