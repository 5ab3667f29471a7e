"""Failed operations can be requested again with one click."""

from html import unescape

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.commands import Command, SetRole
from clusters.domain.operations import Status
from clusters.models import Claim, Cluster, Operation
from clusters.operations import services
from vms.domain.commands import CreateMachine, TurnOffMachine


def failed(cluster: Cluster, command: Command, status: Status = Status.FAILED) -> Operation:
    user = User.objects.get_or_create(username="root", is_superuser=True)[0]
    operation = services.request(cluster, command, user, "Because")
    Operation.objects.filter(pk=operation.pk).update(status=status, message={"$": "clusters.Message", "code": "x"})
    Claim.objects.all().delete()
    return operation


def test_a_failed_operation_is_repeated_once(alice: Client, bob: Client, cluster: Cluster) -> None:
    first = failed(cluster, SetRole("dc-02", (("priority", "1000"),)))
    address = f"/clusters/ams/again/{first.key}"
    assert address in alice.get("/clusters/ams/roles/").content.decode()
    assert bob.post(address).status_code == 403
    assert [alice.post(address).status_code for _ in range(2)] == [204, 204]
    second = Operation.objects.exclude(pk=first.pk).get()
    assert (second.command, second.reason, second.requested_by_name) == (first.command, "Because", "alice")
    assert address not in alice.get("/clusters/ams/roles/").content.decode()


@pytest.mark.parametrize(
    ("command", "status"),
    [(SetRole("dc-02", (("priority", "1000"),)), Status.SUCCEEDED), (TurnOffMachine("dc-02"), Status.FAILED)],
)
def test_operations_that_succeeded_or_may_do_harm_are_not_repeated(
    alice: Client, cluster: Cluster, command: Command, status: Status
) -> None:
    operation = failed(cluster, command, status)
    answer = alice.post(f"/clusters/ams/again/{operation.key}")
    assert answer.status_code == 409
    assert "This operation cannot be repeated." in answer.content.decode()


def test_an_incomplete_machine_can_be_removed(alice: Client, cluster: Cluster) -> None:
    operation = failed(cluster, CreateMachine("WEB <13>", size_mb=1024))
    page = unescape(alice.get(f"/clusters/ams/operations/?sel={operation.key}").content.decode())
    address = page.partition('hx-get="/clusters/ams/do/discard-machine')[2].partition('"')[0]
    dialog = unescape(alice.get(f"/clusters/ams/do/discard-machine{address}").content.decode())
    assert 'name="machine" value="WEB <13>"' in dialog


def test_the_list_of_operations_offers_to_try_again(alice: Client, cluster: Cluster) -> None:
    operation = failed(cluster, SetRole("dc-02", (("priority", "1000"),)))
    page = alice.get(f"/clusters/ams/operations/?sel={operation.key}").content.decode().partition('id="actions"')[2]
    assert f'hx-post="/clusters/ams/again/{operation.key}"' in page.partition("</aside>")[0]
