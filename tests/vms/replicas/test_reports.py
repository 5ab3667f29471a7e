"""Old replicas and forgotten tests in incidents and metrics."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.server.metrics.definitions import REPLICATIONS, values_of
from clustermgr.server.metrics.figures import Contact, Figures
from clusters.domain.incidents.conditions.problems import role_problems
from clusters.domain.values.replication import LastCopy
from clusters.models import Cluster
from tests.vms.replicas.roles import AT, TEST, TEST_ROLE, TEST_VM, UNDER_TEST, having, side
from vms.domain.replicas.age import stuck_at
from vms.domain.replicas.failover_tests import forgotten_tests


def counted(state, responds=True):
    values = values_of(Figures(Cluster(name="c"), Contact(responds), state, {}, {}))
    return [label for (label,), count in values.get(REPLICATIONS, {}).items() if count]


@pytest.mark.parametrize(("interval_s", "minutes"), [(30, 5), (300, 15), (900, 45)])
def test_a_copy_is_too_old_after_three_intervals_and_five_minutes(interval_s, minutes):
    copies = (LastCopy(AT, AT + timedelta(minutes=age)) for age in (minutes - 1, minutes))
    assert [stuck_at(copy, interval_s) for copy in copies] == [None, AT]


@pytest.mark.parametrize(
    ("role", "problems", "metric"),
    [
        (side(), [], "normal"),
        (side(interval_s=None), [], "unknown"),
        (side(stuck_at=AT), ["incident-replica-too-old"], "too-old"),
        (side(health="critical", stuck_at=AT), ["incident-replication"], "too-old"),
        (side(state="failed-over", health="warning", stuck_at=AT), [], "warning"),
    ],
)
def test_an_old_copy_is_reported_whatever_its_health(role, problems, metric):
    state = having(role)
    assert [problem.summary.code for problem in role_problems(role, state)] == problems
    assert (counted(state), counted(state, responds=False)) == ([metric], ["unknown"])


@pytest.mark.parametrize(
    ("state", "found"),
    [
        (UNDER_TEST, [0, 1]),
        (having(side(), TEST_ROLE, TEST_VM), [0, 1]),
        (having(side(test=replace(TEST, role="", started_at=None))), [1, 1]),
        (having(side()), [0, 0]),
    ],
)
def test_a_test_is_forgotten_after_a_day(state, found):
    assert [len([*forgotten_tests(state, AT + timedelta(hours=hours))]) for hours in (23, 24)] == found
