"""No cache changes an answer, however long nobody has looked.

Pages, walls and API lists are read only now and then, with up to 50 changes in between. Afterwards the database is
rolled back to each of these looks, and every answer is computed again by a process that has forgotten everything.
"""

import re
from contextlib import contextmanager, suppress
from copy import copy, deepcopy
from dataclasses import dataclass
from datetime import datetime, timedelta
from difflib import unified_diff
from itertools import islice
from random import Random

import pytest
from django.contrib.auth.models import User
from django.db import connection, transaction
from django.test import Client
from django.utils import timezone

from clustermgr.backends.simulator.machines import samples
from clustermgr.walls.models import Wall
from clusters.access import tokens
from clusters.domain import commands
from clusters.domain.faults import Fault, FaultType
from clusters.domain.requests.scopes import Scope
from clusters.domain.states import RoleType
from clusters.ledger import snapshots
from clusters.live import updates
from clusters.operations import retention, services
from tests.simulation.open_pages import OpenPage
from tests.simulation.simulated_site import EVENING, SimulatedCluster
from tests.support import process_memory
from tests.support.responses import text
from vms.domain import commands as machines

MAX_CHANGES = 50
MAX_ANSWERS = 22  # in one look
MACHINES = ("VM-0001", "VM-0002")
NEW = "new"
NODES = {10: 3, 60: 6, 500: 12}
"""By the number of machines."""
LAB = "/clusters/lab/"
API = "/api/v1/clusters/lab"
ROLES = f"{LAB}roles/"
BOARD = f"{LAB}nodes/?view=board"
WALL = "/wall/room/"
LIVE_PAGES = (
    BOARD, WALL, ROLES, "/wall/visitors/", "/", "/incidents/", "/handover/", LAB, f"{ROLES}?sort=-node",
    f"{ROLES}?chip=failed", f"{ROLES}?q=hv01&sort=name", f"{ROLES}?sel=VM-0001", f"{ROLES}VM-0002",
    f"{LAB}nodes/?view=list", f"{LAB}nodes/LAB-HV01", f"{LAB}disks/", f"{LAB}networks/", f"{LAB}operations/",
    f"{LAB}events/", f"{LAB}placement/", f"{LAB}break/",
)  # fmt: skip
ADDRESSES = (
    *LIVE_PAGES, f"{ROLES}?sort=uptime", f"{ROLES}VM-0001?tab=history", f"{LAB}capacity/", f"{LAB}balancing/",
    f"{LAB}roles-on/LAB-HV02", f"{LAB}sheets/role.csv", "/find/?q=new", "/metrics", API, "/api/v1/inventory",
    *(f"{API}/{name}" for name in (
        "roles", "machines", "nodes", "disks", "networks", "resources", "incidents", "operations", "events",
        "capacity", "balancing", "quorum", "unclustered-machines", "affinity-rules",
    )),
)  # fmt: skip
NEW_EACH_TIME = re.compile(
    r'name="server-time" content="[^"]*"|name="csrfmiddlewaretoken" value="\w+"|"X-CSRFToken": "\w+"'
)


@dataclass
class Look:
    """What was seen at one moment: answers by language and address, and copies of open pages."""

    savepoint: str
    at: datetime
    answers: dict[tuple[str, str], str]
    pages: list[OpenPage]


