"""All that released versions offered to programs is still offered, and no input has become required."""

import json
import lzma
import re
from datetime import UTC, datetime
from functools import cache
from pathlib import Path

import pytest

from tests.clients.conftest import add_cluster, served  # noqa: F401 (fixtures)
from tests.clients.powershell import programs
from tests.released import offered_by_clients, offered_by_console
from tests.released.offered_by_console import OF, REQUIRED


@cache
def released():
    """Return the entries by commit and part. In the files, addresses with the same parts share one list."""
    paths = sorted(Path(__file__).parent.glob("*-interfaces.json.xz"))
    return {path.name.partition("-")[0]: json.loads(lzma.decompress(path.read_bytes())) for path in paths}


def unpacked(entries):
    for entry in entries:
        if isinstance(entry, str):
            yield entry
        else:
            yield from (f"{whole}{OF}{part}" for whole in entry["each of"] for part in entry["has"])


def losses(part, then, now):
    """Return what is gone or required now. Nobody outside sees the names of the variable parts of an address."""
    variable = re.compile(r"<[^>]*>" if part == "routes" else r"(?<=/)\{\w+\}")
    had, has = ({variable.sub("*", entry) for entry in entries} for entries in (then, now))
    gone = [entry for entry in had - has if not entry.endswith(REQUIRED)]
    return sorted(gone + [entry for entry in has - had if entry.endswith(REQUIRED) and entry.rpartition(".")[0] in had])


def check(part, now):
    offered, lists = set(now), {commit: parts[part] for commit, parts in released().items() if part in parts}
    assert lists
    assert [(commit, lost) for commit, then in lists.items() for lost in losses(part, unpacked(then), offered)] == []


@pytest.mark.slow_variants
@pytest.mark.parametrize("part", offered_by_console.LISTS)
def test_the_console_offers_what_it_offered(part):
    check(part, offered_by_console.LISTS[part]())


@pytest.mark.thorough
@pytest.mark.clients
@pytest.mark.parametrize(
    "part",
    [
        "ccon",
        pytest.param("powershell", marks=programs.needs_powershell),
        pytest.param("powershell 1.2.0", marks=programs.needs_powershell),
        "ansible",
    ],
)
def test_the_clients_offer_what_they_offered(part, served, add_cluster, tmp_path):  # noqa: F811
    cluster = add_cluster(sample="sized", profile="2022", nodes=2, machines=2, began=datetime.now(UTC).isoformat())
    while not programs.call(served, f"clusters/{cluster}/nodes")["items"]:
        assert programs.call(served, f"clusters/{cluster}")["failure"] is None
    programs.act(served, cluster, "set-clock", speed="100")  # so that there is an operation
    check(part, offered_by_clients.LISTS[part](served, cluster, tmp_path))


def test_every_recorded_part_is_checked():
    parts = {part for lists in released().values() for part in lists}
    assert parts == {*offered_by_console.LISTS, *offered_by_clients.LISTS}


def test_a_lost_field_and_a_newly_required_one_are_found():
    then = ["POST /a/{x} | body", "POST /a/{x} | body.old", "POST /a/{x} | body.kept"]
    now = ["POST /a/{y} | body", "POST /a/{y} | body.kept", "POST /a/{y} | body.kept is required"]
    assert losses("api", then, now) == ["POST /a/* | body.kept is required", "POST /a/* | body.old"]
