"""A console that watches one cluster in that cluster's time: its pages, API, incidents and alerts."""

from datetime import timedelta

from django.utils import timezone

from clustermgr.alerts.models import AlertMessage
from clustermgr.alerts.services import composing
from clustermgr.backends.windows.reads import OF_POOLS, Planned, Read
from clustermgr.walls.presenters.answer import present_answer
from clustermgr.walls.presenters.settings import WallSettings
from clusters.api.reading.clusters import LEVELS, describe_cluster
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.messages import say
from clusters.domain.pools.items import StoragePool
from clusters.incidents.records import incident_of
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Cluster, Incident
from clusters.operations import services
from clusters.presenters.current_state import load_state_once
from clusters.presenters.incidents.steps import next_steps
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.attention import attention_lines
from tests.alerts.delivery.conftest import add_address
from tests.backends.windows.following import Follower
from tests.winlab.lab import Lab
from tests.winlab.script import lines_of

MINUTE, HOUR, DAY = timedelta(minutes=1), timedelta(hours=1), timedelta(days=1)
WALL = WallSettings("Wall", "UTC", 1.0)
WALL_LEVELS = {"calm": "ok", "work": "planned", "down": "critical"}


class Watch:
    """`levels` are all that the pages have shown, also before the incidents were evaluated."""

    def __init__(self, monkeypatch, backend, now):
        self.now, self.levels, self.state = now, set(), None
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        self.cluster = services.add_cluster("lab", "LAB", backend)
        self._term, self._pace = lease.acquire(self.cluster.pk, "a-test", now + 90 * DAY), Pace()
        add_address("Desk", "webhook", "http://127.0.0.1:9/")  # nothing is delivered
        self.restart()

    def restart(self):
        self._worker = IncidentWorker("a-test")

    def see(self, state, *, transitions=(), sources=None):
        sources = sources or (Source(MAIN_SOURCE, self.now),)
        self.store(Observation(self.now, state, {}, tuple(transitions), sources=sources))

    def store(self, observation):
        self.now, self.state, self._sources = observation.at, observation.state, observation.sources
        ledger.commit(self.cluster.pk, self._term, observation, (), self.now, self._pace)
        self.levels.add(LEVELS[summarize(self.loaded()).severity])
        self._worker.evaluate(self.now)

    def wait(self, time):
        """Let time pass in which nothing changes. The last steps are short, because alerts wait for their incident."""
        end = self.now + time
        for before_end in (16 * MINUTE, 6 * MINUTE, 3 * MINUTE, MINUTE, timedelta()):
            if end - before_end > self.now:
                self._advance(end - before_end)
                composing.compose("a-test", self.now)

    def _advance(self, to):
        self.now = to
        self.see(self.state, sources=[Source(one.name, None if one.error else to, one.error) for one in self._sources])

    def loaded(self):
        return load_state_once(Cluster.objects.get(pk=self.cluster.pk))

    @property
    def level(self):
        """Return the level on which pages, wall and API agree."""
        cluster = self.loaded()
        look = present_answer([cluster], WALL).look
        level = describe_cluster(cluster)["level"]
        assert LEVELS[summarize(cluster).severity] == level
        assert WALL_LEVELS.get(look, look) == level or (look, level) == ("work", "ok")  # walls also show moves
        return level

    @property
    def lines(self):
        return [line.mark.word for line in attention_lines(self.loaded())]

    @property
    def incidents(self):
        return sorted(f"{row.rule} {row.name}" for row in Incident.objects.filter(ended_at=None))

    @property
    def alerts(self):
        """Return the rules of the incidents that were reported."""
        return sorted({row.incident.rule for row in AlertMessage.objects.exclude(incident=None)})

    @property
    def steps(self):
        """Return the steps of the only open incident."""
        return next_steps(self.loaded(), incident_of(Incident.objects.get(ended_at=None)), {})

    def assert_calm(self, level="ok"):
        assert (self.level, self.incidents, self.alerts) == (level, [], [])

    def assert_reported(self, level, *incidents):
        """Check that these incidents are open, and that no other rule has sent an alert."""
        rules = sorted({incident.split()[0] for incident in incidents})
        assert (self.level, self.incidents, self.alerts) == (level, sorted(incidents), rules)

    def assert_recovered(self):
        assert (self.level, self.incidents) == ("ok", [])


class LabWatch(Watch):
    """The cluster of a scenario, as the simulator reports it, or as the Windows backend reads it."""

    def __init__(self, monkeypatch, backend, setup, distortions=()):
        self.lab = Lab.scenario(setup)
        super().__init__(monkeypatch, backend, self.lab.engine.moment())
        self._is_windows, self._seen = backend == "windows", 0
        self._is_silent = False
        self.follower = Follower(self.lab, self._observed)
        self.levels.clear()

    def run(self, lines, time=MINUTE):
        """Carry out lines of a scenario, as somebody outside the console would."""
        self.lab.run(lines_of(lines))
        self.wait(time)

    def distort(self, *distortions):
        for node in self.lab.nodes.values():
            node.distortions = list(distortions)
        self.follower.catch_up()

    def fall_silent(self):
        """Report what a controller does when its backend gets no answer. The cluster's state stays as it was read."""
        self._is_silent = True
        self.see(self.state, sources=[Source(MAIN_SOURCE, None, say("timeout"))])

    def respond(self):
        self._is_silent = False
        self.lab.advance((self.now - self.lab.engine.moment()).total_seconds())
        self.see(self.state)

    def _observed(self, observation):
        if self._is_windows:
            self.store(observation)
        else:
            self._read_simulator()

    def _read_simulator(self):
        self.now = self.lab.engine.moment()
        transitions = self.lab.script.transitions[self._seen :]
        self._seen += len(transitions)
        self.see(self.lab.engine.state(), transitions=transitions)

    def _advance(self, to):
        if self._is_silent:
            super()._advance(to)
            return
        self.lab.advance((to - self.lab.engine.moment()).total_seconds())
        if self.state.all(StoragePool):  # the backend polls them, but the follower does not
            self.follower._plan(Planned(Read(part)) for part in OF_POOLS)
        self.follower.catch_up()
        if not self._is_windows:
            self._read_simulator()
        super()._advance(max(to, self.now))
