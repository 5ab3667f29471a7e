"""What a wall says is wrong, and what it keeps to itself."""

import json
import re

import pytest

from clustermgr.walls.models import Wall
from clustermgr.walls.presenters.outages import last_outage, present_outage
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.commands import ClearFault, InjectFault, ShutDownNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Role
from clusters.domain.states import NodeState
from clusters.incidents.acknowledging import acknowledge
from clusters.models import Cluster, Incident, Operation
from clusters.operations import services
from clusters.presenters.lists.summary import summarize
from tests.bulk.office import Office
from tests.clusters.live.simulated_browser import read
from tests.support.api_client import ApiClient

pytestmark = pytest.mark.slow


@pytest.fixture
def office(db, monkeypatch):
    made = Office(monkeypatch)
    made.add("A", nodes=4, machines=8)
    Wall.objects.create(name="Room", slug="room")
    return made


def part(office, identity, address="/wall/room/"):
    return read(office.client.get(address).text).find(identity).text()


def request(office, command, cluster="A"):
    services.request(office.clusters[cluster].cluster, command, office.user)
    office.observe(1)


def wait_until(office, is_reached):
    for _ in range(300):
        if is_reached(office.clusters["A"].engine.facts):
            return
        office.observe(1)
    raise AssertionError("not reached")


def is_down(facts):
    return facts.node("A-HV02").state is NodeState.DOWN


def all_run(facts):
    return all(role.status == "running" for role in facts.all(Role) if role.id.startswith("VM"))


@pytest.mark.thorough
def test_every_page_counts_a_restarting_role_as_down(office):
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    wait_until(office, is_down)
    moment = f"{office.now:%Y-%m-%dT%H:%M:%SZ}"
    assert part(office, "wall-answer").startswith("2 roles down A-HV02 is down.")
    sentence = "A-HV02 is down. 2 roles are down and restarting"
    for address in ("/", "/clusters/a/", "/clusters/a/roles/", "/handover/"):
        assert sentence in office.client.get(address).text, address
    wait_until(office, all_run)
    assert part(office, "wall-answer").startswith("1 node down A-HV02 is down. Its 2 roles run again.")
    assert sentence in part(office, "strip", f"/clusters/a/roles/?at={moment}")


def test_a_node_that_the_console_restarts_is_planned_work_while_its_operation_lasts(office):
    request(office, ShutDownNode("A-HV02", restart=True))
    wait_until(office, is_down)
    assert part(office, "wall-answer").startswith("No role is down A-HV02 is restarting.")
    assert "is down" not in part(office, "start-clusters", "/")
    assert ApiClient(office.user).get("clusters/a").json()["state"] == "ok"
    Operation.objects.update(status="lost")
    services.reset_events(office.clusters["A"].cluster, office.user, office.now)  # any change
    assert part(office, "wall-answer").startswith("1 node down")


def test_accounts_are_named_only_by_choice_and_never_with_masked_names(office):
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    wait_until(office, is_down)
    acknowledge(Incident.objects.get(), office.user, "", office.now)
    for chosen, masked, shown in ((False, False, "Somebody"), (True, True, "Somebody"), (True, False, "root")):
        Wall.objects.update(shows_accounts=chosen, masked=masked)
        assert f"Who is on it {shown}" in part(office, "wall-answer")
        assert ("root" in office.client.get("/wall/room/").text) == (shown == "root")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("shown", "kinds"),
    [("", ""), ("shows_moves", "VM-"), ("shows_capacity", "CSV"), ("shows_problems", "CSV VM-")],
)
def test_a_kind_of_name_appears_only_with_a_part_that_is_about_it(office, shown, kinds):
    Wall.objects.update(**{name: name == shown for name in ("shows_problems", "shows_moves", "shows_capacity")})
    request(office, InjectFault(Fault(FaultType.VOLUME, "CSV01")))
    office.observe()
    page = office.client.get("/wall/room/").text
    assert "roles down" in part(office, "wall-answer")
    assert sorted(set(re.findall("VM-|CSV", page))) == kinds.split()
    assert office.client.get("/wall/room/readings/").status_code == (200 if shown == "shows_capacity" else 404)


@pytest.mark.thorough
def test_the_last_line_counts_the_rest_by_level(office):
    for name in "BCDEFGH":
        office.add(name)
        request(office, InjectFault(Fault(FaultType.POWER, f"{name}-HV02")), name)
    request(office, InjectFault(Fault(FaultType.WITNESS)))
    for _ in range(4):
        office.observe(100)
    assert part(office, "wall-answer").startswith("7 nodes down")
    assert part(office, "wall-lines").endswith("and 3 more 2 critical, 1 warning")


