"""Rehearsals and repetitions for the states that the console reads from Windows and Pacemaker."""

import asyncio
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.urls import reverse
from django.utils import timezone

from clustermgr.rehearsals.domain.comparison import by_key
from clustermgr.rehearsals.domain.results import Obstacle, RehearsalVerdict
from clustermgr.rehearsals.services.copies import create_copy
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Resource
from clusters.ledger import snapshots
from clusters.operations import services
from tests.backends.pacemaker import recordings
from tests.backends.simulator.setups.test_same_state import windows
from tests.rehearsals.copies.originals import OPTIONS, commit
from tests.rehearsals.recordings.conftest import Rig, work
from tests.rehearsals.test_rehearsal_series import changed, run
from tests.support.responses import text


def observe(cluster, state):
    now = timezone.now()
    commit(cluster, Observation(now, state, sources=(Source(MAIN_SOURCE, now),)))


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("read", "restarted", "obstacles"),
    [
        pytest.param(windows, [11, 10, 10, 9, 9, 9], {Obstacle.ONE_VOLUME}, id="windows"),
        pytest.param(lambda: recordings.state("healthy"), [1, 1, 1], set(), id="pacemaker"),
    ],
)
def test_ready_made_rehearsals_run_on_an_observed_cluster(db, read, restarted, obstacles):
    cluster = services.add_cluster("real", "Real", "pacemaker", OPTIONS)
    observe(cluster, read())
    state = snapshots.current(cluster.pk).state
    report = run(state)
    rows = by_key(report.outcomes)
    nodes = [rows[f"node:{node.id}"] for node in state.nodes()]
    assert [outcome.restarted for outcome in nodes] == restarted
    assert {outcome.verdict for outcome in (*nodes, rows["patching:"])} == {RehearsalVerdict.SURVIVES}
    assert {outcome.verdict for outcome in report.outcomes} <= {RehearsalVerdict.SURVIVES, RehearsalVerdict.LOSES}
    assert {finding.obstacle for finding in report.findings} == obstacles


@pytest.mark.usefixtures("in_this_process", "transactional_db")
def test_a_rehearsal_is_repeated_after_a_change_in_pacemaker():
    cluster, state = services.add_cluster("real", "Real", "pacemaker", OPTIONS), recordings.state("healthy")
    observe(cluster, state)
    user = User.objects.create_superuser("alice")
    with asyncio.Runner() as loop:
        copy = Rig(create_copy(cluster, user, "Copy"), user, loop)
        copy.switch("on")
        copy.do(InjectFault(Fault(FaultType.POWER, "1")))
        row = copy.stop()
        copy.post(row, "save", name="The first node fails")
    address = reverse("recording", args=[cluster.slug, row.pk])

    def repeat():
        assert copy.browser.post(address, {"do": "repeat"}).status_code == 302
        work()
        return text(copy.browser.get(address))

    assert "Every step would end in the same way." in repeat()
    own = (resource for resource in state.all(Resource) if resource.role == "vm1")
    observe(cluster, changed(state, (replace(resource, possible_owners=("1",)) for resource in own)))
    assert "1 role would no longer continue on another node." in repeat()
