"""Runs over a simulated pool, with the console's database, controller, pages and API."""

from dataclasses import replace
from datetime import timedelta

import pytest
from asgiref.sync import async_to_sync
from django.utils import timezone

from clustermgr.backends.simulator import backend
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clustermgr.server.backend_table import create_simulator
from clusters.contract.backend import Source
from clusters.domain import codec
from clusters.domain.commands import PauseNode, ResumeNode, SetStorageMaintenance
from clusters.domain.keys import Key
from clusters.ledger import lease, processes
from clusters.models import Ledger, Operation
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.maintenance.pools.patched_pool import NODES, VERSIONS, Invariants, in_mode, name_of, procedure
from tests.support.api_client import ApiClient
from tests.support.responses import text

pytestmark = pytest.mark.django_db(transaction=True)

STEP = timedelta(seconds=45)


class Console:
    def __init__(self, version, nodes, user, monkeypatch):
        self.now, self.invariants, self.api = timezone.now(), Invariants(), ApiClient(user)
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        monkeypatch.setattr(backend, "Source", lambda name, at: Source(name, self.now))  # it reads the real clock
        size = {"profile": version, "nodes": 4, "machines": 4, "node_names": ",".join(NODES)}
        options = {"sample": "sized", "pool": "three-way-mirror", "began": "2026-01-05T08:00+00:00", **size}
        self.cluster = services.add_cluster("s2d", "S2D", "simulator", options)
        self.restart()
        started = self.api.post("clusters/s2d/patching", {"nodes": nodes, "method": "command", "unattended": True})
        self.row = PatchingRun.objects.get(pk=started.json()["id"])
        self.path = f"clusters/s2d/patching/{self.row.pk}"

    @property
    def run(self):
        return patching.run_of(PatchingRun.objects.get())

    @property
    def engine(self):
        return self._backend._engine

    def restart(self):
        """Continue with nothing but the database."""
        self.now += timedelta(minutes=1)
        self._backend = create_simulator(self.cluster, lambda: self.now.timestamp())
        term, cursor = lease.acquire(self.cluster.pk, processes.own_name(), self.now), Ledger.objects.get().cursor
        self._controller = Controller(self.cluster.pk, self._backend, term, cursor, timezone.now)
        self._observe()

    def until(self, condition, kills=False):
        for _ in range(150):
            if condition(before := self.run):
                return
            patching.step(self.row)
            if kills and self.run.nodes != before.nodes:
                self.restart()  # a new operation is only stored
                self.restart()  # it was sent
            self.now += STEP
            self._observe()
        raise AssertionError([(work.stage, work.storage_mode.phase, work.message) for work in self.run.nodes])

    def _observe(self):
        self._backend._thread_work = None  # it belongs to the event loop of the previous step
        async_to_sync(self._controller.step)()
        self.invariants.check(self.engine)


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("version", "count"),
    [
        pytest.param("2019", 1, marks=pytest.mark.slow),
        *(pytest.param(version, 4, marks=pytest.mark.thorough) for version in VERSIONS),
    ],
)
def test_a_console_that_is_killed_at_each_step_sends_each_command_once(version, count, admin_user, monkeypatch):
    console = Console(version, NODES[:count], admin_user, monkeypatch)
    console.until(lambda run: run.has_ended, kills=True)
    assert console.api.get(console.path).json()["status"] == "succeeded"
    sent = [name_of(codec.decode(row.command)) for row in Operation.objects.order_by("pk")]
    assert (sent, in_mode(console.engine)) == (procedure(version) * count, set())


