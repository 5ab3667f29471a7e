"""Programs use the pages whose forms have more options than their actions."""

from django.utils import timezone

from clusters.domain import codec
from clusters.domain.actions.definition import Tier
from clusters.domain.commands import CreateRole, SetNetwork
from clusters.domain.items import Network
from clusters.domain.states import RoleType
from clusters.models import Operation
from clusters.presenters.current_state import state_of
from tests.clusters.api.acting.conftest import data_stays_current  # noqa: F401 (fixture)
from tests.clusters.pages.overview import test_balancing
from vms.domain.items import VirtualMachine
from vms.presenters.balancing import present_balancing

QUORUM = "clusters/ams/quorum"


def requested():
    return codec.decode(Operation.objects.get().command)


def test_quorum_settings_that_were_read_change_nothing(api):
    read = api.get(QUORUM).json()
    assert read.pop("can_change")
    assert not api.send("PATCH", QUORUM, read).json()["changed"]
    assert api.send("PATCH", QUORUM, {"witness": "none", "share": "//a/b"}).json()["field"] == "share"


def test_witness_and_votes_change_together(api):
    answer = api.send("PATCH", QUORUM, {"share": "//files/witness2/", "voters": ["AMS-HV02", "AMS-HV01"]}).json()
    assert {"Witness", "Voting nodes"} <= {change["label"] for change in answer["changes"]}
    command = requested()
    assert (command.type, command.share, command.voters) == ("share", r"\\files\witness2", ("ams-hv01", "ams-hv02"))


def test_only_what_differs_in_a_network_is_requested(api, cluster):
    network = state_of(cluster).all(Network)[0]
    path = f"clusters/ams/networks/{network.name}/settings"
    assert not api.send("PATCH", path, {"name": network.name}).json()["changed"]
    api.send("PATCH", path, {"name": " Backbone ", "use": network.use})
    assert requested() == SetNetwork(network.id, (("name", "Backbone"),))


def test_a_role_gets_its_node_and_priority(api):
    body = {"name": "Spool", "type": "generic-service", "runs": "Spooler", "node": "AMS-HV02", "priority": 3000}
    assert api.post("clusters/ams/roles", body | {"name": "DC-02"}, check="yes").status_code == 409
    assert api.post("clusters/ams/roles", body).status_code == 202
    assert requested() == CreateRole("Spool", RoleType.GENERIC_SERVICE, "Spooler", node="ams-hv02", priority=3000)


def test_a_node_is_checked_and_added(api):
    assert api.post("clusters/ams/nodes", {"name": "AMS-HV01"}, check="yes").status_code == 409
    assert api.post("clusters/ams/nodes", {"name": "AMS-HV09", "site": "West"}).json()["changes"]
    assert (requested().server, requested().site) == ("AMS-HV09", "West")


def test_the_plan_of_an_evacuation_has_the_machines_of_the_volume(reader, cluster):
    machines = {vm.id for vm in state_of(cluster).all(VirtualMachine) if vm.disk == "csv-02"}
    moves = reader.get("clusters/ams/disks/csv-02/evacuation").json()["moves"]
    assert {move["machine"] for move in moves} == machines != set()
    assert "csv-02" not in {move["target"] for move in moves}


def test_recent_events_are_reset(api, cluster):
    assert api.post("clusters/ams/recent-events/reset").status_code == 204
    cluster.refresh_from_db()
    assert cluster.events_reset_at


def test_the_recommended_moves_are_those_of_the_panel(reader, cluster):
    test_balancing.store(cluster)
    panel = present_balancing(cluster, Tier.READER, timezone.now())
    answer = reader.get("clusters/ams/balancing").json()
    assert [move["reason"]["detail"] for move in answer["moves"]] == [move.reason for move in panel.moves] != []
    assert (answer["moves"][0]["source"], answer["detail"]) == (test_balancing.BUSY, None)
