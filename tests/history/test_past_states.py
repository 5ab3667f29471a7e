"""The state of an earlier moment is the same with and without stored states, after a clean-up, and after a reset."""

from datetime import UTC, datetime, timedelta
from random import Random
from zoneinfo import ZoneInfo

import pytest
from django.utils import timezone

from clusters.contract.backend import Observation
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.state import State
from clusters.domain.times.moments import parse_moment, whole_second
from clusters.ledger import lease, ledger, outages, stored_states
from clusters.ledger.pace import Pace
from clusters.ledger.past import states as past
from clusters.models import Change, Cluster, Ledger, StoredState
from clusters.operations import retention
from clusters.presenters.words.moments import clock_text

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


class History:
    """A cluster whose roles come, change and go."""

    def __init__(self) -> None:
        cluster = Cluster.objects.create(slug="lab", name="LAB", backend="simulator")
        ledger.create(cluster)
        self.id, self.chance = cluster.pk, Random(1)
        lease.acquire(self.id, "test", lease.clock())

    def observe(self, at: datetime, wall: datetime | None = None) -> State:
        names = self.chance.sample("abcdef", 4)
        roles = (Role(name, name, preferred_owners=tuple(self.chance.sample("xyz", 1))) for name in names)
        state, term = State.of([ClusterInfo("self", "LAB"), *roles]), Ledger.objects.get(cluster=self.id).term
        ledger.commit(self.id, term, Observation(at, state), (), wall or at, Pace())
        return state

    def state_at(self, at: datetime) -> State | None:
        past._state.cache_clear()
        snapshot = past.snapshot_at(self.id, at)
        return snapshot.state if snapshot else None

    def store_states(self) -> None:
        while stored_states.store_next(self.id):
            pass


@pytest.fixture
def history(monkeypatch: pytest.MonkeyPatch) -> History:
    monkeypatch.setattr(stored_states, "CHANGES_PER_STATE", 12)
    return History()


@pytest.mark.slow
def test_states_are_the_same_after_storing_and_cleaning_up(history: History) -> None:
    now = whole_second(timezone.now())
    states = {now - days * DAY: history.observe(now - days * DAY) for days in range(82, 0, -5)}
    assert {at: history.state_at(at + DAY) for at in states} == states
    history.store_states()
    assert StoredState.objects.count() > 3
    assert {at: history.state_at(at) for at in states} == states

    changes = Change.objects.count()
    retention.delete_old_records(history.id, now + 30 * DAY)

    assert Change.objects.count() < changes
    assert past.first_moment(history.id) == now - 60 * DAY
    assert history.state_at(now - 60 * DAY) == states[now - 62 * DAY]
    kept = {at: state if at > now - 60 * DAY else None for at, state in states.items()}
    assert {at: history.state_at(at) for at in states} == kept


def test_time_that_a_reset_clock_shows_twice_means_the_later_occasion(history: History) -> None:
    began = whole_second(timezone.now()) - 30 * DAY
    old = [history.observe(began + number * DAY, began + number * DAY / 100) for number in range(10)]
    ledger.reset(history.id)
    assert history.state_at(began + 9 * DAY) == old[9]
    new = history.observe(began + 5 * DAY, timezone.now())
    for _ in range(2):
        assert [history.state_at(began + days * DAY) for days in (4, 5, 8)] == [old[4], new, new]
        history.store_states()


def test_changes_of_released_versions_are_read(history: History) -> None:
    at = timezone.now() - DAY
    history.observe(at)
    after = {"$": "clusters.role", "id": "old", "name": "ol\u202ed", "badness": 4, "withdrawn": 1}
    Change.objects.create(cluster_id=history.id, seq=1, at=at, recorded_at=at, kind="role", key="old", after=after)

    state = history.state_at(at)

    assert state
    assert Role("old", "ol[U+202E]d", severity=4) in state.all(Role)


def test_time_in_which_the_console_was_off_is_an_outage(history: History) -> None:
    at = timezone.now() - DAY
    for seconds in (0, 10, 3600):
        history.observe(at + timedelta(seconds=seconds))
    found = [len(outages.during(history.id, at + timedelta(seconds=seconds))) for seconds in (5, 1800, 3601)]
    assert found == [0, 1, 0]


def test_moments_are_read_and_shown_in_the_zone_of_the_cluster() -> None:
    at, zone = datetime(2026, 10, 25, 0, 30, tzinfo=UTC), ZoneInfo("Europe/Amsterdam")
    for text in ("2026-10-25T00:30:00Z", " 2026-10-25t00:30:00.7z", "2026-10-25T02:30:00 02:00", "2026-10-25 02:30"):
        assert parse_moment(text, zone) == at
    assert [parse_moment(text) for text in ("", "soon", "9999-12-31T23:59:59Z")] == [None] * 3
    shown = [clock_text(at + timedelta(hours=hours), zone.key) for hours in range(3)]
    assert shown == ["02:30:00 CEST", "02:30:00 CET", "03:30:00"]