@pytest.mark.thorough
def test_page_and_api_show_the_wait_for_the_repair(admin_user, admin_client, monkeypatch):
    console = Console("2019", NODES, admin_user, monkeypatch)
    console.until(lambda run: run.nodes[0].stage == "repairing")
    page = text(admin_client.get(f"/{console.path}/"))
    for words in (
        "Waiting for repair",
        "The run continues with N2 when all volumes",
        "If it still waits, the run pauses and asks you at",
    ):
        assert words in page
    assert "B left" in page
    run = console.api.get(console.path).json()
    assert (run["status"], run["nodes"][0]["storage_maintenance"]) == ("running", "off")
    assert run["waits_for_storage_since"]
    check = console.api.get("clusters/s2d/patching-check/N2").json()
    assert (check["is_ready"], check["waits_for_storage"], check["needs_storage_maintenance"]) == (False, True, True)
    patching.decide(console.row, "stop", "", admin_user, console.engine.moment())
    assert "The run ends when all volumes are healthy." in text(admin_client.get(f"/{console.path}/"))


@pytest.mark.slow
def test_a_paused_run_does_not_show_why_a_node_waited_before(admin_user, admin_client, monkeypatch):
    console = Console("2019", NODES[:1], admin_user, monkeypatch)
    patching.decide(console.row, "pause", "", admin_user, console.engine.moment())
    for command in (PauseNode("N2"), SetStorageMaintenance("N2", on=True)):
        services.request(console.cluster, command, admin_user)
        console.until(lambda run: not Operation.objects.filter(ended_at=None).exists())
    patching.decide(console.row, "resume", "", admin_user, console.engine.moment())
    console.until(lambda run: run.nodes[0].message)
    assert "Waiting until all volumes" in text(admin_client.get(f"/{console.path}/"))
    patching.decide(console.row, "pause", "", admin_user, console.engine.moment())
    assert "Waiting until all volumes" not in text(admin_client.get(f"/{console.path}/"))


@pytest.mark.thorough
def test_a_run_ends_whose_mode_a_person_has_ended(admin_user, monkeypatch):
    console = Console("2019", NODES, admin_user, monkeypatch)
    patching.RUNS.change(console.row, lambda run: replace(run, runs_command=False))
    console.until(lambda run: run.nodes[0].stage == "drained")
    node = console.run.nodes[0].node
    services.request(console.cluster, SetStorageMaintenance(node, on=False), admin_user)
    console.until(lambda run: not Operation.objects.filter(ended_at=None).exists())
    services.request(console.cluster, ResumeNode(node), admin_user)
    patching.decide(console.row, "end", "", admin_user, console.engine.moment())
    console.until(lambda run: run.has_ended)
    assert console.run.nodes[0].storage_mode.phase == "off"


@pytest.mark.slow
def test_the_report_names_a_node_that_a_person_has_left_in_the_mode(admin_user, admin_client, monkeypatch):
    console = Console("2025", NODES, admin_user, monkeypatch)
    console.until(lambda run: run.nodes[0].stage == "patching")
    patching.decide(console.row, "end", "", admin_user, console.engine.moment())
    assert "Resume N1 soon." in text(admin_client.get(f"/{console.path}/"))


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("version", ["2019", "2025"])
def test_a_run_without_rights_leaves_a_node_that_another_user_has_used_to_an_operator(
    version, admin_user, admin_client, django_user_model, monkeypatch
):
    starter = django_user_model.objects.create_superuser("starter")
    console = Console(version, NODES[:1], starter, monkeypatch)
    console.until(lambda run: run.nodes[0].has_left)
    services.record(console.cluster, Key("node", console.run.nodes[0].node), "pause-node", admin_user)
    django_user_model.objects.filter(pk=starter.pk).update(is_active=False)
    console.row = PatchingRun.objects.get()
    console.until(lambda run: run.mode_problem.code == "patching-mode-not-ended")
    assert in_mode(console.engine)
    assert [one.summary.code for one in patching.waiting_runs(console.cluster.pk)] == ["patching-mode-stays"]
    page = text(admin_client.get(f"/{console.path}/"))
    assert "The run could not end storage maintenance mode on N1" in page
    patching.decide(console.row, "resume", "", admin_user, console.engine.moment())
    console.row = PatchingRun.objects.get()
    console.until(lambda run: run.nodes[0].storage_mode.phase == "off")
    assert not in_mode(console.engine)
