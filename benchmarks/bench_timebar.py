"""Measures the time bar of a cluster with 8,000 virtual machines and a history of 90 days, and what its counts cost.

The history is that of `bench_history.py`, with operations. All figures are processor time, measured without a server.
"""

import sys
from argparse import ArgumentParser, Namespace
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.long_history import DAYS, add_cluster, add_history, milliseconds, run
from benchmarks.support.report import Figures

OPERATIONS = 10_000


def measure(options: Namespace) -> Figures:
    """Store the cluster and its history, count its changes, and draw the bar in each length."""
    from django.db import transaction
    from django.template.loader import render_to_string
    from django.utils import timezone

    from clustermgr.history.presenters.timebar.bar import present_bar
    from clusters.domain.keys import Key
    from clusters.domain.times.timebar.windows import LENGTHS
    from clusters.ledger import change_counts, snapshots
    from clusters.ledger.past import states as past
    from clusters.models import ChangeCount, Cluster

    began = timezone.now().replace(microsecond=0) - timedelta(days=DAYS)
    cluster = Cluster.objects.get(pk=add_cluster(options.machines, began))
    add_history(cluster.pk, options.changes, began)
    _add_operations(cluster.pk, began)
    ChangeCount.objects.all().delete()
    count_all = partial(change_counts.count_earlier_history, cluster.pk, began)
    figures = {"counting an earlier history, ms": milliseconds(count_all)}
    snapshot = snapshots.current(cluster.pk)

    def draw(at: datetime, length: str) -> None:
        bar = present_bar(cluster, past.PastMoment(at, snapshot, snapshot.seq, at), f"/?bar={length}")
        render_to_string("history/bar.html", {"bar": bar})

    moments = [began + timedelta(days=10 * number + 5) for number in range(7)]
    for length in LENGTHS:
        figures[f"bar of {length.name}, ms"] = median(milliseconds(partial(draw, at, length.name)) for at in moments)
    figures["bar of 10m with a change of every object, ms"] = milliseconds(partial(draw, began, "10m"))
    count_one = partial(change_counts.count_commit, cluster.pk, snapshot.seq, began, [Key("role", "one")])
    with transaction.atomic():
        figures["counting one commit, ms"] = median(milliseconds(count_one) for _ in range(200))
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
    """Measure with the options of the command line."""
    run(ArgumentParser(description=__doc__), measure, {})


if __name__ == "__main__":
    main()
