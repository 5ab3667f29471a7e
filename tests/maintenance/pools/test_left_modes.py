"""A run ends its own storage maintenance mode without its user. An incident names every mode that it leaves."""

import pytest

from clustermgr.maintenance.domain.patching.run import RESTORED, hold
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clusters.domain import codec
from clusters.domain.actions.node_effects import restart_effects
from clusters.domain.commands import PauseNode, ResumeNode
from clusters.domain.keys import Key
from clusters.domain.pools.settling import settling
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import processes
from clusters.models import Incident, Operation
from clusters.operations import services
from tests.maintenance.pools.patched_pool import NODES, VERSIONS, PatchedPool, in_mode, name_of, procedure
from tests.maintenance.pools.test_stored_runs import Console

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def left(console, worker):
    worker.evaluate(console.now)
    return [one.name for one in Incident.objects.filter(rule="storage-maintenance", ended_at=None)]


@pytest.fixture
def worker():
    return IncidentWorker(processes.own_name())


def sent():
    return [name_of(codec.decode(row.command)) for row in Operation.objects.order_by("pk")]


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("version", "last", "cleanup"),
    [
        ("2019", "mode-on", ["mode-off"]),
        ("2019", "patch-node", ["mode-off", "resume-node"]),
        ("2025", "pause-node", ["resume-node"]),
        ("2025", "patch-node", ["resume-node"]),
    ],
)
def test_a_run_without_its_user_only_returns_the_drives(
    version, last, cleanup, admin_user, django_user_model, monkeypatch
):
    starter = django_user_model.objects.create_superuser("starter")
    console = Console(version, NODES[:2], starter, monkeypatch)
    console.until(lambda run: last in sent())
    before = sent()
    starter.delete()
    console.row = PatchingRun.objects.get()
    console.until(lambda run: run.paused and run.nodes[0].storage_mode.phase == "off")
    assert (sent(), in_mode(console.engine)) == (before + cleanup, set())
    assert Operation.objects.filter(reason__startswith="Automatic cleanup").count() == len(cleanup)
    assert [one.summary.code for one in patching.waiting_runs(console.cluster.pk)] == ["patching-needs-operator"]
    patching.decide(console.row, "resume", "", admin_user, console.engine.moment())
    console.row = PatchingRun.objects.get()
    console.until(lambda run: run.nodes[0].was_patched)


@pytest.mark.thorough
def test_a_mode_that_outlasts_its_run_is_an_incident_but_a_later_pause_is_not(worker, admin_user, monkeypatch):
    console = Console("2025", NODES, admin_user, monkeypatch)
    node = console.run.nodes[0].node
    console.until(lambda run: in_mode(console.engine))
    assert left(console, worker) == []
    patching.decide(console.row, "end", "", admin_user, console.engine.moment())
    assert (console.run.has_ended, left(console, worker)) == (True, ["N1"])
    services.request(console.cluster, ResumeNode(node), admin_user)
    console.until(lambda run: settling(console.engine.facts).is_settled)
    assert left(console, worker) == []
    services.request(console.cluster, PauseNode(node), admin_user)
    console.until(lambda run: in_mode(console.engine))
    assert left(console, worker) == []


def test_a_mode_that_a_restored_run_does_not_know_is_an_incident(worker, admin_user, monkeypatch):
    console = Console("2025", NODES, admin_user, monkeypatch)
    backup = console.run
    console.until(lambda run: in_mode(console.engine))
    patching.RUNS.change(console.row, lambda run: hold(backup, RESTORED))
    patching.step(console.row)
    assert (left(console, worker), sent()) == (["N1"], procedure("2025")[:1])


@pytest.mark.parametrize("version", VERSIONS)
def test_a_restart_warns_while_it_lacks_the_mode(version):
    pool = PatchedPool(version)

    def warns():
        return restart_effects(pool.seen(), Key("node", "N1"))[0].code == "storage-maintenance-is-missing"

    assert warns() == (version == "2019")
    pool.until(lambda: in_mode(pool.engine))
    assert not warns()


def test_the_dialog_of_a_restart_shows_the_warning(admin_user, admin_client, monkeypatch):
    node = Console("2019", NODES, admin_user, monkeypatch).run.nodes[0].node
    dialog = admin_client.get("/clusters/s2d/do/restart-node", {"kind": "node", "key": node})
    assert "This action does not start storage maintenance mode" in dialog.content.decode()
    assert admin_client.get("/clusters/s2d/plan/restart-node", {"kind": "node", "key": node}).status_code == 404
