"""It does not matter how often the incidents of a cluster are evaluated."""

from uuid import uuid4

import pytest
from hypothesis import HealthCheck, given, settings

from clusters.contract.backend import Observation
from clusters.domain.items import Item
from clusters.incidents.evaluator import Evaluator
from clusters.models import Incident, Ledger
from clusters.operations import services
from tests.clusters.domain.events.test_random_incidents import STEPS, stories
from tests.fixtures.ledger import LedgerWriter, after


def evaluate(evaluator: Evaluator, at: float) -> None:
    evaluator.evaluate(Ledger.objects.get(cluster_id=evaluator.cluster_id), {}, after(at))


def stored(cluster_id: int) -> list[tuple[object, ...]]:
    """The gap is left out: it is reviewed with the facts of the present, not change by change."""
    columns = "rule key level highest_level began_at cause_ended_at ended_at times summary__code summary__params roles"
    rows = Incident.objects.filter(cluster_id=cluster_id).order_by("began_at", "rule", "key")
    return list(rows.values_list(*columns.split()))


@pytest.mark.thorough
@settings(max_examples=10, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(STEPS)
def test_one_evaluation_gives_the_same_incidents_as_many(db: None, steps: list[list[Item | str]]) -> None:
    often, once = (LedgerWriter(services.add_cluster(uuid4().hex, "Lab", "pretend")) for _ in range(2))
    evaluators = [Evaluator(books.cluster.pk, books.term) for books in (often, once)]
    for number, (state, _) in enumerate(stories([[], *steps])):
        for books in (often, once):
            books.commit(Observation(after(number), state), now=after(number))
        for evaluator in evaluators if number == 0 else evaluators[:1]:
            evaluate(evaluator, number)
    evaluate(evaluators[1], len(steps))
    assert stored(often.cluster.pk) == stored(once.cluster.pk)
