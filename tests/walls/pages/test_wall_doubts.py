"""What a wall must not hide behind something else. The sample cluster has a node that is being drained."""

import json
from dataclasses import replace

import pytest

from clustermgr.walls.presenters.outages import present_outage
from clustermgr.walls.presenters.settings import WallSettings
from clustermgr.walls.presenters.situation import situation_of
from clusters.domain.incidents.incident import AffectedRole, IncidentOutcome
from clusters.domain.items import ClusterInfo
from clusters.domain.messages import say
from clusters.models import Cluster, Source
from tests.support import sample_cluster, sample_incident
from tests.support.sample_cluster import NOON

SETTINGS = WallSettings("Room", "UTC", 1.0)


def titles():
    return " | ".join(finding.title for finding in situation_of(list(Cluster.objects.all()), SETTINGS).findings)


def test_missing_data_is_listed_beside_other_problems(cluster):
    Source.objects.create(cluster=cluster, name="node:ams-hv01", failing_since=NOON)
    assert f"Data of {cluster.name} is missing" in titles()


def test_planned_work_does_not_hide_a_forced_quorum(cluster):
    info = next(item for item in sample_cluster.items() if isinstance(item, ClusterInfo))
    sample_cluster.store(cluster, instead=(replace(info, forced=True),))
    assert "Draining" in titles()
    assert "runs with a forced quorum" in titles()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("other", "is_known"), [(IncidentOutcome.RESTARTED, True), (IncidentOutcome.UNKNOWN, False)])
def test_an_outage_is_only_over_if_no_role_is_unknown(cluster, other, is_known):
    outcomes = {"dc-01": IncidentOutcome.RESTARTED, "dc-02": other}
    roles = tuple(AffectedRole(key, key, outcome, "ams-hv01", NOON) for key, outcome in outcomes.items())
    sample_incident.add(cluster, "node-down", "ams-hv03", say("incident-node-down"), 3, roles=roles)
    assert json.loads(present_outage([cluster], SETTINGS))["isKnown"] == is_known