class Storm:
    """A console with one cluster, for one seed. With an odd seed, another process controls the cluster."""

    def __init__(self, seed, size, addresses, open_pages, monkeypatch, settings):
        print(f"seed {seed}")
        self.chance, self.now, self.addresses = Random(seed), EVENING, addresses
        self.snapshots_of_controller = {} if seed % 2 else snapshots._snapshots
        monkeypatch.setattr(timezone, "now", lambda: self.now)
        monkeypatch.setattr(updates.LIST_WINDOWS, "_clock", lambda: self.now.timestamp())
        self.user = User.objects.create_superuser("alice")
        self.token = settings.METRICS_TOKEN = tokens.create(self.user, "script", [Scope.READ], self.now)[1]
        self.client = Client()
        self.client.force_login(self.user)
        options = {"sample": "sized", "began": str(self.now), "nodes": NODES[size], "machines": size}
        cluster = services.add_cluster("lab", "LAB", "simulator", options)
        self.lab = SimulatedCluster(cluster, samples.sized(self.now, "LAB", "2025", NODES[size], size), timedelta())
        self.observe()
        Wall.objects.create(name="Room", slug="room")
        Wall.objects.create(name="Visitors", slug="visitors", masked=True, language="nl")
        self.watched = OpenPage(self.user, "en", ROLES)
        self.pages = [OpenPage(self.user, "en", address) for address in open_pages]

    def run(self, changes, calm_share=0.5):
        """Return the differences between what was seen and what a process without caches answers.

        `changes` has their number before each look. In calm times only a few machines change, because large changes
        make the caches start again.
        """
        self.look(self.addresses)  # fills the caches
        seen = []
        for count in changes:
            self.lab.is_unreachable = False
            is_calm = self.chance.random() < calm_share
            is_watched = is_calm or self.chance.random() < 0.5
            for _ in range(count):
                self.change(self.command_for_a_machine() if is_calm else self.any_command())
                if is_watched:
                    self.watched.update()
            if not is_calm:
                self.disturb()
            seen.append(self.look(self.chance.sample(self.addresses, min(MAX_ANSWERS, len(self.addresses)))))
        return [difference for look in reversed(seen) for difference in self.differences(look)]

    def change(self, command):
        """Request the command, or only let earlier ones go on."""
        if self.chance.random() < 0.6:
            with suppress(services.Refused):
                services.request(self.lab.cluster, command, self.user, "maintenance")
        self.now += timedelta(seconds=self.chance.choice((1, 2, 5, 20, 90)))
        self.observe()

    def observe(self):
        with self.as_controller():
            self.lab.observe(self.now)

    @contextmanager
    def as_controller(self):
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(snapshots, "_snapshots", self.snapshots_of_controller)
            yield

    def command_for_a_machine(self):
        """Return a command for one of a few machines, so that each changes several times between two looks."""
        choose = self.chance.choice
        machine = choose((*MACHINES, NEW))
        return choose((
            machines.LiveMigrate(machine), machines.LiveMigrate(machine), machines.QuickMigrate(machine),
            commands.MoveRole(machine), machines.TurnOffMachine(machine), commands.StartRole(machine),
            machines.CreateMachine(NEW, size_mb=1024, start=False), machines.DeleteMachine(NEW),
            commands.SetRole(machine, (("priority", choose(("high", "low"))),)),
        ))  # fmt: skip

    def any_command(self):
        choose = self.chance.choice
        node, volume, machine = f"LAB-HV0{choose((1, 2, 3))}", choose(("CSV01", "CSV02")), choose(MACHINES)
        name = (("name", choose(("Alpha", "Omega"))),)
        faults = (
            Fault(FaultType.POWER, node), Fault(FaultType.ISOLATE, node), Fault(FaultType.VOLUME, volume),
            Fault(FaultType.GUEST_CRASH, machine), Fault(FaultType.START_FAILS, machine),
        )  # fmt: skip
        seldom = (
            commands.StopCluster(), commands.StopNode(node), commands.SetDisk(volume, name),
            commands.SetNetwork("Heartbeat", name), commands.SetSite(node, choose(("East", ""))),
            commands.CreateRole("app", RoleType.GENERIC_APPLICATION, runs="app.exe"), commands.RemoveRole("app"),
            commands.AddAffinityRule("apart", (("members", ",".join(MACHINES)),)), commands.RemoveAffinityRule("apart"),
            machines.MoveStorage(machine, volume), machines.CreateCheckpoint(machine), machines.RemoveMachine(NEW),
        )  # fmt: skip
        return choose((
            self.command_for_a_machine(), self.command_for_a_machine(), choose(seldom), choose(seldom),
            commands.PauseNode(node, drain=choose((True, False))), commands.ResumeNode(node), commands.StartNode(node),
            commands.InjectFault(choose(faults)), commands.ClearFault(), commands.StartCluster(),
        ))  # fmt: skip

    def disturb(self):
        """Sometimes lose the cluster, delete old history, or restart the console while its pages stay open."""
        if self.chance.random() < 0.25:
            self.lab.is_unreachable = True
            self.observe()
        if self.chance.random() < 0.25:
            self.now += timedelta(hours=25)
            self.observe()
            with self.as_controller():
                retention.delete_old_records(self.lab.cluster.pk, self.now)
        if self.chance.random() < 0.25:
            process_memory.forget_everything()
            for page in (self.watched, *self.pages):
                page.disconnect()

    def look(self, addresses):
        """Read these addresses, and let some of the open pages catch up."""
        self.now += timedelta(seconds=1)  # lists are computed at most once a second
        pages = [self.caught_up(page) for page in self.pages if self.chance.random() < 0.4]
        asked = [(self.chance.choice(("en", "en", "en", "nl")), address) for address in addresses]
        answers = {question: self.read(*question) for question in asked}
        return Look(transaction.savepoint_create(), self.now, answers, pages)

    def caught_up(self, page):
        """Return a copy of the page after it has received all frames."""
        if self.chance.random() < 0.3:
            page.disconnect()
        assert any(page.update() for _ in range(4)), f"{page.browser.address} never gets up to date"
        seen = copy(page)
        seen.browser = copy(page.browser)
        seen.browser.page = deepcopy(page.browser.page)
        return seen

    def read(self, language, address):
        headers = {"Accept-Language": language}
        if address.startswith(("/api/", "/metrics")):
            answer = Client().get(address, headers=headers | {"Authorization": f"Bearer {self.token}"})
        else:
            answer = self.client.get(address, headers=headers)
        assert answer.status_code == 200, (address, answer.status_code)
        return NEW_EACH_TIME.sub("", text(answer))

    def differences(self, look):
        connection.savepoint_rollback(look.savepoint)
        self.now = look.at
        for (language, address), seen in look.answers.items():
            process_memory.forget_everything()
            expected = self.read(language, address)
            if seen != expected:
                yield f"{look.at} {address}\n{changed_lines(expected, seen)}"
        for page in look.pages:
            yield from (f"{look.at} open page {difference}" for difference in page.differences(["lab"]))


