"""A scenario gives the same state in the simulator and through the tables of the lab, after each line."""

from functools import cache

import pytest

from clusters.backends.windows.reads import Part, Read
from clusters.domain.changes import diff
from tests.backends.windows.lab_comparison import FOLDER, SCENARIOS, VERSIONS, lab_of, steps
from tests.backends.windows.lab_reader import LabReader
from tests.backends.windows.unreported import ALLOWED, unexplained
from tests.winlab.lab import Lab

SELECTION = (
    "C03-maintenance-of-an", "D04-a-migration-is-can", "F04-live-migration-is-", "F21-settings-changed-o",
    "P08-the-failover-thres",
)  # fmt: skip
"""The beginnings of the names of those that are among the fast tests."""
EXAMPLES = ()
"""Together with the demo cluster, these scenarios have every listed difference."""


@cache
def compare(path, version):
    """Return the fields with allowed differences; None if the version cannot have this cluster."""
    lab, used = lab_of(path, version), set()
    if lab is None:
        return None
    for number, reader in steps(lab):
        wrong, allowed = unexplained(lab, reader)
        assert not wrong, f"after line {number}"
        used |= allowed
        if reader.members():
            restarted = LabReader(lab, reader.state)
            restarted.read(Read(Part.CLUSTER))
            assert not diff(reader.state, restarted.state), f"a restart after line {number}"
    before = reader.state
    reader.read_everything()
    assert not diff(before, reader.state), "a read without a change"
    return used


def compare_demo():
    lab = Lab.sample()
    reader = LabReader(lab)
    reader.read_everything()
    return unexplained(lab, reader)


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize(
    "path",
    [
        pytest.param(path, id=path.stem, marks=() if path.name.startswith(SELECTION) else pytest.mark.simulation)
        for path in SCENARIOS
    ],
)
def test_a_scenario_gives_the_same_state(path, version):
    if compare(path, version) is None:
        assert version != VERSIONS[-1]
        pytest.skip("this version lacks a feature of the cluster")


@pytest.mark.simulation
def test_every_listed_difference_occurs():
    used = compare_demo()[1].union(*(compare(FOLDER / f"{name}.txt", version) for name, version in EXAMPLES))
    assert not ALLOWED.keys() - used


def test_the_demo_cluster_has_the_same_state():
    assert not compare_demo()[0]
