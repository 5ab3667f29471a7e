import pytest

from tests.clusters.incidents.levels.pacemaker_watch import PacemakerWatch
from tests.clusters.incidents.levels.watch import HOUR, MINUTE, LabWatch


@pytest.fixture(params=["simulator", "windows"])
def calm_watch_of(request, db, monkeypatch):
    """Return a function that watches the cluster of a scenario, after checking that it has no problem."""

    def watch_of(setup):
        watch = LabWatch(monkeypatch, request.param, setup)
        watch.wait(HOUR + 10 * MINUTE)
        watch.assert_calm()
        return watch

    return watch_of


@pytest.fixture
def pacemaker(db, monkeypatch, tmp_path):
    return PacemakerWatch(monkeypatch, tmp_path)
