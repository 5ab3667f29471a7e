"""A message about a simulated cluster says so, and never makes a real alert look simulated."""

import json

from django.utils import timezone

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.services import announcements, events, grouping
from clusters.domain.messages import say
from clusters.models import AlertMessage
from clusters.operations import services
from tests.support import sample_cluster, sample_incident

MARK = "[Simulated] "


def failed_node(backend):
    cluster = services.add_cluster(backend, backend, backend)
    sample_cluster.store(cluster)
    return sample_incident.add(cluster, "node-down", "ams-hv03", say("incident-node-down"), 1)


def test_a_summary_has_the_subject_of_its_real_alert(desk):
    due = [grouping.Due(failed_node(backend), AlertStage.BEGAN, ()) for backend in ("simulator", "pacemaker")]
    grouping.store(desk, due, timezone.now())
    assert [one.subject.startswith(MARK) for one in AlertMessage.objects.order_by("pk")] == [True, False, False]


def test_announcements_and_events_are_marked_too(desk):
    cluster, now = services.add_cluster("demo", "Demo", "simulator"), timezone.now()
    announcements.tell_receivers("patching.ended", lambda: ("Patched", ""), "/", now, cluster)
    assert AlertMessage.objects.get().subject == f"{MARK}Patched"
    assert json.loads(events.body("incident.opened", now, cluster, {}))["simulated"] is True
