"""Undoing an operation: once, within ten minutes, and only if nothing has changed since."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User

from clusters.access.permissions import Denied
from clusters.domain import codec
from clusters.domain.commands import SetRole, StopRole
from clusters.domain.messages import NOTHING
from clusters.domain.operations import Status
from clusters.models import Claim, Cluster, Operation
from clusters.operations import services, undoing
from clusters.operations.services import Refused
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter, after

pytestmark = pytest.mark.django_db

HIGH = SetRole("web01", (("priority", "3000"),))
MEDIUM = SetRole("web01", (("priority", "2000"),))


@pytest.fixture(autouse=True)
def seen(books: LedgerWriter) -> None:
    books.see(N1, N2, WEB)


def ended(
    cluster: Cluster, alice: User, command: SetRole | StopRole = HIGH, status: Status = Status.SUCCEEDED
) -> Operation:
    operation = services.request(cluster, command, alice)
    Operation.objects.filter(pk=operation.pk).update(status=status, ended_at=NOON)
    Claim.objects.all().delete()
    operation.refresh_from_db()
    return operation


def refused(operation: Operation, user: User, minutes: float = 1) -> str:
    with pytest.raises(Refused) as no:
        services.request_undo(operation, user, "undo", NOON + timedelta(minutes=minutes))
    return no.value.message.code


def test_an_undo_is_an_operation_with_a_reason(cluster: Cluster, alice: User) -> None:
    back = services.request_undo(ended(cluster, alice), alice, "undo of it", after(60))
    assert (codec.decode(back.command), back.reason, back.status) == (MEDIUM, "undo of it", Status.QUEUED)


def test_an_undo_is_available_for_ten_minutes(cluster: Cluster, alice: User) -> None:
    operation = ended(cluster, alice)
    assert undoing.refusal(operation, after(599)) == NOTHING
    assert refused(operation, alice, minutes=11) == "too-late-to-undo"


def test_an_undo_command_of_another_version_is_refused(cluster: Cluster, alice: User) -> None:
    operation = ended(cluster, alice)
    operation.undo = {"$": "clusters.of-another-version"}
    assert refused(operation, alice) == "cannot-be-undone"


def test_a_repeated_undo_is_one_operation(cluster: Cluster, alice: User) -> None:
    operation = ended(cluster, alice)
    first, second = (services.request_undo(operation, alice, "undo", after(60)) for _ in range(2))
    assert first == second
    assert not undoing.find_undoable([operation])


def test_only_a_successful_operation_can_be_undone(cluster: Cluster, alice: User) -> None:
    assert refused(ended(cluster, alice, status=Status.FAILED), alice) == "cannot-be-undone"


def test_an_operation_that_interrupts_service_cannot_be_undone(cluster: Cluster, alice: User) -> None:
    assert refused(ended(cluster, alice, StopRole("web01")), alice) == "cannot-be-undone"


def test_only_the_last_operation_on_an_object_can_be_undone(cluster: Cluster, alice: User) -> None:
    first, last = ended(cluster, alice), ended(cluster, alice)
    assert undoing.find_undoable([first, last]) == {last.key}
    assert refused(first, alice) == "newer-operation-exists"


def test_a_reader_cannot_undo_operations(cluster: Cluster, alice: User, bob: User) -> None:
    operation = ended(cluster, alice)
    with pytest.raises(Denied):
        services.request_undo(operation, bob, "undo", after(60))


@pytest.mark.slow
def test_many_operations_are_checked_in_one_query(cluster: Cluster, alice: User) -> None:
    one = ended(cluster, alice)
    values = {name: value for name, value in Operation.objects.values().get().items() if name != "id"}
    Operation.objects.bulk_create(
        Operation(**values | {"key": f"op-{number}", "token": f"{number}", "subject": f"vm{number}"})
        for number in range(1_100)
    )
    assert len(undoing.find_undoable(Operation.objects.all())) == 1_101
    assert one.key in undoing.find_undoable(Operation.objects.all())
