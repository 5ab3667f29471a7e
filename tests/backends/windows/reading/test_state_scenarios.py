"""A scenario gives the same state in the simulator and through the tables of the lab, after each line."""

from dataclasses import replace
from functools import cache

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.editions import MAY_BE_AZURE_LOCAL
from clusters.domain.items import Resource, key_of
from clusters.domain.observing.changes import diff
from clusters.domain.states import ResourceState
from tests.backends.windows.lab_comparison import COMPLETE, FOLDER, VERSIONS, lab_of, steps
from tests.backends.windows.lab_reader import LabReader
from tests.backends.windows.unreported import ALLOWED, unexplained
from tests.winlab.lab import Lab
from vms.domain.items import Power, VirtualMachine

SELECTION = (
    "C03-maintenance", "D04-a-migration", "F04-live-migration", "F21-settings", "P08-the-failover-threshold",
)  # fmt: skip
"""The beginnings of the names of those that are among the fast tests."""
EXAMPLES = (
    ("C03-maintenance-of-an-ordinary-disk", "2025"),
    ("D10-all-nodes-are-drained", "2025"),
    ("F04-a-disconnected-target-gets-nothing", "2025"),
    ("F22-settings-changed-through-the-cluster", "2012R2"),
    ("INCIDENT-an-isolated-node-gets-worse", "2025"),
    ("INCIDENT-settings-changed-outside", "2025"),
    ("L01-the-life-of-a-machine", "2025"),
    ("L02-a-creation-that-is-refused", "2012R2"),
    ("L05-disks-move-while-the-machine-runs", "2025"),
    ("P18-a-single-possible-owner", "2025"),
    ("POOL-a-drive-and-two-nodes", "2025"),
    ("POOL-nodes-are-evicted-and-added", "2025"),
    ("Q14-disk-only-the-disk-decides", "2025"),
    ("R04-a-quarantined-node-is-shut-down", "2025"),
    ("R07-a-machine-that-loses-its-storage-waits", "2012R2"),
    ("REPLICA-a-test-machine-stays-with-its-replica", "2025"),
    ("S-a-disk-that-is-offline-can-fail", "2025"),
    ("S-a-start-that-is-interrupted-has-failed", "2012R2"),
    ("S-nodes-are-added-also-after-an-eviction", "2025"),
    ("S-values-that-only-scenarios-set", "2025"),
    ("S-versions-before-2016-do-not-balance", "2012R2"),
)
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
            before, after = (without_guesses(one.state) for one in (reader, restarted))
            assert not diff(before, after), f"a restart after line {number}"
    before = reader.state
    reader.read_everything()
    assert not diff(before, reader.state), "a read without a change"
    return used


def without_guesses(state):
    """Until the hosts are read after a restart, the nodes of a pool may run Azure Local, and a machine whose resource
    waits to come online may be starting."""
    nodes = (replace(n, remarks=tuple(one for one in n.remarks if one != MAY_BE_AZURE_LOCAL)) for n in state.nodes())
    pending = {resource.role for resource in state.all(Resource) if resource.state is ResourceState.ONLINE_PENDING}
    waiting = (vm for vm in state.all(VirtualMachine) if vm.role in pending and vm.power is Power.OFF)
    machines = (replace(vm, power=Power.STARTING) for vm in waiting)
    return state.with_changes((key_of(item), item) for item in (*nodes, *machines))


def compare_demo():
    lab = Lab.sample()
    reader = LabReader(lab)
    reader.read_everything()
    return unexplained(lab, reader)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.parametrize(
    "path",
    [
        pytest.param(path, id=path.stem, marks=() if path.name.startswith(SELECTION) else pytest.mark.thorough)
        for path in COMPLETE
    ],
)
def test_a_scenario_gives_the_same_state(path, version):
    if compare(path, version) is None:
        assert version != VERSIONS[-1]
        pytest.skip("this version lacks a feature of the cluster")


@pytest.mark.thorough
def test_every_listed_difference_occurs():
    used = compare_demo()[1].union(*(compare(FOLDER / f"{name}.txt", version) for name, version in EXAMPLES))
    assert sorted(ALLOWED.keys() - used) == []


@pytest.mark.slow
def test_the_demo_cluster_has_the_same_state():
    assert not compare_demo()[0]
