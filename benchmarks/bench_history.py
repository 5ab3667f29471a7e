"""Measures pages of earlier moments, and those of the present without and with a history of 90 days.

The cluster has 64 nodes and 8,000 virtual machines, which move again and again. Each earlier page is of a moment that
the process has not read before. All figures are processor time, measured without a server.
"""

import sys
import time
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from random import Random
from statistics import median
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.long_history import DAYS, add_cluster, add_history, milliseconds, run
from benchmarks.support.report import Figures

TARGET_MS = 300
PAGES = {"roles": "roles/", "cluster": "", "board": "nodes/?view=board", "machine": "roles/{role}", "events": "events/"}


def measure(options: Namespace) -> Figures:
    """Store the cluster and its history, and request its pages."""
    from django.contrib.auth.models import User
    from django.test import Client
    from django.utils import timezone

    from clusters.domain.items import Role
    from clusters.domain.times.moments import with_moment
    from clusters.ledger import snapshots
    from clusters.models import StoredState

    began = timezone.now() - timedelta(days=DAYS)
    cluster_id = add_cluster(options.machines, began)
    client = Client(SERVER_NAME="localhost")
    client.force_login(User.objects.create_superuser("admin"))
    role = max(role.id for role in snapshots.current(cluster_id).state.all(Role) if role.memory_mb)
    pages = {name: f"/clusters/bench/{page.format(role=role)}" for name, page in PAGES.items()}

    def get(address: str) -> float:
        return milliseconds(lambda: _require_page(client.get(address)))

    def present() -> float:
        return median([get(pages["roles"]) for _ in range(2 * options.times)][1:])

    figures = {"present roles without history, ms": present()}
    add_history(cluster_id, options.changes, began)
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


def _store_states(cluster_id: int) -> Iterator[float]:
    from clusters.ledger import stored_states

    while True:
        began = time.process_time()
        if not stored_states.store_next(cluster_id):
            return
        yield 1000 * (time.process_time() - began)


def main() -> None:
    """Measure with the options of the command line."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=7)
    run(parser, measure, {f"earlier {page}, ms": TARGET_MS for page in PAGES})


if __name__ == "__main__":
    main()
