"""Many browsers that are slow, disconnect and return while a cluster changes: in the end, each shows what a newly
loaded page shows.

Except for intended differences: rows keep their order, and a row that no longer matches the filter stays."""

from random import Random

import pytest
from django.contrib.auth.models import User

from clustermgr.walls.models import Wall
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.states import NodeState
from clusters.models import Ledger
from tests.clusters.live.ledger_writer import LedgerWriter, key, role
from tests.clusters.live.simulated_browser import Browser
from tests.simulation.open_pages import OpenPage
from tests.support.live_caches import start_with_empty_caches

ROLES = "/clusters/lab/roles/"
ADDRESSES = (
    "/", "/clusters/lab/", "/clusters/lab/nodes/?view=list", ROLES, f"{ROLES}?sort=name", f"{ROLES}?chip=failed",
    f"{ROLES}?q=a", f"{ROLES}?sort=-memory&limit=5", f"{ROLES}?sort=name&limit=4&offset=4", f"{ROLES}?sel=id-bravo",
    "/wall/room/", "/wall/visitors/",
)  # fmt: skip
NAMES = "alpha bravo charlie delta echo foxtrot golf hotel india juliett kilo lima mike".split()
STATES = (("running", 0), ("off", 0), ("live-migrating", 1), ("partial", 2), ("unknown", 3), ("failed", 4))
COMMITS = 15
BROWSERS = 5


class BrowserRun:
    """A cluster and its browsers, for one seed."""

    def __init__(self, seed: int, administrator: User, monkeypatch: pytest.MonkeyPatch) -> None:
        self.chance = Random(seed)
        self.now = 0.0
        start_with_empty_caches(monkeypatch, lambda: self.now, remembered_lists=self.chance.choice((3, 1000)))
        self.ledger = LedgerWriter(
            "lab", ClusterInfo("self", "LAB"), Node("n1", "N1"), Node("n2", "N2"), *map(self.random_role, NAMES[:6])
        )
        self.other = LedgerWriter("attic", ClusterInfo("self", "ATTIC"), self.random_role("alpha"))
        Wall.objects.create(name="Room", slug="room")
        Wall.objects.create(name="Visitors", slug="visitors", masked=True, language="nl")
        languages = [self.chance.choice(("en", "nl")) for _ in range(BROWSERS)]
        self.pages = [OpenPage(administrator, language, self.chance.choice(ADDRESSES)) for language in languages]

    def random_role(self, name: str) -> Role:
        status, severity = self.chance.choice(STATES)
        memory = self.chance.randrange(1, 9) * 1024
        return role(name, status=status, severity=severity, owner=self.chance.choice(("n1", "n2")), memory_mb=memory)

    def commit(self) -> None:
        """Change this cluster, or another one."""
        if self.chance.random() < 0.2:
            self.other.write(self.random_role(self.chance.choice(NAMES)))
            return
        names = self.chance.sample(NAMES, self.chance.randrange(1, 4))
        match self.chance.randrange(12):
            case 0:
                self.ledger.write(Node("n1", "N1", state=self.chance.choice((NodeState.UP, NodeState.DOWN))))
            case 1 | 2 | 3:
                self.ledger.write(gone=tuple(map(key, names)))
            case 4 if self.chance.random() < 0.3:
                self.ledger.begin_again()
            case 5 if self.chance.random() < 0.3:
                Ledger.objects.filter(cluster=self.ledger.id).update(
                    horizon=self.ledger.write(self.random_role(names[0]))
                )
            case _:
                self.ledger.write(*map(self.random_role, names))

    def step(self, page: OpenPage) -> None:
        """Send one page an update, delay it, or let it disconnect and return."""
        number = self.chance.random()
        if number < 0.3:
            return
        if number < 0.45:
            page.disconnect()
        page.update()

    def settle(self) -> None:
        """Send a heartbeat, after the second in which late lists are calculated."""
        for page in self.pages:
            for _ in range(4):
                self.now += 10
                if page.update():
                    break
            else:
                raise AssertionError("a page never gets up to date")


def run_seed(seed: int, administrator: User, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Run one seed and return the differences from newly loaded pages."""
    print(f"seed {seed}")
    run = BrowserRun(seed, administrator, monkeypatch)
    for _ in range(COMMITS):
        run.commit()
        run.now += run.chance.choice((0.1, 0.4, 2.0))
        for page in run.pages:
            run.step(page)
    run.settle()
    return [found for page in run.pages for found in page.differences(("lab", "attic"))]


@pytest.fixture
def administrator(db: None) -> User:
    return User.objects.create_superuser("alice")


@pytest.mark.thorough
@pytest.mark.parametrize("seed", [0, 1, 1064])  # 1064: a browser returns while its list is behind
def test_every_browser_ends_with_the_content_of_a_new_page(
    seed: int, administrator: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert not run_seed(seed, administrator, monkeypatch)


@pytest.mark.thorough
def test_a_browser_that_ignores_updates_is_detected(administrator: User, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Browser, "apply", lambda browser, html: None)
    assert run_seed(0, administrator, monkeypatch)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", [*range(2, 6), *range(1000, 1200)])
def test_every_browser_ends_with_the_content_of_a_new_page_in_many_runs(
    seed: int, administrator: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert not run_seed(seed, administrator, monkeypatch)
