"""Dialog and API request an operation for each clone."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.actions import registry
from clusters.domain.keys import Key
from clusters.domain.requests.approvals import ApprovalLevel
from clusters.incidents.reported import _failed_operations
from clusters.ledger import snapshots
from clusters.models import Approval, ApprovalRule, Operation
from clusters.presenters.as_command.calls import action_call
from clusters.presenters.current_state import state_of
from clusters.presenters.operations.pane import tray
from tests.clusters.api.acting.conftest import data_stays_current  # noqa: F401 (fixture)
from tests.support import sample_cluster
from vms.domain.commands import CloneMachine
from vms.domain.hardware import VirtualDisk
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.slow

ACTIONS = "clusters/ams/actions"
CLONE = f"{ACTIONS}/clone-machine"
BODY = {"objects": ["DEV-03"], "clone_name": "LAB-09", "copies": 2}
BOTH = [CloneMachine("dev-03", "LAB-09"), CloneMachine("dev-03", "LAB-10")]


@pytest.fixture(autouse=True)
def original(cluster):
    machine = state_of(cluster).find(VirtualMachine, "dev-03")
    disks = (VirtualDisk("d1", "System", "csv-02", 8192, 1024),)
    sample_cluster.store(cluster, instead=(replace(machine, power=Power.OFF, disks=disks),))


def requested():
    return [codec.decode(row.command) for row in Operation.objects.exclude(status="refused").order_by("pk")]


def test_a_repeated_request_has_the_same_operations(api, reader):
    assert reader.post(CLONE, BODY).status_code == 403
    assert api.post(CLONE, BODY, check="yes").json()["changed"]
    answers = [api.post(CLONE, BODY, {"Idempotency-Key": "k"}).json() for _ in range(2)]
    assert [(len(answer["operations"]), answer["refused"]) for answer in answers] == [(2, [])] * 2
    assert requested() == BOTH


def test_original_and_name_are_reserved_but_further_clones_are_possible(api):
    api.post(CLONE, BODY)
    conflicts = (
        api.post(CLONE, BODY),
        api.post(f"{ACTIONS}/delete-machine", {"objects": ["DEV-03"], "confirm": "DEV-03"}),
        api.post(f"{ACTIONS}/create-machine", {"machine": "LAB-10", "size_mb": 1024}),
    )
    assert {response.json()["code"] for response in conflicts} == {"operation-in-progress"}
    further = BODY | {"clone_name": "Other", "copies": 1, "owner": "AMS-hv02", "volume": "csv-02"}
    assert api.post(CLONE, further, check="yes").json()["refused"] == []
    api.post(CLONE, further)
    assert requested() == [*BOTH, CloneMachine("dev-03", "Other", "csv-02", "ams-hv02")]


def test_a_later_copy_does_not_hide_the_failure_of_an_earlier_one(api, cluster):
    api.post(CLONE, BODY)
    now = timezone.now()
    for name, status in (("LAB-09", "failed"), ("LAB-10", "succeeded")):
        Operation.objects.filter(command__machine=name).update(status=status, ended_at=now)
    assert len(list(_failed_operations(cluster.pk, snapshots.current(cluster.pk), now))) == 1
    assert {op.path: bool(op.again) for op in tray(cluster).ops} == {"→ LAB-09": True, "→ LAB-10": False}


def test_nothing_is_requested_if_a_later_name_is_in_use(api):
    assert "the copy DC-01 is not possible" in api.post(CLONE, BODY | {"clone_name": "DC-00"}).json()["detail"]
    assert requested() == []


def test_connected_clones_wait_for_one_approval(api, cluster):
    ApprovalRule.objects.create(cluster=cluster, level=ApprovalLevel.INTERRUPTS)
    assert not api.post(CLONE, BODY, check="yes").json()["needs_approval"]
    api.post(CLONE, BODY | {"connect": True})
    assert (len(Approval.objects.get().content["commands"]), requested()) == (2, [])


def test_the_dialog_warns_of_connected_adapters_and_counts_a_double_click_once(api, client):
    client.force_login(User.objects.get(username="alice"))
    address = "/clusters/ams/do/clone-machine?kind=role&key=dev-03"
    posted = {"key": "dev-03", "token": "a" * 32, "clone_name": " LAB-09 ", "copies": "2"}
    assert "Clients may reach the wrong" in client.post(address, posted | {"connect": "on"}).content.decode()
    assert [client.post(address, posted).status_code for _ in range(2)] == [204, 204]
    assert requested() == BOTH


def test_the_clone_of_a_cloud_image_gets_a_new_identity_by_default(api, client, cluster):
    client.force_login(User.objects.get(username="alice"))
    address = "/clusters/ams/do/clone-machine?kind=role&key=dev-03"
    option = 'name="new_identity" value="on"'
    assert option not in client.get(address).content.decode()

    machine = state_of(cluster).find(VirtualMachine, "dev-03")
    sample_cluster.store(cluster, instead=(replace(machine, files=("/srv/dev/cloud-init.iso",)),))
    assert f"{option} checked" in client.get(address).content.decode()
    posted = {"key": "dev-03", "token": "a" * 32, "clone_name": "Own"}
    assert f"{option}>" in client.post(address, posted | {"connect": "on"}).content.decode()
    client.post(address, posted | {"new_identity": "on"})
    api.post(CLONE, BODY | {"new_identity": False})
    api.post(CLONE, {"objects": ["dev-03"], "clone_name": "Script"})
    own, script = (CloneMachine("dev-03", name, new_identity=True) for name in ("Own", "Script"))
    assert requested() == [own, *BOTH, script]


def test_the_shown_command_of_an_exact_copy_declines_the_new_identity(cluster):
    clone = registry.ACTIONS["clone-machine"]
    call = action_call(state_of(cluster), clone, [Key("role", "dev-03")], {"clone_name": "Copy"}, "")
    assert call.fields["new_identity"] is False
