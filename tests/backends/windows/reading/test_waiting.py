"""Waiting for changes: without notifications, with rounded time limits, and between the reads of a procedure."""

import math
from types import SimpleNamespace

import pytest

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting import search_pace
from clustermgr.backends.windows.observing.timing import Timing
from clusters.domain.items import Node, Role
from clusters.domain.states import NodeState, RoleState
from tests.backends.windows.connecting import until
from tests.backends.windows.observed_lab import observed
from tests.winlab.lab import Lab
from tests.winlab.server.session import Session


@pytest.mark.thorough
async def test_the_watch_finds_changes_that_nothing_announces(winlab):
    async with observed(lab := winlab(nodes=2)) as console:
        lab.set(raises_events=False)
        lab.run("stop VM-0001\nsettle")
        await until(lambda: console.find(Role, "VM-0001").state is RoleState.OFFLINE)
        lab.run("pause N2\nsettle")
        await until(lambda: console.find(Node, "N2").state is NodeState.PAUSED)


@pytest.mark.thorough
@pytest.mark.parametrize("rounded", [math.floor, math.ceil])
async def test_the_watch_survives_a_late_beat_if_windows_rounds_its_time_limit(winlab, monkeypatch, rounded):
    fetch, limits = Session.fetch, []

    def rounding(session, key, wait_s, size):
        limits.append(wait_s)
        return fetch(session, key, rounded(wait_s), size)

    monkeypatch.setattr(Session, "fetch", rounding)
    usual = Timing()
    async with observed(lab := winlab(nodes=2), patience_s=usual.patience_s, heartbeat_s=usual.heartbeat_s) as console:
        watch = console.backend._observer._watch
        lab.set(hanging={"beat"})
        limits.clear()
        await until(lambda: sum(limit != int(limit) for limit in limits) >= 2)
        lab.set(hanging=())
        lab.run("stop VM-0001\nsettle")
        await until(lambda: console.find(Role, "VM-0001").state is RoleState.OFFLINE)
        assert watch.is_live


@pytest.mark.parametrize(
    ("took_s", "after_s", "change", "is_notified", "may_rest"),
    [
        (1, 19, "stop VM-0001", True, True),
        (1, 21, "", True, False),
        (60, 31, "", True, False),
        (1, 4, "pause N2", True, False),
        (1, 4, "", False, False),
    ],
)
def test_a_slow_search_rests_until_a_node_changes(monkeypatch, took_s, after_s, change, is_notified, may_rest):
    lab = Lab.sized(nodes=2, machines=2)
    seen = lab.database.state
    lab.run(f"{change}\nsettle")
    monkeypatch.setattr(clock, "monotonic", iter([0, after_s]).__next__)
    observer = SimpleNamespace(state=lab.database.state, is_notified=is_notified)
    assert search_pace.SearchPace(observer, Timing(), seen, took_s).may_rest() is may_rest
