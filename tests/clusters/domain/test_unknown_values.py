"""Memory, space and settings that were not read yet count neither as 0 nor as healthy."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clusters.domain import codec, forecast
from clusters.domain.incidents.conditions.problems import find_causes, is_healthy
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Disk, Node, Resource, Role, key_of
from clusters.domain.placement import choice as placement
from clusters.domain.placement.balancing import ProcessorUse, recommend
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.failover_load import failover_loads
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleState, RoleType
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.margin import single_failures
from tests.maintenance.domain.test_validation import find
from vms.domain import capacity
from vms.domain.hardware import Checkpoint, VirtualDisk
from vms.domain.items import HostOffer, OfflineAction, Power, VirtualMachine

GB = 1024
INFO = ClusterInfo("self", "C", "2025", votes=3, votes_needed=2, votes_present=3, survives=1, traits=(Trait.WINDOWS,))
FULL = Node("1", "N1", cpus=8, memory_mb=64 * GB, memory_used_mb=60 * GB)
UNREAD = Node("2", "N2", cpus=None, memory_mb=None, memory_used_mb=None)
FREE = Node("3", "N3", cpus=8, memory_mb=65 * GB, host_memory_mb=GB)
ROLE = Role("r", "VM", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="1", memory_mb=60 * GB)
MACHINE = VirtualMachine(
    "r", "VM", "r", power=Power.RUNNING, memory_mb=None, cpus=None, offline_action=OfflineAction.SHUT_DOWN,
    guest_shutdown=None, boot_order=None, dvd=None, start_action=None, stop_action=None, secure_boot=None,
    is_hardware_known=False,
)  # fmt: skip
VOLUME = Disk("d", "Volume", use=DiskUse.SHARED_VOLUME, capacity_mb=100 * GB, used_mb=None)


def cluster(*items):
    return State.of([INFO, FULL, UNREAD, ROLE, *items])


def test_a_node_with_unknown_memory_is_the_last_candidate_and_says_so():
    state = cluster(FREE, Resource("vm", "vm", "r", possible_owners=("1", "2", "3")))
    known, unknown = placement.rank(state, "r", {"1"}).candidates
    assert (known.node, known.free_after_mb, known.notes) == ("3", 4 * GB, ())
    assert (unknown.node, unknown.free_after_mb, unknown.notes[0].code) == ("2", None, "memory-may-not-suffice")
    assert placement.best(ROLE, Capacity(state), {"1"}) == "3"
    assert placement.best(ROLE, Capacity(state), {"1", "3"}) == "2"


def test_it_is_unknown_what_is_left_after_a_role_of_unknown_size():
    state = cluster(FREE, replace(ROLE, memory_mb=None))
    assert {candidate.free_after_mb for candidate in placement.rank(state, "r").candidates} == {None}


def test_no_shortage_is_claimed_and_no_load_is_estimated():
    state = cluster()
    assert not any(loss.stranded for loss in single_failures(state))
    assert failover_loads([FULL, UNREAD, FREE]) == {}
    assert capacity.unknown(state, 0).code == "memory-not-reported"


def test_no_move_is_recommended_to_a_node_with_unknown_memory():
    small = replace(ROLE, id="s", memory_mb=GB)
    use = ProcessorUse({"1": 0.99, "2": 0.0}, {"s": 1.0})
    state = cluster(small, replace(UNREAD, cpus=8))
    assert not list(recommend(state, use, lambda role: True))
    assert list(recommend(cluster(small, replace(FREE, id="2")), use, lambda role: True))


def test_a_forecast_has_no_figures_of_memory_and_says_why():
    before = cluster(FREE)
    after = before.with_changes([(key_of(ROLE), replace(ROLE, owner="2"))])
    found = forecast.compare(before, after, leaving={"1"})
    assert "forecast-memory-unknown" in [finding.code for finding in found.findings]
    assert (found.spaces, found.afterwards.fullest) == ((), "")


def test_unknown_use_of_a_volume_neither_opens_nor_ends_an_incident():
    state = cluster(VOLUME)
    assert not find_causes(state, {})
    assert not is_healthy(RuleCode.VOLUME_FULL, VOLUME, state)
    assert is_healthy(RuleCode.VOLUME_FULL, replace(VOLUME, used_mb=0), state)


@pytest.mark.parametrize(
    ("test", "code"),
    [
        ("node-processors", "found-value-not-reported"),
        ("node-memory", "found-value-not-reported"),
        ("memory-after-failure", "found-value-not-reported"),
        ("volume-space", "found-space-unknown"),
        ("heartbeats", "found-no-heartbeat-settings"),
        ("machine-switches", "found-machines-not-read"),
        ("machine-files", "found-machines-not-read"),
        ("machine-checkpoints", "found-machines-not-read"),
        ("machine-offline-actions", "found-machines-not-read"),
    ],
)
def test_validation_has_no_result(test, code):
    other = VirtualMachine("o", "Other", "o", disks=(VirtualDisk("a", "a.vhdx", "d"),))
    state = cluster(VOLUME, MACHINE, other, HostOffer("1", "N1"), HostOffer("2", "N2"))
    assert find(test, state) == [(ValidationVerdict.NOT_RUN, code)]


def test_unknown_values_stay_unknown_in_the_history():
    checkpoint = Checkpoint("c", "C", created_at=datetime(2026, 1, 1, tzinfo=UTC), has_memory=None)
    items = [UNREAD, VOLUME, replace(ROLE, memory_mb=None), replace(MACHINE, checkpoints=(checkpoint,))]
    assert [codec.decode(codec.encode(item)) for item in items] == items
