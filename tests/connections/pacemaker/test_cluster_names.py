"""The name of a cluster on its connection page, in the wizard, and on the page that destroys it."""

import asyncio

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clusters.domain import codec
from clusters.domain.commands import RenameCluster
from clusters.domain.items import Node
from clusters.models import Cluster, Operation
from clusters.operations import connections
from tests.connections.wizard_client import WizardClient
from tests.support import sample_cluster

SIZED = {"sample": "sized", "began": "2026-01-01T00:00:00+00:00", "profile": "2025", "nodes": 2, "machines": 1}
EVIL = "<img src=x onerror=alert(1)>"


def test_a_real_cluster_changes_its_name_only_in_the_console(superuser: Client, lab: Cluster) -> None:
    assert superuser.post("/clusters/lab/connection/name/", {"name": f" {EVIL} "}).status_code == 302
    assert Cluster.objects.get().name == EVIL
    assert EVIL not in superuser.get("/clusters/lab/connection/").content.decode()
    assert not Operation.objects.exists()


def test_a_simulated_cluster_gets_the_name_itself(superuser: Client, db: None) -> None:
    sample_cluster.store(registration.add(Registration("sim", "Sim", "simulator", SIZED)))
    superuser.post("/clusters/sim/connection/name/", {"name": "Training"})
    assert Cluster.objects.get().name == "Training"
    assert codec.decode(Operation.objects.get().command) == RenameCluster("Training")


def test_an_unusable_name_is_refused_and_kept_in_the_field(superuser: Client, lab: Cluster) -> None:
    for name, text in (("", "Enter a name of 1 to 255 characters."), ("HV\u202e", "invisible characters")):
        response = superuser.post("/clusters/lab/connection/name/", {"name": name})
        assert (response.status_code, text in response.content.decode()) == (422, True)
    assert Cluster.objects.get().name == "Lab"


def test_two_clusters_cannot_have_the_same_name(superuser: Client, lab: Cluster) -> None:
    twin = registration.add(Registration("twin", "Training", "simulator", SIZED))
    response = superuser.post("/clusters/twin/connection/name/", {"name": "LAB"})
    assert (response.status_code, "Another cluster is already called LAB." in response.content.decode()) == (422, True)
    wizard = WizardClient(superuser)
    wizard.answer("", backend="simulator")
    assert "Another cluster is already called training." in wizard.answer("name", name="training").content.decode()
    # Its own name is not in use by another cluster, also in other letters.
    sample_cluster.store(twin)
    assert superuser.post("/clusters/twin/connection/name/", {"name": "TRAINING"}).status_code == 302
    assert Cluster.objects.get(slug="twin").name == "TRAINING"


def test_only_superusers_rename_on_this_page(lab: Cluster) -> None:
    client = Client()
    client.force_login(User.objects.create_user("alice", is_staff=True))
    assert client.post("/clusters/lab/connection/name/", {"name": "Mine"}).status_code == 403


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_new_cluster_has_the_entered_names_and_address(superuser: Client, db: None) -> None:
    wizard = WizardClient(superuser)
    wizard.answer("", backend="simulator")
    wizard.answer("name", name="Training 1")
    size = {"profile": "2025", "nodes": "2", "machines": "1"}
    response = wizard.answer("size", **size, node_names="hv1", address="10.1.0.2").content.decode()
    assert "Enter a name for each of the 2 nodes" in response
    assert "The nodes use this range." in response
    wizard.answer("size", **size, node_names="hv1, hv2", address=" 10.1.0.250 ")
    backend = connections.connect(Cluster.objects.get())
    state = asyncio.run(_first_state(backend))
    assert (state.cluster.name, state.cluster.address) == ("Training 1", "10.1.0.250")
    assert sorted(node.name for node in state.all(Node)) == ["hv1", "hv2"]


async def _first_state(backend):
    return (await backend.observe("")).state


def test_the_page_says_what_is_left_of_a_destroyed_cluster(superuser: Client, db: None) -> None:
    registration.add(Registration("sim", "Sim", "simulator", SIZED))
    page = superuser.get("/clusters/sim/connection/remove/").content.decode()
    assert "Destroy Sim" in page
    assert "nothing is left of it" in page
    opened = superuser.get("/clusters/sim/connection/remove/", headers={"HX-Request": "true"})
    assert opened.headers["HX-Redirect"] == "/clusters/sim/connection/remove/"
