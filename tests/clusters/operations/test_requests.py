"""Requesting and cancelling operations: checks, conflicts and permissions."""

import pytest
from django.contrib.auth.models import User
from pytest_django import DjangoCaptureOnCommitCallbacks

from clusters.access import selectors
from clusters.access.permissions import Denied, audience
from clusters.contract.backend import Observation, Source
from clusters.domain.commands import MoveRole, PauseNode, SetClock, StopRole
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.operations import Operation, Status
from clusters.domain.state import State
from clusters.models import Claim, Cluster, Grant, Ledger
from clusters.models import Operation as StoredOperation
from clusters.operations import services
from clusters.operations.services import Busy, Refused
from tests.fixtures.ledger import N1, N2, NOON, WEB, LedgerWriter
from vms.domain.commands import ShutDownMachine, TurnOffMachine


@pytest.fixture(autouse=True)
def seen(books: LedgerWriter) -> None:
    books.see(N1, N2, WEB)


def test_an_operation_is_stored_with_user_and_reason(cluster: Cluster, alice: User) -> None:
    operation = services.request(cluster, MoveRole("web01", "n2"), alice, reason="patching N1")
    assert (operation.requested_by_name, operation.reason, operation.subject_name) == ("alice", "patching N1", "web01")
    assert (operation.status, operation.seq) == (Status.QUEUED, 2)


def test_the_key_of_an_operation_identifies_the_console(cluster: Cluster, alice: User) -> None:
    operation = services.request(cluster, MoveRole("web01", "n2"), alice)
    assert operation.key.startswith(cluster.key_prefix)
    assert Cluster().key_prefix != cluster.key_prefix


def test_a_repeated_request_is_one_operation(cluster: Cluster, alice: User) -> None:
    first = services.request(cluster, StopRole("web01"), alice, token="click")
    assert services.request(cluster, StopRole("web01"), alice, token="click") == first
    assert StoredOperation.objects.count() == 1


def test_the_same_token_can_be_used_for_two_clusters(cluster: Cluster, alice: User) -> None:
    first = services.request(cluster, StopRole("web01"), alice, token="click")
    other = services.add_cluster("other", "Other", "pretend")
    Grant.objects.create(user=alice, cluster=other, tier=Grant.Tier.OPERATOR)
    LedgerWriter(other).see(N1, N2, WEB)
    assert services.request(other, StopRole("web01"), alice, token="click").pk != first.pk


def test_a_conflicting_request_names_the_operation_in_progress(cluster: Cluster, alice: User) -> None:
    services.request(cluster, MoveRole("web01", "n2"), alice)
    with pytest.raises(Busy) as refused:
        services.request(cluster, StopRole("web01"), alice)
    assert dict(refused.value.message.params)["action"] == "move-role"
    assert Ledger.objects.get().seq == 2


def test_a_drain_conflicts_with_a_move_from_its_node(cluster: Cluster, alice: User) -> None:
    services.request(cluster, MoveRole("web01", "n2"), alice)
    with pytest.raises(Busy):
        services.request(cluster, PauseNode("n1", drain=True), alice)
    assert services.request(cluster, PauseNode("n2", drain=True), alice)


def test_an_object_is_available_after_its_operation_has_ended(
    cluster: Cluster, books: LedgerWriter, alice: User
) -> None:
    first = services.request(cluster, MoveRole("web01", "n2"), alice)
    books.commit(None, (Operation(first.key, MoveRole("web01", "n2"), Status.SUCCEEDED),))
    assert services.request(cluster, StopRole("web01"), alice)


def test_a_reader_is_refused_with_a_reason(cluster: Cluster, bob: User) -> None:
    with pytest.raises(Denied) as denied:
        services.request(cluster, StopRole("web01"), bob)
    assert denied.value.message.code == "needs-operator"


def test_a_user_without_access_can_neither_request_nor_see(cluster: Cluster, charlie: User) -> None:
    with pytest.raises(Denied):
        services.request(cluster, StopRole("web01"), charlie)
    with pytest.raises(Cluster.DoesNotExist):
        selectors.cluster(audience(charlie), "lab")


def test_a_superuser_can_operate_every_cluster(cluster: Cluster) -> None:
    admin = User.objects.create_superuser("admin")
    assert services.request(cluster, SetClock(10.0), admin)


def test_a_disabled_user_cannot_request_operations(cluster: Cluster, alice: User) -> None:
    alice.is_active = False
    with pytest.raises(Denied):
        services.request(cluster, StopRole("web01"), alice)


