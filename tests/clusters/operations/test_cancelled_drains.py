"""Resuming a node while it is being drained cancels the drain and ends its operation."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, check_action, consequences
from clusters.domain.commands import PauseNode, ResumeNode, StopNode
from clusters.domain.keys import Key
from clusters.domain.operations import Operation, Status
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.ledger import ledger
from clusters.models import Claim, Cluster
from clusters.models import Operation as StoredOperation
from clusters.operations import services
from clusters.operations.services import Busy
from tests.fixtures.ledger import N1, N2, WEB, LedgerWriter

DRAINING = replace(N1, paused=True, drain=DrainState.DRAINING, drain_total=1)
DRAIN = PauseNode("n1", drain=True)


@pytest.fixture
def drain(cluster: Cluster, books: LedgerWriter, alice: User) -> StoredOperation:
    """The drain of N1, in progress."""
    books.see(N1, N2, WEB)
    operation = services.request(cluster, DRAIN, alice)
    books.see(DRAINING, N2, WEB, decided=(Operation(operation.key, DRAIN, Status.RUNNING),))
    return operation


def test_resuming_a_node_ends_its_drain(cluster: Cluster, drain: StoredOperation, alice: User) -> None:
    resumed = services.request(cluster, ResumeNode("n1"), alice)
    drain.refresh_from_db()
    assert (drain.status, drain.message["code"]) == (Status.CANCELLED, "cancelled-by-resume")
    assert drain.ended_at
    assert {claim.operation for claim in Claim.objects.all()} == {resumed}


def test_an_earlier_observation_does_not_continue_the_drain(
    cluster: Cluster, books: LedgerWriter, drain: StoredOperation, alice: User
) -> None:
    known = ledger.operation_of(StoredOperation.objects.get(pk=drain.pk))
    services.request(cluster, ResumeNode("n1"), alice)
    books.see(DRAINING, N2, WEB, decided=(replace(known, progress=50),))
    drain.refresh_from_db()
    assert drain.status == Status.CANCELLED


def test_a_node_cannot_be_resumed_while_its_drain_is_queued(cluster: Cluster, books: LedgerWriter, alice: User) -> None:
    books.see(replace(N1, paused=True), N2, WEB)
    services.request(cluster, DRAIN, alice)
    with pytest.raises(Busy):
        services.request(cluster, ResumeNode("n1"), alice)


def test_only_a_resume_cancels_the_drain(cluster: Cluster, drain: StoredOperation, alice: User) -> None:
    with pytest.raises(Busy):
        services.request(cluster, StopNode("n1"), alice)


@pytest.mark.parametrize("name", ["resume", "resume-fail-back"])
def test_the_dialog_says_that_the_drain_will_be_cancelled(name: str) -> None:
    state, key = State.of([DRAINING, N2, WEB]), Key("node", "n1")
    assert check_action(ACTIONS[name], state, [key], Tier.OPERATOR).accepts
    assert consequences(ACTIONS[name], state, [key])[0].code == "drain-is-cancelled"