def test_a_headline_with_unknown_roles_counts_those_of_all_clusters(office):
    office.add("B", nodes=4, machines=8)
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    for _ in range(4):
        office.observe(100)
    request(office, InjectFault(Fault(FaultType.ISOLATE, "B-HV01")), "B")
    office.observe(30)
    assert part(office, "wall-answer").startswith("1 node down")
    request(office, InjectFault(Fault(FaultType.ISOLATE, "A-HV01")))
    office.observe(30)
    unknown = [summarize(each.cluster).unknown_roles for each in office.clusters.values()]
    assert all(unknown)
    assert part(office, "wall-answer").startswith(f"{sum(unknown)} roles unknown")


def test_nothing_is_said_to_run_while_a_cluster_does_not_respond(office):
    assert part(office, "wall-answer").startswith("Nothing is down 8 roles run on 4 nodes.")
    office.clusters["A"].is_unreachable = True
    office.observe()
    assert (Incident.objects.count(), part(office, "wall-answer")[:35]) == (0, "8 roles unknown A does not respond.")


def test_a_cluster_that_was_never_read_is_unknown(office):
    services.add_cluster("new", "NEW", "simulator")
    assert part(office, "wall-answer").startswith("UNKNOWN NEW has not been read yet.")


@pytest.mark.thorough
def test_the_chart_counts_the_roles_of_all_failures_at_one_time(office):
    office.add("B", nodes=4, machines=8)
    for cluster in "BA":
        request(office, InjectFault(Fault(FaultType.POWER, f"{cluster}-HV02")), cluster)
    wait_until(office, is_down)
    assert re.match(r"4 roles down ([AB])-HV02 is down\.", part(office, "wall-answer"))
    assert last_outage(list(Cluster.objects.all())).steps[-1][1] == 4
    wait_until(office, all_run)
    office.observe(60)
    counts = [count for _at, count in last_outage(list(Cluster.objects.all())).steps]
    assert (max(counts), counts[-1]) == (4, 0)


def test_a_node_and_a_volume_each_keep_their_roles_and_their_time(office):
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    node_at = office.now.timestamp()
    office.observe(10)
    request(office, InjectFault(Fault(FaultType.VOLUME, "CSV03")))
    wait_until(office, is_down)
    assert part(office, "wall-answer").startswith("4 roles down A-HV02 is down. That explains 2 of them.")
    sentences = [summarize(cluster).down for cluster in Cluster.objects.all()]
    assert any(one.endswith("A-HV02 is down. That explains 2 of them.") for one in sentences), sentences
    chart = json.loads(present_outage(list(Cluster.objects.all()), WallSettings("Room", "UTC", 1.0)))
    causes = {title: at - node_at for at, title in chart["causes"]}
    assert causes == {"A-HV02 is down": 0, "The volume CSV03 has failed": 11}


def test_the_badge_of_a_cluster_counts_several_failed_volumes(office):
    for volume, badge in (("CSV03", "CSV03: Failed"), ("CSV02", "2 volumes failed")):
        request(office, InjectFault(Fault(FaultType.VOLUME, volume)))
        office.observe(5)
        piece = read(office.client.get("/wall/room/").text).find(f"wall-cluster-{Cluster.objects.get().pk}")
        assert json.loads(piece.attrs["data-drawn"])["aside"] == {"text": badge, "isAlarm": True}


@pytest.mark.thorough
def test_a_second_failure_of_an_empty_node_leaves_the_last_outage(office):
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    wait_until(office, is_down)
    wait_until(office, all_run)
    steps = last_outage(list(Cluster.objects.all())).steps
    request(office, ClearFault())
    office.observe(120)
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    office.observe(60)
    assert (Incident.objects.get().roles, last_outage(list(Cluster.objects.all())).steps) == ([], steps)


@pytest.mark.thorough
def test_the_answer_names_the_cluster_unless_its_title_does(office):
    office.add("B", nodes=4, machines=8)
    Cluster.objects.filter(name="A").update(name="Amsterdam")
    request(office, InjectFault(Fault(FaultType.POWER, "A-HV02")))
    wait_until(office, is_down)
    assert "(Amsterdam)" in part(office, "wall-answer")
