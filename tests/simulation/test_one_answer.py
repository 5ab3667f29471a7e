"""At every step of a storm, wall, start page and bell name the same causes, and count the roles that are down."""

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
from clusters.presenters.pages.start import MAX_ISSUES_ON_LINE
from tests.bulk.office import Office
from tests.clusters.live.simulated_browser import read
from vms.domain.commands import LiveMigrate

STEPS = 25
NOT_DOWN = {
    "running",
    "unmonitored",
    "unknown",
    "live-migrating",
    "quick-migrating",
    "queued",
}


def causes(element):
    return [int(one.attrs["data-cause"]) for one in element.walk() if one.attrs.get("data-cause")]


def down_in_simulator(facts):
    """Nobody stops a machine here. So one is down unless it runs, moves, or may run on a node that is isolated."""
    return sum(role.status not in NOT_DOWN for role in facts.all(Role) if role.type is RoleType.VIRTUAL_MACHINE)


@pytest.mark.parametrize(
    "seed",
    [pytest.param(seed, marks=pytest.mark.slow if seed in (0, 6, 7) else pytest.mark.thorough) for seed in range(16)],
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

        wall, start = read(office.client.get("/wall/room/").text), read(office.client.get("/").text)
        answer = wall.find("wall-answer")
        on_wall = list(dict.fromkeys(causes(answer) + causes(wall.find("wall-lines"))))
        on_start, in_bell = causes(start.find("line-a")), causes(start.find("notices-a"))
        assert (on_wall, on_start) == (in_bell[: len(on_wall)], in_bell[: len(on_start)]), step
        assert len(on_start) == len(in_bell) or " more" in start.find("line-a").text(), step
        assert len(on_wall) >= min(len(on_start), MAX_ISSUES_ON_LINE), step
        down = down_in_simulator(site.engine.facts)
        assert int(answer.attrs["data-down"]) == down, step
        assert re.match(rf"{down} roles? down" if down else r"(?!\d+ roles? down)", answer.text()), step
