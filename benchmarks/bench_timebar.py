"""Measures the time bar of a cluster with 8,000 virtual machines and a history of 90 days, and what its counts cost.

The history is that of `bench_history.py`, with operations. All figures are processor time, measured without a server.
"""

import os
import sys
import tempfile
from argparse import ArgumentParser, Namespace
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.bench_history import CHANGES, DAYS, MACHINES, _add_cluster, _add_history, _milliseconds
from benchmarks.report import Figures, add_json, show

OPERATIONS = 10_000


def measure(options: Namespace) -> Figures:
    """Store the cluster and its history, count its changes, and draw the bar in each length."""
    from django.db import transaction
    from django.template.loader import render_to_string
    from django.utils import timezone

    from clusters.domain.keys import Key
    from clusters.domain.timebar.windows import LENGTHS
    from clusters.ledger import change_counts, past, snapshots
    from clusters.models import ChangeCount, Cluster
    from clusters.presenters.timebar.bar import present_bar

    began = timezone.now().replace(microsecond=0) - timedelta(days=DAYS)
    cluster = Cluster.objects.get(pk=_add_cluster(options.machines, began))
    _add_history(cluster.pk, options.changes, began)
    _add_operations(cluster.pk, began)
    ChangeCount.objects.all().delete()
    count_all = partial(change_counts.count_earlier_history, cluster.pk, began)
    figures = {"counting an earlier history, ms": _milliseconds(count_all)}
    snapshot = snapshots.current(cluster.pk)

    def draw(at: datetime, length: str) -> None:
        bar = present_bar(cluster, past.Moment(at, snapshot, snapshot.seq, at), f"/?bar={length}")
        render_to_string("back/bar.html", {"bar": bar})

    moments = [began + timedelta(days=10 * number + 5) for number in range(7)]
    for length in LENGTHS:
        figures[f"bar of {length.name}, ms"] = median(_milliseconds(partial(draw, at, length.name)) for at in moments)
    figures["bar of 10m with a change of every object, ms"] = _milliseconds(partial(draw, began, "10m"))
    count_one = partial(change_counts.count_commit, cluster.pk, snapshot.seq, began, [Key("role", "one")])
    with transaction.atomic():
        figures["counting one commit, ms"] = median(_milliseconds(count_one) for _ in range(200))
    return figures


def _add_operations(cluster_id: int, began: datetime) -> None:
    from clusters.models import Operation

    same = {"cluster_id": cluster_id, "subject_kind": "role", "action": "stop-role", "status": "succeeded", "seq": 1}
    times = (began + timedelta(days=DAYS * number / OPERATIONS) for number in range(OPERATIONS))
    Operation.objects.bulk_create(
        Operation(**same, key=f"op-{number}", token=str(number), command={}, requested_at=at, submitted_at=at)
        for number, at in enumerate(times)
    )


def main() -> None:
    """Read the options, and measure in a data folder of its own."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--machines", type=int, default=MACHINES)
    parser.add_argument("--changes", type=int, default=CHANGES)
    add_json(parser)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="benchmark-") as folder:
        os.environ.update(CLUSTERMGR_VAR_DIR=folder, DATABASE_URL="", REDIS_URL="")
        os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"
        import django
        from django.core.management import call_command

        django.setup()
        call_command("migrate", verbosity=0)
        call_command("collectstatic", verbosity=0, interactive=False)
        figures = measure(options)
    show(f"{options.machines:,} machines, {options.changes:,} changes", {"this version": figures}, {}, options.json)


if __name__ == "__main__":
    main()
