"""The clock is ahead for a while and is then corrected: nothing that was stored meanwhile does lasting harm."""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from random import Random

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.alerts.models import Silence
from clustermgr.alerts.worker.alerts import AlertWorker
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching as runs
from clustermgr.walls.models import PairingCode, Screen, Wall
from clustermgr.walls.services import pairing
from clusters.access.signin import PROVED_AT
from clusters.domain.commands import PauseNode
from clusters.ledger import clocks, snapshots
from clusters.ledger.pace import Pace
from clusters.models import Cluster, Inquiry, Ledger
from clusters.operations import inquiries, retention
from tests.accounts.pages.test_password_confirmation import TURN_OFF
from tests.accounts.pages.test_sign_in import RIGHT, guess, sign_in
from tests.support import sample_cluster
from tests.walls.pages.test_pairing import approve, pair, request_code, shown_code
from vms.screens import tickets

SEED = 2026
PLAN = "/clusters/ams/patching/"


class Clock:
    """The clock of the console, which tests set."""

    def __init__(self) -> None:
        self._now, self.offset = timezone.now, timedelta()

    def __call__(self) -> datetime:
        return self._now() + self.offset


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    clock = Clock()
    monkeypatch.setattr(timezone, "now", clock)
    return clock


def leaps() -> list[timedelta]:
    """Return by how much the clock is ahead: an hour, as after a start with local time, and other intervals."""
    chance = Random(SEED)
    return [timedelta(hours=1), *(timedelta(minutes=chance.randrange(60, 600_000)) for _ in range(3))]


@pytest.fixture(params=leaps(), ids=str)
def ahead(request: pytest.FixtureRequest, clock: Clock) -> Callable[[bool], None]:
    """Return a function that puts the clock ahead (True) or corrects it."""

    def put(is_ahead: bool) -> None:
        clock.offset = request.param if is_ahead else timedelta()

    return put


Ahead = Callable[[bool], None]


@pytest.fixture
def root(cluster: Cluster) -> Client:
    Wall.objects.create(name="Operations room", slug="room")
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


@pytest.mark.thorough_variants
def test_users_can_sign_in(db: None, ahead: Ahead) -> None:
    User.objects.create_user("erin", password=RIGHT)
    ahead(True)
    assert sign_in(Client(), RIGHT).status_code == 302
    guess(5)
    ahead(False)
    assert sign_in(Client(), RIGHT).status_code == 302
    # Wrong passwords count again.
    guess(5)
    assert sign_in(Client(), RIGHT).status_code == 429


def test_a_password_is_not_valid_for_longer(alice: Client, ahead: Ahead) -> None:
    ahead(True)
    alice.force_login(User.objects.get(username="alice"))
    assert alice.session[PROVED_AT]
    ahead(False)
    if (answer := alice.get(TURN_OFF)).status_code == 302:  # the session has ended
        assert "/accounts/login/" in answer["Location"]
    else:
        assert 'type="password"' in answer.content.decode()


@pytest.mark.slow_variants
def test_a_screen_keeps_its_wall(root: Client, ahead: Ahead) -> None:
    screen = Client()
    pair(root, screen)
    Ledger.objects.update(cleaned_at=timezone.now())
    for is_ahead in (True, False):
        ahead(is_ahead)
        assert screen.get("/wall/", follow=True).redirect_chain[-1][0] == "/wall/room/"
        request_code(screen)
    assert not PairingCode.objects.exists()
    assert abs(Screen.objects.get().seen_at - timezone.now()) < timedelta(minutes=1)


def test_a_screen_without_use_still_loses_its_access(root: Client, clock: Clock) -> None:
    screen = Client()
    pair(root, screen)
    clock.offset = timedelta(days=91)
    Ledger.objects.update(cleaned_at=timezone.now())
    assert screen.get("/wall/").status_code == 200  # a new code


@pytest.mark.thorough_variants
@pytest.mark.slow
def test_new_screens_can_be_connected(root: Client, ahead: Ahead) -> None:
    screen = Client()
    ahead(True)
    old = shown_code(screen)
    for _ in range(pairing.MAX_CODES_PER_NETWORK - 1):
        request_code(Client())
    ahead(False)
    assert shown_code(screen) != old
    assert "not valid" in root.post("/walls/find/", {"code": old}).content.decode()
    assert approve(root, shown_code(screen)).status_code == 302
    assert request_code(screen).headers["Location"] == "/wall/room/"


def test_silences_are_kept(cluster: Cluster, ahead: Ahead) -> None:
    now = timezone.now()
    Silence.objects.create(cluster=cluster, begins_at=now, ends_at=now + timedelta(days=1), created_by_name="root")
    retention.clean_up(cluster.pk, now)
    Ledger.objects.update(keep_until=None)  # the console has been running for weeks
    for is_ahead in (True, False):
        ahead(is_ahead)
        # In both orders, because the alerts and the controllers of a process start at the same time.
        AlertWorker()._compose()
        retention.clean_up(cluster.pk, timezone.now())
        AlertWorker()._compose()
    assert Silence.objects.exists()


@pytest.mark.slow_variants
def test_forecasts_can_be_requested(cluster: Cluster, root: Client, ahead: Ahead) -> None:
    user = User.objects.get()
    ahead(True)
    for number in range(inquiries.MAX_OPEN):
        inquiries.request_forecast(cluster, (PauseNode(f"n{number}"),), user, timezone.now())
    ahead(False)
    inquiries.request_forecast(cluster, (PauseNode("ams-hv01"),), user, timezone.now())
    assert Inquiry.objects.count() == inquiries.MAX_OPEN + 1


def test_a_ticket_for_a_screen_expires(cluster: Cluster, root: Client, ahead: Ahead) -> None:
    user = User.objects.get()
    ahead(True)
    ticket, used = (tickets.issue(cluster, "dc-01", user, "a-session") for _ in range(2))
    assert tickets.use(used, "a-session", cluster, "dc-01")
    ahead(False)
    assert tickets.use(ticket, "a-session", cluster, "dc-01") is None


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("hours", "is_real"), [(0, True), (4, True), (4, False)])
def test_a_patching_run_begins_after_its_delay(
    cluster: Cluster, alice: Client, ahead: Ahead, hours: int, is_real: bool
) -> None:
    if is_real:
        info = snapshots.current(cluster.pk).state.cluster
        sample_cluster.store(cluster, instead=(replace(info, traits=()),))
    ahead(True)
    alice.force_login(User.objects.get(username="alice"))
    alice.post(PLAN, {"node": ["ams-hv01"], "delay": str(hours)})
    ahead(False)
    runs.step(PatchingRun.objects.get())
    now = clocks.present_time(cluster.pk, snapshots.current(cluster.pk), timezone.now())
    begins_at = runs.run_of(PatchingRun.objects.get()).begins_at
    assert abs(begins_at - now - timedelta(hours=hours)) < timedelta(minutes=2)


def test_progress_is_stored_again(ahead: Ahead) -> None:
    pace = Pace()
    ahead(True)
    assert pace.is_operation_due("a", timezone.now())
    pace.record([], timezone.now())
    ahead(False)
    assert pace.is_operation_due("a", timezone.now())
