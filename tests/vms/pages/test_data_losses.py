"""Pages say that a machine on an overlay would lose data, offer the remedy, and still let a person stop it."""

import pytest
from asgiref.sync import async_to_sync

from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.incidents.incident import Incident
from clusters.models import Operation
from clusters.operations import services
from clusters.presenters.incidents.steps import next_steps
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.needs.test_current_data import ON_OVERLAY
from tests.backends.pacemaker.needs.two_nodes import Case
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from tests.bulk.office import hidden_fields
from tests.support import sample_cluster, sample_windows

pytestmark = needs_pacemaker

LOSS = "would be lost at the next boot"


@async_to_sync
async def observed():
    case = Case("nfs")
    case.first.running["web"] = ON_OVERLAY
    try:
        return await case.observe()
    finally:
        await case.backend.close()


@pytest.fixture(scope="module")
def state():
    return observed()


@pytest.fixture
def cluster(db, state):
    added = services.add_cluster("ams", "depot", "pacemaker")
    sample_windows.store(added, state, with_incident=False)
    return added


def test_the_page_of_the_machine_names_the_loss(alice):
    assert f"{LOSS}. Refresh" in alice.get("/clusters/ams/roles/web").content.decode()


@pytest.mark.slow_variants
@pytest.mark.parametrize("action", ["shut-down", "stop-machine"])
def test_a_person_is_warned_and_can_still_stop_the_machine(action, alice):
    url = f"/clusters/ams/do/{action}?kind=role&key=web"
    dialog = alice.get(url, headers={"HX-Request": "true"})
    assert dialog.content.decode().count(LOSS) == 1
    assert "do/refresh-configuration" in dialog.content.decode()
    alice.post(url, hidden_fields(dialog))
    assert Operation.objects.count() == 1


def test_the_incident_names_the_loss_and_offers_the_refresh(cluster, state):
    (found,) = find_problems(state)
    assert LOSS in sentence(found.summary)
    incident = Incident(found.rule, found.subject, "web", found.level, found.level, sample_cluster.NOON, found.summary)
    assert "do/refresh-configuration" in next_steps(cluster, incident, {})[0].href
