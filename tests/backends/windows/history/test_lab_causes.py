"""In every scenario, a change that the console sees through the lab has the simulator's cause, or none."""

from datetime import timedelta
from pathlib import Path

import pytest

from tests.backends.windows.history.comparing import Comparison
from tests.winlab.lab import Lab

SCENARIOS = {path.stem: path for path in sorted((Path(__file__).parents[3] / "scenarios").glob("*.txt"))}

TOGETHER = "a user acts within seconds of a drain or failure, and Windows does not log what users do"
REPAIRED = "the simulator names the user who ended the fault as the cause of what follows"
INDISTINGUISHABLE = {
    "D11-a-role-that-was-moved-before-the-drain-stays": TOGETHER,
    "L02-a-creation-that-is-refused": TOGETHER,
    "S-a-node-without-power-does-not-finish-saving": TOGETHER,
    "S-one-of-several-dependencies-is-enough": TOGETHER,
    "S-resources-and-roles-are-removed": TOGETHER,
    "R04-a-quarantined-node-fails-while-its-machines-leave": REPAIRED,
    "R04-a-quarantined-node-is-shut-down": REPAIRED,
    "P07-pending-for-too-long": "the failure of a stop has the cause of that stop",
}
"""The scenarios in which a change gets another cause than in the simulator, and why."""

EXPLAINED = {
    "INCIDENT-a-role-that-fails": {"failover"},
    "R03-isolated-for-too-long": {"failover"},
    "P12-failback-at-once": {"failback"},
    "D11-a-resume-ends-when-the-roles-are-back": {"drain", "failback"},
}
"""Some causes of moves that the console must find."""


def compare(name, *, german=False, **faults):
    lab = Lab.scenario(SCENARIOS[name].read_text(), german=german)
    lab.set(**faults)
    return Comparison(lab)


@pytest.mark.slow
@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", SCENARIOS)
def test_a_change_has_the_cause_of_the_simulator_or_none(name):
    comparison = compare(name)
    assert bool(comparison.wrong()) is (name in INDISTINGUISHABLE), "\n".join(comparison.wrong())
    assert len({event.native_id for event in comparison.events}) == len(comparison.events)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", EXPLAINED)
def test_causes_and_events_do_not_depend_on_the_language_or_the_clocks_of_the_nodes(name):
    usual, other = compare(name), compare(name, german=True, clock_offset_s=-timedelta(minutes=4).total_seconds())
    assert usual.causes("owner") >= EXPLAINED[name]
    assert not usual.wrong()
    assert [change.cause for change, _ in other.found] == [change.cause for change, _ in usual.found]
    assert facts(other.events) == facts(usual.events)
    assert all(event.subject for event in usual.events)


def facts(events):
    return sorted((event.at, event.code, event.node, str(event.subject)) for event in events)
