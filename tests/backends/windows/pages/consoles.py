"""One cluster, stored twice: as the simulator reports it, and as it is read through the lab."""

from contextlib import suppress
from dataclasses import replace
from urllib.parse import quote

from django.contrib.auth.models import User
from django.test import Client

from clustermgr.backends.simulator.scenario.language import ScenarioError
from clustermgr.backends.windows.backend import READ_ONLY
from clustermgr.walls.models import Wall
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.items import Disk, Network, Node, Role
from clusters.domain.limits import refuse_all
from clusters.domain.states import INTERNAL_ROLES
from clusters.incidents.records import affected_roles
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease, ledger, snapshots
from clusters.ledger.pace import Pace
from clusters.models import Grant, Incident, Transition
from clusters.operations import services
from clusters.presenters.details.details import details
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.following import Follower
from tests.backends.windows.pages.visible import visible_lines

LISTS = {"roles": "roles/", "board": "nodes/?view=board", "disks": "disks/"}
FURTHER_PAGES = {
    "nodes": "nodes/?view=list", "networks": "networks/", "placement": "placement/", "quorum": "quorum/",
    "capacity": "capacity/", "events": "events/",
}  # fmt: skip
MAX_OBJECTS = 2  # of each kind whose details are shown


class Console:
    """A stored cluster, and a reader who sees no other one."""

    def __init__(self, backend, name, at):
        self.cluster = services.add_cluster(backend, name, backend)
        self.root = f"/clusters/{backend}/"
        self._term, self._pace = lease.acquire(self.cluster.pk, backend, at), Pace()
        self._worker, self.client = IncidentWorker(backend), Client()
        self.user = User.objects.create_user(backend, first_name="Reader")
        Grant.objects.create(user=self.user, cluster=self.cluster, tier=Grant.Tier.READER)
        Wall.objects.create(slug=backend, name=f"Wall of {backend}", all_clusters=False).clusters.add(self.cluster)

    def store(self, observation):
        read_only = replace(observation, state=refuse_all(observation.state, READ_ONLY))
        ledger.commit(self.cluster.pk, self._term, read_only, (), observation.at, self._pace)

    def evaluate(self, at):
        self._worker.evaluate(at)

    def pages(self, *, is_thorough):
        """Return the lines of each page, by a title that contains no id."""
        addresses = [*self._lists(), *self.further_pages()] if is_thorough else self._lists()
        return {title: visible_lines(self.get(address), region) for title, address, region in addresses}

    def get(self, address):
        response = self.client.get(address)
        assert response.status_code == 200, address
        return response.content.decode()

    def reasons(self):
        """Return the sentences with which the cluster explains its objects and their changes."""
        state = self._state()
        messages = [
            getattr(item, name, None) for item in state.values() for name in ("information", "migration_failure")
        ]
        messages += Transition.objects.filter(cluster=self.cluster).values_list("evidence", flat=True)
        messages += Incident.objects.filter(cluster=self.cluster, rule="role-failed").values_list("summary", flat=True)
        return {sentence(message, names_of(state)) for message in messages} - {""}

    def incidents(self):
        found = Incident.objects.filter(cluster=self.cluster)
        return sorted((row.rule, row.name, row.ended_at is None, len(affected_roles(row))) for row in found)

    def _state(self):
        return snapshots.current(self.cluster.pk).state

    def _lists(self):
        yield "overview", self.root, ""
        yield "wall", f"/wall/{self.cluster.slug}/", ""
        yield from ((title, self.root + address, "main") for title, address in LISTS.items())

    def further_pages(self):
        yield "start", "/", "main"
        yield "tree", f"{self.root}branch/", ""
        yield from ((title, self.root + address, "main") for title, address in FURTHER_PAGES.items())
        yield "incidents", "/incidents/", "main"
        for incident in Incident.objects.filter(cluster=self.cluster):
            yield f"incident {incident.rule} {incident.name}", f"{self.root}incidents/{incident.pk}/", "main"
        for item in self._objects():
            for tab in details(self.cluster, item.kind, item.id).tabs:
                address = f"{self.root}selection/?kind={item.kind}&sel={quote(item.id)}&tab={tab.name}"
                yield f"{item.kind} {item.name} {tab.name}", address, "details"

    def _objects(self):
        for kind in (Node, Role, Disk, Network):
            items = [item for item in self._state().all(kind) if getattr(item, "type", "") not in INTERNAL_ROLES]
            yield from sorted(items, key=lambda item: item.name)[:MAX_OBJECTS]


class Twins:
    """Both consoles observe the lab's cluster at the same moments."""

    def __init__(self, lab):
        self.lab, self._transitions, self._events = lab, 0, 0
        name, at = lab.engine.facts.cluster.name, lab.engine.moment()
        self.simulated, self.windows = Console("simulator", name, at), Console("windows", name, at)
        self.follower = Follower(lab, self._store)
        self._evaluate()

    def run(self):
        """Run the scenario to its end. Then read everything, as the console does when users open the machines."""
        for line in (line for block in self.lab.script.blocks for line in block.lines if line.verb != "expect"):
            with suppress(ScenarioError):  # it names an object that this version has refused to create
                self.lab.run([line])
        self.lab.advance(5)
        self.follower.catch_up()
        for role in self.follower.state.all(Role):
            self.follower.open_details(role.id)
        at = self.lab.engine.moment()
        self._store(Observation(at, self.follower.state, sources=(Source(MAIN_SOURCE, at),), has_own_log=True))
        self._evaluate()
        for console in (self.simulated, self.windows):
            console.client.force_login(console.user)  # only now, because a scenario can outlast a session

    def _evaluate(self):
        for console in (self.simulated, self.windows):
            console.evaluate(self.lab.engine.moment())

    def _store(self, observation):
        script = self.lab.script
        transitions, log = script.transitions[self._transitions :], script.log[self._events :]
        self._transitions, self._events = len(script.transitions), len(script.log)
        state = self.lab.engine.state()
        self.simulated.store(Observation(observation.at, state, {}, (*transitions,), (*log,), "", observation.sources))
        self.windows.store(observation)