def test_requests_to_an_unreachable_cluster_are_refused(cluster: Cluster, books: LedgerWriter, alice: User) -> None:
    books.commit(Observation(NOON, State.of([N1, N2, WEB]), sources=(Source("engine", None, say("timeout")),)))
    with pytest.raises(Refused) as refused:
        services.request(cluster, StopRole("web01"), alice)
    assert refused.value.message.code == "timeout"
    assert not StoredOperation.objects.exists()


def test_an_unreachable_cluster_accepts_the_commands_that_its_backend_exempts(
    cluster: Cluster, books: LedgerWriter, alice: User
) -> None:
    state = refuse_all(State.of([N1, N2, WEB]), say("timeout"), but=[StopRole])
    books.commit(Observation(NOON, state, sources=(Source("engine", None, say("timeout")),)))
    with pytest.raises(Refused):
        services.request(cluster, MoveRole("web01", "n2"), alice)
    assert services.request(cluster, StopRole("web01"), alice)


def test_requests_are_accepted_when_the_cluster_responds_again(
    cluster: Cluster, books: LedgerWriter, alice: User
) -> None:
    books.commit(Observation(NOON, State.of([N1, N2, WEB]), sources=(Source("engine", None, say("timeout")),)))
    books.see(N1, N2, WEB)
    assert services.request(cluster, StopRole("web01"), alice)


def test_requests_to_a_disabled_cluster_are_refused(cluster: Cluster, alice: User) -> None:
    Cluster.objects.update(enabled=False)
    with pytest.raises(Refused) as refused:
        services.request(cluster, StopRole("web01"), alice)
    assert refused.value.message.code == "cluster-disabled"


def test_a_cancellation_is_stored_beside_the_status(cluster: Cluster, alice: User) -> None:
    operation = services.request(cluster, MoveRole("web01", "n2"), alice)
    services.cancel(operation, alice)
    operation.refresh_from_db()
    assert (operation.cancel_requested, operation.status, operation.seq) == (True, Status.QUEUED, 3)


def test_a_queued_operation_of_a_disabled_cluster_is_cancelled_immediately(cluster: Cluster, alice: User) -> None:
    operation = services.request(cluster, MoveRole("web01", "n2"), alice)
    term = Ledger.objects.get().term
    Cluster.objects.update(enabled=False)
    services.cancel(operation, alice)
    operation.refresh_from_db()
    assert (operation.status, operation.message["code"]) == (Status.CANCELLED, "cancelled-before-start")
    assert Ledger.objects.get().term > term
    assert not Claim.objects.exists()


def test_a_machine_that_is_shutting_down_can_be_turned_off(cluster: Cluster, books: LedgerWriter, alice: User) -> None:
    operation = services.request(cluster, ShutDownMachine("web01"), alice)
    with pytest.raises(Busy):  # the shutdown was not sent yet, and would still begin
        services.request(cluster, TurnOffMachine("web01"), alice)
    books.commit(None, (Operation(operation.key, ShutDownMachine("web01"), Status.RUNNING),))
    services.request(cluster, TurnOffMachine("web01"), alice)
    operation.refresh_from_db()
    assert (operation.status, operation.message["code"]) == (Status.CANCELLED, "replaced-by")


def test_cancelling_is_refused_if_the_cluster_cannot_cancel(cluster: Cluster, books: LedgerWriter, alice: User) -> None:
    operation = services.request(cluster, StopRole("web01"), alice)
    books.commit(None, (Operation(operation.key, StopRole("web01"), Status.RUNNING, cancellable=False),))
    with pytest.raises(Refused) as refused:
        services.cancel(operation, alice)
    assert refused.value.message.code == "cannot-be-cancelled"


def test_a_finished_operation_cannot_be_cancelled(cluster: Cluster, books: LedgerWriter, alice: User) -> None:
    operation = services.request(cluster, MoveRole("web01", "n2"), alice)
    books.commit(None, (Operation(operation.key, MoveRole("web01", "n2"), Status.SUCCEEDED),))
    with pytest.raises(Refused):
        services.cancel(operation, alice)


def test_the_controller_is_notified_after_the_commit_of_a_request(
    cluster: Cluster,
    alice: User,
    monkeypatch: pytest.MonkeyPatch,
    django_capture_on_commit_callbacks: DjangoCaptureOnCommitCallbacks,
) -> None:
    pokes: list[tuple[int, int]] = []
    monkeypatch.setattr(
        "clusters.ledger.notify.operation_requested", lambda cluster_id, seq: pokes.append((cluster_id, seq))
    )
    with django_capture_on_commit_callbacks(execute=True):
        services.request(cluster, StopRole("web01"), alice)
        assert not pokes
    assert pokes == [(cluster.pk, 2)]
