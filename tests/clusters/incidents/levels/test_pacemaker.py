"""The level, the incident and the alert of each condition, with recordings of a real Pacemaker cluster."""

import pytest

from clusters.contract.backend import MAIN_SOURCE, Source
from clusters.domain.messages import say
from tests.backends.pacemaker.recordings import state
from tests.clusters.incidents.levels.watch import DAY, HOUR, MINUTE, Watch
from tests.simulation.simulated_site import EVENING

pytestmark = pytest.mark.slow


@pytest.fixture
def watch(db, monkeypatch):
    found = Watch(monkeypatch, "pacemaker", EVENING)
    found.see(state("healthy"))
    found.wait(MINUTE)
    return found


@pytest.mark.parametrize("name", __import__("tests.backends.pacemaker.recordings", fromlist=["NAMES"]).NAMES)
def test_probe(watch, name):
    watch.see(state(name))
    watch.wait(MINUTE)
    first = (watch.level, watch.lines)
    watch.wait(2 * HOUR)
    print("PROBE", name, first, watch.level, watch.incidents, watch.alerts)
