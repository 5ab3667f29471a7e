"""Pages say that the console's simulator has made the forecast, or why there is none."""

import pytest
from asgiref.sync import async_to_sync
from django.utils import timezone

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.server import backend_table
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.messages import say
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Inquiry
from clusters.operations import services
from clusters.operations.planner import Planner
from clusters.presenters.forecasts.forecast import failed_forecast
from clusters.presenters.words.verdict import DrainVerdict, ForecastSubject, drain_verdict
from tests.backends.windows.forecasts.comparing import id_of
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab

pytestmark = pytest.mark.django_db(transaction=True)
OPTIONS = {"user": "CONTOSO\\console", "credential": "password", "nodes": {"N1": {"host": "127.0.0.1"}}}
"""Of a read-only cluster. Its backend never observes, so it connects to nothing and uses the stored state."""


@pytest.fixture
def reader():
    return LabReader(Lab.sized(nodes=2, machines=2))


def stored(state):
    cluster, now = services.add_cluster("lab", "Lab", "windows", OPTIONS), timezone.now()
    observation = Observation(now, state, sources=(Source(MAIN_SOURCE, now),))
    ledger.commit(cluster.pk, lease.acquire(cluster.pk, "test", now), observation, (), now, Pace())
    return cluster


def answered(client, cluster, address):
    client.post(address)
    async_to_sync(Planner(cluster.pk, backend_table.connect(cluster)).step)()
    return client.get(f"/clusters/lab/inquiries/{Inquiry.objects.get().key}").content.decode()


def test_a_read_only_cluster_has_a_forecast_that_names_its_source(admin_client, reader):
    reader.read_everything()
    shown = answered(admin_client, stored(reader.state), f"/clusters/lab/lost/{id_of(reader.state, 'N1')}")
    assert "1 machine will restart" in shown
    assert "simulator from the observed state" in shown
    assert "assumes that each may run on every node" not in shown


@pytest.mark.slow
def test_a_drain_has_neither_forecast_nor_estimate_while_memory_is_unknown(admin_client, reader):
    for part in (Part.CLUSTER, Part.MACHINES):
        reader.mirror.take(reader.reply_to(Read(part)))
    address = f"/clusters/lab/forecast/pause-drain?kind=node&key={id_of(reader.state, 'N1')}"
    shown = answered(admin_client, stored(reader.state), address)
    assert "The console cannot make a forecast now. The free memory of N2 is not known yet" in shown
    assert "Unknown whether all roles can leave" in shown


def test_an_estimate_does_not_say_that_roles_fit_into_unknown_memory(reader):
    for part in (Part.CLUSTER, Part.MACHINES):
        reader.mirror.take(reader.reply_to(Read(part)))
    cluster = stored(reader.state)
    panel = failed_forecast(cluster, say("cluster-read-only"), ForecastSubject(id_of(reader.state, "N1")))
    assert drain_verdict(panel.forecast) is DrainVerdict.MEMORY_UNKNOWN
