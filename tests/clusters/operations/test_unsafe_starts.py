"""An operation with `only_if_safe` is judged again at the moment when it would be sent."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.commands import StopNode
from clusters.domain.operations import Operation, Status, Submit
from clusters.models import Operation as Row
from clusters.operations import services
from clusters.operations.decisions import Decision
from clusters.operations.unsafe_starts import without_unsafe
from tests.clusters.api.acting.test_only_if_safe import three_votes
from tests.rehearsals.pages.test_rehearsals import observe


@pytest.fixture
def cluster(db):
    added = services.add_cluster("ams", "ams", "simulator")
    observe(added, three_votes())
    return added


def queued(cluster, *nodes, **fields):
    user = User.objects.create_superuser("root")
    for node in nodes:
        services.request(cluster, StopNode(node), user, only_if_safe=True)
    Row.objects.update(**fields)
    return [Operation(row.key, codec.decode(row.command)) for row in Row.objects.order_by("pk")]


def sent(cluster, stored, observed, sending=None, later=timedelta()):
    """Return the message code of each operation that the controller was going to send."""
    sending = sending or stored
    running = tuple(replace(operation, status=Status.RUNNING) for operation in sending)
    decision = Decision(running, tuple(Submit(operation.key, operation.command) for operation in sending))
    found = without_unsafe(cluster.pk, observed, stored, decision, timezone.now() + later)
    assert {effect.key for effect in found.effects} == {one.key for one in found.changed if not one.message}
    return [operation.message.code for operation in found.changed]


def test_old_data_is_not_enough_unless_the_cluster_has_just_been_observed(cluster):
    stored, day = queued(cluster, "N2"), timedelta(days=1)
    assert sent(cluster, stored, None) == sent(cluster, stored, three_votes(), later=day) == [""]
    assert sent(cluster, stored, None, later=day) == ["safety-unknown"]


def test_the_operations_of_one_request_start_or_fail_together(cluster):
    assert sent(cluster, queued(cluster, "N2", "N3", batch="both"), three_votes()) == ["not-safe"] * 2


def test_of_two_requests_the_first_starts(cluster):
    assert sent(cluster, queued(cluster, "N2", "N3"), three_votes()) == ["", "not-safe"]


def test_an_operation_that_is_sent_again_is_not_judged_again(cluster):
    stored = [replace(operation, status=Status.RUNNING) for operation in queued(cluster, "N2")]
    assert sent(cluster, stored, None, later=timedelta(days=1)) == [""]
