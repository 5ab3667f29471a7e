"""Problems that open an incident only if they last, from the stored state to the page."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.contract.backend import Observation, Source
from clusters.domain.items import Node, key_of
from clusters.domain.messages import say
from clusters.incidents.evaluator import Evaluator
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Incident, Ledger
from tests.clusters.domain.pools.test_pool_incidents import WELL
from tests.fixtures.pages import alice, cluster, pretend  # noqa: F401
from tests.support.responses import text


@pytest.mark.slow_variants
@pytest.mark.parametrize(("remark", "minutes", "advice"), [
    (say("hypervisor-down", node="N2"), 1, "Start libvirt on the node"),
    (say("mirror-behind", node="N2", name="r0"), 15, "Run drbdadm status"),
])  # fmt: skip
def test_it_opens_without_a_change_and_outlives_the_process(cluster, alice, remark, minutes, advice):  # noqa: F811
    now = timezone.now()
    later = now + timedelta(minutes=minutes)
    term = lease.acquire(cluster.pk, "a-test", now)

    def store(state):
        ledger.commit(cluster.pk, term, Observation(now, state, sources=(Source("engine", now),)), (), now, Pace())

    def open_incidents(evaluator, at):
        evaluator.evaluate(Ledger.objects.get(cluster=cluster), {}, at)
        return list(Incident.objects.filter(key="N2", ended_at=None))

    node = replace(WELL.find(Node, "N2"), remarks=(remark,))
    store(WELL.with_changes([(key_of(node), node)]))
    first, second = Evaluator(cluster.pk, term), Evaluator(cluster.pk, term)
    assert not open_incidents(first, now)
    (incident,) = open_incidents(first, later)
    assert advice in text(alice.get(reverse("incident", args=[cluster.slug, incident.pk])))
    assert open_incidents(second, later) == [incident]
    store(WELL)
    assert not open_incidents(second, later)
