"""At every step of a storm, wall, start page, overview, strip and bell agree, and count each role that does not run."""

import re
from contextlib import suppress
from random import Random

import pytest

from clustermgr.walls.models import Wall
from clusters.domain.commands import ClearFault, InjectFault, PauseNode, ResumeNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Role
from clusters.domain.states import RoleType
from clusters.operations import services
from tests.bulk.office import Office
from tests.clusters.live.simulated_browser import read
from vms.domain.commands import LiveMigrate

STEPS = 25
SERVING = {"running", "live-migrating", "quick-migrating", "queued"}
UNKNOWN = {"unmonitored", "unknown"}
BADGES = {"down": "Critical", "critical": "Critical", "unknown": "Unknown", "warning": "Warning", "calm": "Normal"}


def causes(element):
    return [int(one.attrs["data-cause"]) for one in element.walk() if one.attrs.get("data-cause")]


def counted(text):
    """Return the numbers of roles that a text calls down and unknown."""
    found = (re.search(rf"(\d+) (?:roles? )?{word}", text) for word in ("down", "unknown"))
    return tuple(int(match[1]) if match else 0 for match in found)


def check_pages(office, facts):
    """Return the headline. Nobody stops a machine here, so each one should run."""
    wall, start, overview = (read(office.client.get(url).text) for url in ("/wall/room/", "/", "/clusters/a/"))
    answer, row, headline = wall.find("wall-answer"), start.find("line-a"), overview.find("headline").text()
    on_wall = list(dict.fromkeys(causes(answer) + causes(wall.find("wall-lines"))))
    on_overview, in_bell = causes(overview.find("answer")), causes(start.find("notices-a"))
    for listed in (on_wall, causes(row), in_bell[:5]):
        assert listed == on_overview[: len(listed)]
    assert len(on_wall) >= min(len(in_bell), 3)
    assert len(causes(row)) == len(in_bell) or " more" in row.text()

    statuses = [role.status for role in facts.all(Role) if role.type is RoleType.VIRTUAL_MACHINE]
    down, unknown = counted(headline)
    assert down + unknown == sum(status not in SERVING for status in statuses)
    assert unknown <= sum(status in UNKNOWN for status in statuses)
    assert (int(answer.attrs["data-down"]), int(answer.attrs["data-unknown"])) == (down, unknown)
    if down or unknown:
        assert answer.text().startswith(headline)
        assert headline in row.text()
        assert f"{statuses.count('running')} running" in " ".join(row.text().split())
    if down and (again := re.search(r"Running again ?(\d+) of (\d+)", answer.text())):
        assert int(again[1]) + down <= int(again[2]) <= len(statuses)
    if unknown:
        assert headline in overview.find("strip").text()
    if not facts.cluster.has_quorum:
        assert "has lost its quorum" in answer.text()
    for look in BADGES.keys() & answer.attrs["class"].split():
        assert all(BADGES[look] in part.text() for part in (row, start.find("strip"), overview.find("strip")))
    return headline


def test_a_cluster_does_not_look_better_when_it_loses_its_quorum(db, monkeypatch):
    office = Office(monkeypatch)
    site = office.add("A", nodes=5, machines=10)
    Wall.objects.create(name="Room", slug="room")

    def suffer(seconds, *faults):
        for fault in faults:
            services.request(site.cluster, InjectFault(fault), office.user)
        for pause in (1, 30, seconds):
            office.observe(pause)
        return check_pages(office, site.engine.facts)

    first, *others = (Fault(FaultType.POWER, node.id) for node in site.engine.facts.nodes())
    assert suffer(400, first) == "1 node down"
    assert "roles run again" in office.client.get("/wall/room/").text
    assert suffer(5, Fault(FaultType.VOLUME, "CSV01")) == "3 roles down"
    assert suffer(5, *others) == "3 down, 7 unknown"
    assert not any("run again" in office.client.get(url).text for url in ("/wall/room/", "/clusters/a/"))
    assert suffer(300) == "10 roles down"


@pytest.mark.thorough
@pytest.mark.parametrize(
    "seed",
    [pytest.param(seed, marks=pytest.mark.slow if seed == 6 else pytest.mark.thorough) for seed in range(16)],
)
def test_all_pages_give_the_same_answer(db, monkeypatch, seed):
    chance, office = Random(seed), Office(monkeypatch)
    site = office.add("A", nodes=chance.choice((3, 4, 5)), machines=10, profile=chance.choice(("2012R2", "2025")))
    Wall.objects.create(name="Room", slug="room")
    for step in range(STEPS):
        node, machine = chance.choice(site.engine.facts.nodes()).id, f"VM-{chance.randint(1, 10):04}"
        faults = (
            Fault(FaultType.POWER, node),
            Fault(FaultType.VOLUME, f"CSV0{chance.randint(1, 2)}"),
            Fault(FaultType.STORAGE_PATH, node),
            Fault(FaultType.GUEST_CRASH, machine),
            Fault(FaultType.WITNESS),
        )
        others = ClearFault(), ClearFault(), LiveMigrate(machine), PauseNode(node, drain=False), ResumeNode(node)
        with suppress(services.Refused):
            services.request(site.cluster, chance.choice((*map(InjectFault, faults), *others)), office.user)
        office.observe(1)
        office.observe(chance.choice((1, 5, 12, 25, 90)))
        print("step", step)
        check_pages(office, site.engine.facts)
