"""Tags on clusters that cannot store them, through the console with its database and controller."""

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.rehearsals.services.copies import add_copy, setup_of
from clustermgr.server.backend_table import create_simulator
from clustermgr.server.backend_table.real import with_access
from clusters.domain.items import Role, key_of
from clusters.domain.operations import OPEN
from clusters.ledger import lease, processes, snapshots
from clusters.models import Copy, Operation, Transition
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.clusters.pages.limits.oracle import Given
from tests.clusters.pages.limits.people import user_with
from tests.connections.windows.acting_console import acting_console
from tests.support.api_client import ApiClient
from tests.support.form_fields import Fields
from tests.winlab.lab import Lab
from tests.winlab.tables.database import Database
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine
from vms.models import KeptTags

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def console():
    with acting_console(Lab.sized(nodes=2, machines=2)) as console:
        yield console


def role(console):
    return next(role for role in console.state.all(Role) if role.name == "VM-0001")


def request(console, **values):
    return services.request(console.cluster, SetMachine(role(console).id, tuple(values.items())), console.user)


def result(console):
    console.until(lambda: not Operation.objects.filter(status__in=list(OPEN)).exists())
    return Operation.objects.latest("pk").status, role(console).tags


def test_a_read_only_cluster_gets_tags_and_nothing_else(console):
    console.acts = False
    console.restart()
    console.open_role(key_of(role(console)))
    page = f"{reverse('properties', args=['hv'])}?kind=role&key={role(console).id}"
    shown = Fields(console.client.get(page).text).values
    assert shown.keys() & {"tags", "notes", "memory"} == {"tags"}
    console.client.post(page, shown | {"tags": " web, Shop ,WEB"})
    console.step()
    console.restart()
    assert result(console) == ("succeeded", ("Shop", "web"))
    assert Transition.objects.get(what="tags").operation == Operation.objects.get()
    with pytest.raises(services.Refused, match="cluster-read-only"):
        request(console, tags="a", notes="b")
    console.restart()
    services.request_undo(Operation.objects.get(), console.user, "", timezone.now())
    assert result(console) == ("succeeded", ())
    assert not console.lab.commands.calls


def test_tags_share_the_result_of_other_settings(console):
    request(console, tags="web", notes="Shop")
    console.step()
    console.restart()
    assert result(console) == ("succeeded", ("web",))
    console.lab.set(failing=("Set-VM",))
    request(console, tags="other", notes="Other")
    assert result(console) == ("failed", ("web",))


def test_rights_lists_copies_and_the_inventory_use_the_tags_of_this_cluster(console):
    replicas = services.add_cluster("dr", "Replicas", "windows")
    for machine in console.state.all(VirtualMachine):
        KeptTags.objects.create(cluster=replicas, uuid=machine.uuid, tags=["shop"])
    api, limited = ApiClient(console.user), ApiClient(user_with(Given("tag", "shop", "use", cluster="hv")))
    api.post("clusters/hv/actions/configure-machine", {"objects": ["VM-0001"], "tags": ["shop"]})
    assert result(console) == ("succeeded", ("shop",))
    assert KeptTags.objects.filter(cluster=replicas).count() == 2
    assert [found["name"] for found in api.get("clusters/hv/roles", q="shop").json()["items"]] == ["VM-0001"]
    assert api.get("inventory").json()["tag_shop"]["hosts"] == ["VM-0001"]
    assert ["tags=shop" in setup_of(console.cluster, None, hides)[0] for hides in (False, True)] == [True, False]
    answers = (limited.post("clusters/hv/actions/shut-down", {"objects": [name]}) for name in ("VM-0002", "VM-0001"))
    assert [answer.status_code for answer in answers] == [403, 202]


@pytest.mark.thorough
def test_tags_stay_behind_while_the_connection_leads_to_another_cluster(console, monkeypatch):
    request(console, tags="shop")
    assert result(console) == ("succeeded", ("shop",))
    KeptTags.objects.update(reported_id="")
    console.restart()
    with monkeypatch.context() as patch:
        patch.setattr(console.lab.view, "cluster_id", "11111111-2222-3333-4444-555555555555")
        patch.setattr(console.lab, "database", Database(console.lab.view))
        console.lab.publish()
        console.restart()
        assert role(console).tags == ()
        request(console, tags="replica")
        assert result(console) == ("succeeded", ("replica",))
    console.restart()
    assert role(console).tags == ("shop",)


def test_a_cluster_with_tags_of_its_own_takes_over_when_actions_are_allowed():
    setup = "cluster observed name=A\nnode N1\nvm web on=N1 uuid=A1 tags=own\n----\nok"
    cluster = add_copy(Copy(setup=setup, taken_at=timezone.now()), None, "A", "UTC")
    user = User.objects.create_superuser("root")
    term = lease.acquire(cluster.pk, processes.own_name(), timezone.now())
    seen = []
    for acts, tags in ((False, "kept"), (True, "new")):
        backend = with_access(create_simulator(cluster, clock=lambda: 0.0), cluster, has_tags=True, acts=acts)
        step = async_to_sync(Controller(cluster.pk, backend, term).step)
        step()
        seen += snapshots.current(cluster.pk).state.find(Role, "web").tags
        services.request(cluster, SetMachine("web", (("tags", tags),)), user)
        step()
        step()
        seen += snapshots.current(cluster.pk).state.find(Role, "web").tags
    assert (seen, KeptTags.objects.count()) == (["own", "kept", "kept", "new"], 0)
