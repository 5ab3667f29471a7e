"""All files in tests/scenarios run as written, and every behaviour has one."""

import re
from pathlib import Path

import pytest

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario.language import ScenarioError, parse
from clustermgr.backends.simulator.scenario.runner import run

FOLDER = Path(__file__).parents[2] / "scenarios"
FILES = sorted(FOLDER.glob("*.txt"))
RANGES = {"F": 24, "P": 25, "D": 15, "Q": 15, "R": 7, "C": 16, "L": 6}
REQUIRED = [f"{letter}{number:02}" for letter, last in RANGES.items() for number in range(1, last + 1)]


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", FILES, ids=lambda path: path.stem)
def test_a_scenario_gives_the_written_output(path: Path) -> None:
    text = path.read_text(encoding="utf-8")
    result = run(parse(text), VIRTUAL_MACHINES, VOCABULARY)
    assert not result.failures, "\n".join(result.failures)


def test_every_behaviour_has_a_scenario() -> None:
    behaviours = {path.name.partition("-")[0] for path in FILES}
    assert not [behaviour for behaviour in REQUIRED if behaviour not in behaviours]


def test_every_scenario_begins_with_an_explanation() -> None:
    assert not [path.name for path in FILES if not path.read_text(encoding="utf-8").startswith("# ")]


def test_file_names_describe_the_scenario() -> None:
    assert not [path.name for path in FILES if not re.fullmatch(r"[A-Z]+\d*(-[a-z0-9]+)+\.txt", path.name)]


@pytest.mark.parametrize("more", ["cluster profile=2008R2 nodes=17", "cluster profile=2008R2 nodes=16\nnode N17"])
def test_the_number_of_nodes_of_a_version_is_limited(more: str) -> None:
    with pytest.raises(ScenarioError, match="a cluster of Windows Server 2008 R2 has 16 nodes at most"):
        run(parse(f"{more}\n----\nok\n"), VIRTUAL_MACHINES, VOCABULARY)


def test_an_expectation_that_is_always_true_is_refused() -> None:
    with pytest.raises(ScenarioError, match='must be followed by "event", not by runs'):
        run(parse("cluster nodes=2\n----\nok\n\nrun 1s\nexpect no runs web01 N1\n----\n"), VIRTUAL_MACHINES, VOCABULARY)
