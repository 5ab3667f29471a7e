"""Compares two moments of a cluster with 8,000 virtual machines: after a quiet weekend, and after all have moved.

The figures are processor time of the page's content and of the CSV file, without reading the earlier state.
"""

import os
import shutil
import sys
import tempfile
import time
from argparse import ArgumentParser
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
os.environ["DJANGO_SETTINGS_MODULE"] = "clustermgr.settings"
os.environ["DATABASE_URL"] = ""
os.environ["CLUSTERMGR_VAR_DIR"] = tempfile.mkdtemp(prefix="bench-")

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from benchmarks.support.report import Figures, add_json, show
from clustermgr.backends.simulator.machines import samples
from clustermgr.history.presenters.comparison.lines import Comparison, comparison_sheet
from clustermgr.history.presenters.comparison.moments import read_moments
from clustermgr.history.presenters.comparison.page import Choice, present_comparison
from clusters.contract.backend import Observation
from clusters.domain.items import Item, Resource, Role, key_of
from clusters.domain.log import Cause, Transition
from clusters.domain.state import State
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.sheets.sheets import csv_text
from tests.support.migrated_database import with_database

AT = datetime.now(UTC).replace(microsecond=0) - timedelta(days=3)


def milliseconds(function: Callable[[], object]) -> float:
    began = time.process_time()
    function()
    return round(1000 * (time.process_time() - began))


def moved(state: State, count: int, at: datetime) -> Observation:
    """Return the state after that many roles have moved to the next node, and three were limited to theirs."""
    nodes = [node.id for node in state.nodes()]
    following = dict(zip(nodes, [*nodes[1:], nodes[0]], strict=True))
    roles = [role for role in state.all(Role) if role.owner][:count]
    limited = [replace(resource, possible_owners=(nodes[0],)) for resource in state.all(Resource)[-3:]]
    items: list[Item] = [*(replace(role, owner=following[role.owner]) for role in roles), *limited]
    moves = (Transition(at, key_of(role), "owner", role.owner, following[role.owner], Cause.BALANCER) for role in roles)
    return Observation(at, state.with_changes((key_of(item), item) for item in items), transitions=tuple(moves))


def measure(cluster: Cluster) -> Figures:
    moments = read_moments(cluster, AT.isoformat(), "")

    def sheet() -> list[str]:
        return list(csv_text(comparison_sheet(Comparison(cluster, moments).matching("", ""))))

    return {
        "differences": Comparison(cluster, moments).count,
        "page, ms": milliseconds(lambda: present_comparison(cluster, moments, Choice())),
        "filtered page, ms": milliseconds(lambda: present_comparison(cluster, moments, Choice(query="vm-00"))),
        "CSV, ms": milliseconds(sheet),
    }


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    add_json(parser)
    arguments = parser.parse_args()
    folder = with_database(Path(os.environ["CLUSTERMGR_VAR_DIR"]))
    try:
        show("comparison", measure_two_days(), {}, arguments.json)
    finally:
        shutil.rmtree(folder)


def measure_two_days() -> dict[str, Figures]:
    cluster, state, figures = services.add_cluster("large", "Large", "simulator"), samples.large(AT).state(), {}
    term = lease.acquire(cluster.pk, "benchmark", AT) or 0
    ledger.commit(cluster.pk, term, Observation(AT, state), (), AT, Pace())
    for day, count in enumerate((125, 8000), 1):
        observation = moved(state, count, AT + timedelta(days=day))
        ledger.commit(cluster.pk, term, observation, (), observation.at, Pace())
        state, figures[f"{count} roles moved"] = observation.state, measure(cluster)
    return figures


if __name__ == "__main__":
    main()
