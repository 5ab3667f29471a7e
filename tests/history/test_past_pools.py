"""The page Pools at an earlier moment."""

import pytest

from clustermgr.backends.simulator.pools.repairs import STEP_MS
from tests.history.observed_cluster import ObservedCluster, texts
from tests.winlab.script import Script

CLUSTER = "cluster profile=2019 nodes=4 witness=share\npool S2D drives=4\ncsv vol1\n----\nok"


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_a_repair_is_shown_as_it_was(monkeypatch):
    run = ObservedCluster(Script.of_scenario(CLUSTER).cluster, monkeypatch)
    run.request("fail drive N2-D1")
    run.advance(600)
    run.request("heal")
    for _ in range(6):
        run.advance(STEP_MS // 1000)
    at, then = run.at, texts(run.page("pools/"), ("pools",))
    run.advance(1800)
    assert "The repair ends at about" in " ".join(then)
    assert "All volumes are healthy." in run.page("pools/")
    assert texts(run.page("pools/", at), ("pools",)) == then
