"""Simulated clusters with a wall. What the console sends to its screen is recorded, so that Chromium can show it later.

The simulator, the ledger, the incidents and the pages are the real ones. Only the clock belongs to the test.
"""

from datetime import timedelta

from django.test import Client
from django.utils import timezone

from clustermgr.backends.simulator.engine.readings import Readings
from clustermgr.backends.simulator.machines import samples
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clustermgr.walls.live import view_of_wall
from clustermgr.walls.models import Wall
from clusters.contract.backend import Observation
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault
from clusters.incidents.acknowledging import acknowledge
from clusters.ledger import positions
from clusters.ledger.ages import Age
from clusters.ledger.database.deferred_writes import DeferredWrites
from clusters.ledger.readings.recorder import Recorder
from clusters.live import updates
from clusters.models import Incident, Ledger
from clusters.operations import services
from tests.simulation.simulated_site import EVENING, SimulatedCluster

ADDRESS = "/wall/room/"


class Room:
    def __init__(self, user, monkeypatch, *, hour=13, **settings):
        self.user, self.now = user, EVENING.replace(hour=hour, minute=30)
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        settings = {"time_zone": "Europe/Amsterdam", "shows_accounts": True, **settings}
        self.wall = Wall.objects.create(name="Operations room", slug="room", **settings)
        self.clusters = {}
        self.film = {"steps": {}}
        self._client = Client()
        self._client.force_login(user)
        self._page = None

    def add(self, name, build=None, *, nodes=3, machines=12, **options):
        """`build` is a sample. The cluster has run for a day."""
        began = self.now - timedelta(days=1)
        engine = build(began) if build else samples.sized(began, name, "2025", nodes, machines, **options)
        samples.demo_events.switch(engine, False)
        engine = samples.with_balancer_mode(lambda: engine, 0)
        cluster = services.add_cluster(f"c{len(self.clusters)}", name, "simulator", {"began": str(began)})
        self.clusters[name] = SimulatedCluster(cluster, engine, timedelta())
        self.clusters[name].observe(self.now)
        return self.clusters[name]

    def add_demo(self):
        self.add("AMS-CLUSTER01", samples.amsterdam)
        self.add("UTR-CLUSTER01", nodes=3, machines=15, node_names=[f"UTR-HV0{number}" for number in (1, 2, 3)])

    def measure(self, minutes=(*range(1440, 60, -15), *range(60, 0, -4), 0)):
        """Store the readings that the simulator has for so many minutes ago."""
        for one in self.clusters.values():
            writes, state = DeferredWrites(), one.engine.state()
            recorder = Recorder(one.cluster.pk, Ledger.objects.get(cluster=one.cluster).term, writes)
            for at in (self.now - timedelta(minutes=ago) for ago in minutes):
                recorder.record(Observation(at, state, readings=Readings(one.engine.tables.usage, state, at)), at)
                writes.write()

    def request(self, name, command):
        services.request(self.clusters[name].cluster, command, self.user)
        self.wait(1, name)

    def fail(self, name, kind, target):
        self.request(name, InjectFault(Fault(kind, target)))

    def acknowledge(self, name):
        acknowledge(Incident.objects.get(name=name, ended_at=None), self.user, "", self.now)

    def wait(self, seconds, *names):
        """Let the time pass, and observe these clusters, or all."""
        self.now += timedelta(seconds=seconds)
        for name in names or self.clusters:
            self.clusters[name].observe(self.now)
        for row in PatchingRun.objects.filter(ended_at=None):
            patching.step(row)

    def wait_until(self, is_reached, *names, seconds=1):
        for _ in range(900):
            if is_reached():
                return
            self.wait(seconds, *names)
        raise AssertionError("the situation does not arise")

    def open(self):
        """Record the page. Later steps are the frames that bring it up to date."""
        view = view_of_wall(self.wall)
        answer = self._client.get(ADDRESS)
        self.film |= {"page": answer.text, "policy": answer["Content-Security-Policy"]}
        self.film["readings"] = self._client.get(f"{ADDRESS}readings/").text
        self._page = updates.restore_page(view, positions.now(view.clusters), "")
        self.film["opening"] = self._heartbeat()

    def record(self, step):
        frame = updates.render_frame(self._page, positions.now(self._page.view.clusters))
        self._page = frame.page
        self.film["steps"][step] = frame.html + self._heartbeat()

    def _heartbeat(self):
        return updates.position_of_page(
            self._page, updates.format_ages((one, Age(self.now)) for one in self._page.view.clusters)
        )