def changed_lines(expected, seen):
    lines = (re.split(r"(?<=[>,\n])", answer) for answer in (expected, seen))
    return "\n".join(islice(unified_diff(*lines, "without caches", "seen", n=2, lineterm=""), 30))


@pytest.fixture
def storm(db, monkeypatch, settings):
    """Return a function that creates a storm. Afterwards, check that no cache has escaped the comparison."""
    settings.HISTORY_DAYS = 1
    settings.METRICS_PER_ROLE = True
    settings.SESSION_COOKIE_AGE = 100 * 86_400
    Client().get("/")  # imports all views
    process_memory.forget_everything()
    before = process_memory.sizes()
    yield lambda seed, size, addresses, open_pages: Storm(seed, size, addresses, open_pages, monkeypatch, settings)
    process_memory.forget_everything()
    assert not [name for name, size in process_memory.sizes().items() if size > before.get(name, size)]


@pytest.mark.slow
def test_answers_after_a_few_unseen_changes_are_those_without_caches(storm):
    differences = storm(2, 60, (BOARD, WALL, f"{API}/roles"), (BOARD,)).run((12, 12), calm_share=1)
    assert not differences, "\n\n".join(differences)


@pytest.mark.thorough
@pytest.mark.parametrize(("size", "seed"), [(10, 3), (60, 1), (60, 2), (500, 0), (500, 1)])
def test_all_answers_after_unseen_changes_are_those_without_caches(storm, size, seed):
    chance = Random(seed)
    changes = [chance.randint(0, most) for most in (1, 5, 15, 15, MAX_CHANGES, MAX_CHANGES)]
    differences = storm(seed, size, ADDRESSES, LIVE_PAGES).run(chance.sample(changes, len(changes)))
    assert not differences, "\n\n".join(differences)
