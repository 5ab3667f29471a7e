"""The incident about roles that share a node, on the pages and on walls."""

import re
from html import unescape

import pytest

from clustermgr.walls.models import Wall
from clusters.domain.commands import InjectFault, PauseNode, ResumeNode
from clusters.domain.faults import Fault, FaultType
from clusters.models import Incident
from clusters.operations import services
from tests.history.observed_cluster import ObservedCluster
from tests.winlab.script import Script
from vms.domain.commands import LiveMigrate

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

CLUSTER = """cluster nodes=3 witness=share AutoBalancerMode=0
csv vol1
vm domain1 on=N1 apart=controllers
vm domain2 on=N2 apart=controllers
vm web on=N2
----
ok"""


@pytest.fixture
def lab(monkeypatch):
    made = ObservedCluster(Script.of_scenario(CLUSTER).cluster, monkeypatch)
    carry_out(made, LiveMigrate("domain1", "N2"))
    return made


def carry_out(lab, command):
    services.request(lab.cluster, command, lab.user)
    lab.advance(1)
    lab.advance(120)


def incident():
    return Incident.objects.get(rule="roles-together")


@pytest.mark.thorough
def test_the_incident_stays_open_until_the_roles_part(lab):
    assert "Move domain1 to N1." in lab.page(f"incidents/{incident().pk}/")
    for command in (PauseNode("N1"), InjectFault(Fault(FaultType.POWER, "N3"))):
        carry_out(lab, command)
        assert incident().ended_at is None
    page = lab.page(f"incidents/{incident().pk}/")
    assert "domain1, domain2 share N2<" in page
    assert "Move domain1" not in page
    carry_out(lab, ResumeNode("N1"))
    carry_out(lab, LiveMigrate("domain1", "N1"))
    assert (incident().ended_at is not None, incident().times) == (True, 1)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("masked", [False, True])
def test_a_wall_marks_their_tiles(lab, masked, monkeypatch):
    # The fourteenth cluster of a run would have the masked name N2.
    monkeypatch.setattr("clusters.presenters.board.names.letters", lambda number: "A")
    Wall.objects.create(name="Room", slug="room", masked=masked)
    carry_out(lab, PauseNode("N3"))
    page = unescape(lab.client.get("/wall/room/").text)
    assert re.findall(r'"looks": "(\w+)"', page) == ["wwr"]
    assert bool(re.search(r"\b(domain1|N2|controllers)\b", page)) is not masked
