"""Heartbeats make the data of a Windows cluster current only up to the oldest change that was not read."""

from itertools import count

import pytest

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing import freshness
from clustermgr.backends.windows.reads import Part


@pytest.fixture
def now(monkeypatch):
    """A clock that advances by a millisecond whenever it is read."""
    ticks = count(1)
    monkeypatch.setattr(clock, "monotonic", lambda: next(ticks) / 1000)
    return clock.monotonic


@pytest.fixture
def data(now):
    created = freshness.Freshness()
    created.confirm(Part.CLUSTER, now())
    return created


def is_current(data, now):
    before = now()
    data.beat()
    return data.known_until > before


def test_a_change_that_is_announced_during_a_read_needs_another_one(data, now):
    data.announce(Part.GROUPS)
    began = now()
    data.announce(Part.GROUPS)
    data.confirm(Part.GROUPS, began)
    assert not is_current(data, now)
    data.confirm(Part.GROUPS, now())
    assert is_current(data, now)


def test_after_a_failed_read_of_roles_only_a_complete_read_helps(data, now):
    data.announce(Part.GROUPS)
    data.give_up_groups()
    data.confirm(Part.GROUPS, now())
    assert not is_current(data, now)
    data.confirm(Part.CLUSTER, now())
    assert is_current(data, now)
