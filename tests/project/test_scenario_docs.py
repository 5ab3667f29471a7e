"""docs/reference/scenarios.md is correct: its examples run, and every word of the language is described."""

import re

import pytest

from clustermgr.backends.simulator.cluster.settings import RESOURCE, ROLE
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import expecting
from clustermgr.backends.simulator.scenario.cluster_verbs import CLUSTER
from clustermgr.server.backend_table import run_scenario
from clusters.domain.faults import FaultType
from tests.support.source_code import ROOT

DOCUMENT = (ROOT / "docs/reference/scenarios.md").read_text(encoding="utf-8")
EXAMPLES = re.findall(r"```scenario\n(.*?)```", DOCUMENT, flags=re.DOTALL)
WAITS = ("run", "settle", "cancel", "cluster", "patch")


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda text: text.splitlines()[0][2:30])
def test_an_example_gives_the_documented_output(example: str) -> None:
    result = run_scenario(example)
    assert not result.failures, "\n".join(result.failures)
    assert result.text.strip() == example.strip()


def test_there_are_two_examples() -> None:
    assert len(EXAMPLES) == 2


def test_every_scenario_verb_is_documented() -> None:
    verbs = {*CLUSTER.setup, *CLUSTER.commands, *VOCABULARY.setup, *VOCABULARY.commands, *WAITS}
    assert not {verb for verb in verbs if not re.search(rf"`{verb}\b", DOCUMENT)}


def test_every_object_that_can_be_set_is_documented() -> None:
    targets = {*VOCABULARY.targets, "role", "resource", "disk", "node", "cluster", "witness"}
    assert not {target for target in targets if f"`set {target} " not in DOCUMENT}
    assert not {name for name in {*ROLE, *RESOURCE} if not re.search(rf"`{name}\b", DOCUMENT)}


def test_every_fault_is_documented() -> None:
    assert not {fault for fault in FaultType if f"`{fault}`" not in DOCUMENT}


def test_every_expectation_is_documented() -> None:
    assert not {form for form in expecting.FORMS if f"`expect {form} " not in DOCUMENT}
