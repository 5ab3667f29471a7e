"""A start of the whole cluster that fails is reported as such, and not as a lost quorum."""

from dataclasses import replace

import pytest

from clusters.domain.messages import say
from clusters.domain.operations import Phase, Status, Task
from clusters.incidents.records import incident_of
from clusters.models import Incident
from clusters.presenters.pages.attention import attention_lines
from tests.clusters.incidents.operated_clusters import OperatedSimulator

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.mark.thorough
def test_the_incident_has_the_reason_and_the_time_of_the_failure(monkeypatch):
    lab = OperatedSimulator("cluster name=LAB profile=2022 nodes=3\nvm web on=N1", monkeypatch)
    lab.carry_out("stop-cluster")
    lab.wait_an_hour()
    tasks, read = {}, lab._read
    failed = Task(Phase.FAILED, message=say("node-not-configured", node="N3"))

    def read_with_failure(seconds):
        seen, is_fresh = read(seconds)
        return replace(seen, tasks=tasks), is_fresh

    with monkeypatch.context() as patch:
        patch.setattr(lab, "_submit", lambda key, command: tasks.update({key: failed}))
        patch.setattr(lab, "_read", read_with_failure)
        requested_at = lab.engine.moment()
        assert lab.carry_out("start-cluster") == {Status.FAILED}
    lab.wait_a_minute()
    (line,) = attention_lines(lab.cluster)
    assert line.mark.word == "LAB did not start"
    assert "N3 has no corosync.conf" in line.text
    assert incident_of(Incident.objects.get(ended_at=None)).began_at >= requested_at
    lab.carry_out("start-cluster")
    for _ in range(3):
        lab.wait_a_minute()
    assert not Incident.objects.filter(ended_at=None)
