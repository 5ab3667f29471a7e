"""In every scenario, nodes, drains, resources and roles change only as the tables of `lifecycle` allow."""

from pathlib import Path

import pytest

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.server.backend_table import run_scenario
from clusters.domain.items import Item, key_of
from tests.simulation.state_changes import illegal_changes
from tests.support.source_code import ROOT

SCENARIOS = sorted((ROOT / "tests" / "scenarios").glob("*.txt"))


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", SCENARIOS, ids=lambda path: path.stem)
def test_every_state_change_is_in_the_tables(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    illegal: list[str] = []
    put = Engine.put

    def checked_put(engine: Engine, item: Item) -> None:
        before = engine.facts.get(key_of(item))
        if before is not None:
            illegal.extend(illegal_changes(before, item, engine.now))
        put(engine, item)

    complete = building.complete

    def completed(engine: Engine) -> Engine:
        complete(engine)
        illegal.clear()  # creating the cluster is not checked
        return engine

    monkeypatch.setattr(Engine, "put", checked_put)
    monkeypatch.setattr(building, "complete", completed)
    run_scenario(path.read_text(encoding="utf-8"))
    assert not illegal
