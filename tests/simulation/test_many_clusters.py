"""Pages of a console with many clusters: what is kept of a cluster until it changes never makes a page outdated.

Users with different permissions and languages keep pages open for days, while clusters change, are added, renamed,
disabled and removed, permissions change, and old records are deleted."""

import json
import re
from collections.abc import Iterator
from datetime import timedelta
from random import Random

import pytest
from django.contrib.auth.models import User
from django.test import Client
from pytest_django.fixtures import Settings

from clustermgr.connections.services import registration
from clustermgr.walls.models import Wall
from clusters.models import Cluster, Grant
from clusters.operations import retention
from tests.simulation.open_pages import OpenPage
from tests.simulation.simulated_site import SimulatedCluster, Site
from tests.support.live_caches import start_with_empty_caches
from tests.support.process_memory import forget_everything

CLUSTERS = 20
ROUNDS = 8
PAUSES = [timedelta(seconds=5), timedelta(minutes=3), timedelta(hours=2), timedelta(hours=11)]
PLACES = ("", "", "roles/", "roles/?sel=VM-0001", "nodes/?view=list", "events/", "operations/", "break/", "disks/",
          "roles/VM-0001", "roles/VM-0001?tab=history", "roles/VM-0001/screen/", "nodes/?view=board")  # fmt: skip
CHANGING = re.compile(r'name="server-time" content="[^"]*"|name="csrfmiddlewaretoken" value="\w+"|"X-CSRFToken": "\w+"')


class ConsoleRun:
    """A console with its users and their open pages, for one seed."""

    def __init__(self, seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
        print(f"seed {seed}")
        self.chance, self.seconds = Random(seed), 0.0
        start_with_empty_caches(monkeypatch, lambda: self.seconds)
        self.administrator = User.objects.create_superuser("alice")
        self.user = User.objects.create_user("bob")
        self.site = Site(self.chance, self.administrator, CLUSTERS, monkeypatch)
        for cluster in self.site.clusters[::2]:
            self.grant(cluster)
        self.pages = [
            OpenPage(user, language, address)
            for user, language in ((self.administrator, "en"), (self.user, "nl"))
            for address in ("/", "/incidents/", "/handover/", self.address(user))
        ]
        Wall.objects.create(name="Room", slug="room")
        self.wall = OpenPage(self.administrator, "en", "/wall/room/")

    def address(self, user: User) -> str:
        """Return the address of some page of a cluster that the user may see."""
        visible = Cluster.objects.filter(enabled=True)
        if user == self.user:
            visible = visible.filter(grants__user=user)
        slug = self.chance.choice(list(visible.order_by("slug").values_list("slug", flat=True)))
        return f"/clusters/{slug}/{self.chance.choice(PLACES)}"

    def grant(self, cluster: SimulatedCluster) -> None:
        """Make the user a reader or an operator of the cluster."""
        tier = self.chance.choice((Grant.Tier.READER, Grant.Tier.OPERATOR))
        Grant.objects.update_or_create(cluster=cluster.cluster, user=self.user, defaults={"tier": tier})

    def configure(self) -> None:
        """Change clusters or permissions, as an administrator does."""
        chosen = self.chance.choice(self.site.clusters)
        match self.chance.randrange(8):
            case 0:
                self.site.add()
            case 1:
                self.site.remove(chosen)
            case 2:
                self.rename(chosen.cluster)
            case 3 | 4:
                registration.set_enabled(chosen.cluster, not chosen.cluster.enabled)
            case 5:
                Grant.objects.filter(cluster=chosen.cluster).delete()
            case _:
                self.grant(chosen)

    def rename(self, cluster: Cluster) -> None:
        """Give the cluster another name on its administration page."""
        client = Client()
        client.force_login(self.administrator)
        options = json.dumps(cluster.options)
        fields = {"name": f"{self.chance.choice('ABC')}-{cluster.name}", "backend": "simulator", "options": options}
        inline = {f"grants-{name}": "0" for name in ("TOTAL_FORMS", "INITIAL_FORMS")}
        enabled = {"enabled": "on"} if cluster.enabled else {}
        address = f"/admin/clusters/cluster/{cluster.pk}/change/"
        answer = client.post(address, {**fields, **inline, **enabled, "time_zone": "UTC"})
        assert answer.status_code == 302

    def pass_time(self) -> None:
        """Let time pass, observe some of the clusters, and delete old records as the controllers do."""
        self.site.now += self.chance.choice(PAUSES)
        for cluster in self.chance.sample(self.site.clusters, len(self.site.clusters) // 3):
            cluster.observe(self.site.now)
            retention.delete_old_records(cluster.cluster.pk, self.site.now)

    def update_pages(self) -> None:
        """Update most pages. Some lose their connection first."""
        self.seconds += self.chance.choice((0.1, 2.0))
        for page in self.pages:
            if self.chance.random() < 0.2:
                page.disconnect()
            if self.chance.random() < 0.7:
                page.update()
        self.wall.update()

    def settle(self) -> None:
        """Bring all pages up to date."""
        for page in (*self.pages, self.wall):
            for _ in range(5):
                self.seconds += 10
                if page.update():
                    break
            else:
                raise AssertionError("a page never gets up to date")

    def differences(self) -> Iterator[str]:
        """Return where kept results differ from new ones, and open pages from newly loaded ones."""
        allowed = [page for page in self.pages if not page.is_forbidden]
        addresses = [(page, address) for page in allowed for address in {page.browser.address, self.address(page.user)}]
        kept = [content(page, address) for page, address in addresses]
        for (page, address), before in zip(addresses, kept, strict=True):
            forget_everything()
            fresh = content(page, address)
            yield from (f"{address}: kept {old} instead of {new}" for old, new in unequal_lines(before, fresh))
            if content(page, address) != fresh:
                yield f"{address}: the second page differs"
        slugs = list(Cluster.objects.values_list("slug", flat=True))
        for page in (*allowed, self.wall):
            yield from page.differences(slugs)


def content(page: OpenPage, address: str) -> str:
    """Return a newly loaded page, without what differs in each answer."""
    answer = page.browser.client.get(address)
    assert answer.status_code == 200, (address, answer.status_code)
    return CHANGING.sub("", answer.content.decode())


def unequal_lines(before: str, after: str) -> Iterator[tuple[str, str]]:
    """Return the lines that differ."""
    pairs = zip(before.replace(">", ">\n").splitlines(), after.replace(">", ">\n").splitlines(), strict=False)
    return (pair for pair in pairs if pair[0] != pair[1])


def run_seed(seed: int, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Run one seed and return all differences."""
    run = ConsoleRun(seed, monkeypatch)
    for _ in range(ROUNDS):
        run.site.work()
        if run.chance.random() < 0.5:
            run.configure()
        run.pass_time()
        run.update_pages()
    run.settle()
    return list(run.differences())


@pytest.fixture(autouse=True)
def short_history(db: None, settings: Settings) -> None:
    """Delete records after a day, so that some are deleted in each run, and keep users signed in."""
    settings.HISTORY_DAYS = 1
    settings.SESSION_COOKIE_AGE = 100 * 86_400


@pytest.mark.thorough
def test_pages_of_many_clusters_show_what_new_pages_show(monkeypatch: pytest.MonkeyPatch) -> None:
    assert not run_seed(0, monkeypatch)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(1000, 1100))
def test_pages_of_many_clusters_show_what_new_pages_show_in_many_runs(
    seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert not run_seed(seed, monkeypatch)
