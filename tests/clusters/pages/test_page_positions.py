"""Every page of a cluster reads its position before what it shows. Otherwise it could show an older state than its
position says, and the websocket would not send what changed in between."""

import re
from collections.abc import Callable
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.urls import reverse

from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clusters.ledger import positions
from clusters.ledger.positions import Position
from clusters.models import Cluster
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, FIELDS, address
from tests.support import sample_incident

PERMISSIONS = re.compile(
    r"django_session|auth_\w+|clusters_(cluster|grant|groupgrant|limitedpermission|factorrule|copy)"
)
"""The tables that say who the user is and which clusters he may read."""


@pytest.fixture
def reads(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The tables that were read, and "position" wherever the position of a page was read."""
    read: list[str] = []
    now = positions.now

    def read_position(clusters: tuple[int, ...]) -> Position:
        read.append("position")
        return now(clusters)

    monkeypatch.setattr(positions, "now", read_position)
    return read


@pytest.fixture
def addresses(alice: Client, cluster: Cluster) -> dict[str, str]:
    """All addresses of the cluster, with an incident, a patching run and a validation run."""
    alice.post(address("patching", "ams"), {"node": "ams-hv01"})
    alice.post(address("validation", "ams"), {"test": "quorum"})
    rows = {
        "incident": sample_incident.store(cluster, sample_incident.incident()),
        "patching-run": PatchingRun.objects.get(),
        "validation-report": ValidationRun.objects.get(),
    }
    stored = {name: reverse(name, args=["ams", row.pk]) for name, row in rows.items()}
    return {name: address(name, "ams") for name in CLUSTER_ADDRESSES} | stored


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "pages"),
    [("get", {"cluster", "roles", "plan", "evacuation", "incident", "patching-run"}), ("post", {"quorum", "patching"})],
)
def test_every_page_reads_its_position_first(
    alice: Client, addresses: dict[str, str], reads: list[str], method: str, pages: set[str]
) -> None:
    def record(execute: Callable[..., Any], sql: str, *rest: Any) -> Any:
        reads.extend(table for table in re.findall(r'(?:FROM|JOIN) "(\w+)"', sql) if not PERMISSIONS.fullmatch(table))
        return execute(sql, *rest)

    first = {}
    for name, url in addresses.items():
        reads.clear()
        with connection.execute_wrapper(record):
            answer = getattr(alice, method)(url, FIELDS if method == "post" else None)
        if b'id="strip"' in getattr(answer, "content", b""):
            first[name] = reads[0]
    assert {name: read for name, read in first.items() if read != "position"} == {}
    assert pages <= first.keys()
