"""What differs between two states, which differences make a cluster weaker, and how moments are named."""

from dataclasses import replace
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from clusters.domain.affinity import AffinityRule, Strength
from clusters.domain.items import ClusterInfo, Interface, Node, Resource, Role, Witness, key_of
from clusters.domain.state import State
from clusters.domain.states import NetworkState, NodeState, RoleState, WitnessKind, WitnessState
from clusters.domain.times.comparison.differences import differences
from clusters.domain.times.comparison.periods import read_moment
from clusters.domain.times.comparison.weakness import weaknesses
from vms.domain.hardware import NetworkAdapter, VirtualDisk
from vms.domain.items import VirtualMachine

INFO = ClusterInfo("self", "C", survives=1, properties=(("SameSubnetDelay", "1000"), ("BlockCacheSize", "0")))
N1, N2 = (Node(name, name, memory_mb=100) for name in ("n1", "n2"))
WITNESS = Witness("witness", "W", WitnessKind.CLOUD, vote=1)
WEB = Role("web", "web", state=RoleState.ONLINE, status="running", owner="n1", memory_mb=40)
SQL = replace(WEB, id="sql", name="sql", owner="n2")
PARTS = Resource("web-1", "one", "web"), Resource("web-2", "two", "web")
MACHINE = VirtualMachine(
    "web", "web", "web", memory_mb=40, disks=(VirtualDisk("d", "d"),), adapters=(NetworkAdapter("a"),)
)
BEFORE = State.of((INFO, N1, N2, WITNESS, WEB, SQL, *PARTS, MACHINE))


def changed(*items, without=()):
    return BEFORE.with_changes([*((key_of(item), item) for item in items), *((key_of(item), None) for item in without)])


def listed(after):
    return {(one.subject.id, one.field, one.topic) for one in differences(BEFORE, after) if not one.is_unread}


def weaker(after, before=BEFORE):
    found = weaknesses(before, after, differences(before, after))
    return {(one.subject.id, one.field): reason for one, reason in found.items()}


def test_each_field_is_a_difference_in_its_group():
    after = changed(
        replace(INFO, properties=(("SameSubnetDelay", "2000"), ("BlockCacheSize", "0"))),
        replace(WEB, owner="n2", priority=3000),
        replace(MACHINE, cpus=8),
        replace(N1, state=NodeState.PAUSED, paused=True),
    )
    assert listed(after) == {
        ("self", "properties.SameSubnetDelay", "settings"), ("web", "priority", "settings"), ("web", "owner", "owners"),
        ("web", "cpus", "hardware"), ("n1", "paused", "nodes"),
    }  # fmt: skip


def test_figures_that_change_by_themselves_are_no_difference():
    used = replace(
        MACHINE, disks=(VirtualDisk("d", "d", used_mb=5),), adapters=(NetworkAdapter("a", addresses=("x",)),)
    )
    assert not listed(changed(used, replace(N1, memory_used_mb=7), replace(WEB, progress=5)))


def test_hardware_that_was_not_read_is_not_shown_as_removed():
    after = changed(replace(MACHINE, disks=(), is_hardware_known=False, memory_mb=None), replace(N1, memory_mb=None))
    assert not listed(after)
    assert {"disks", "memory_mb"} <= {one.field for one in differences(BEFORE, after)}


def test_adapters_that_go_down_with_their_node_are_not_listed():
    adapter = Interface("i", "i", "n1", "net")
    down = replace(adapter, state=NetworkState.UNAVAILABLE)
    assert [one.item for one in differences(changed(adapter), changed(down))] == [down]
    lost = replace(N1, state=NodeState.DOWN)
    assert [one.item for one in differences(changed(adapter), changed(down, lost))] == [lost]


def test_a_removed_role_is_one_difference():
    assert len(differences(BEFORE, changed(without=(WEB, MACHINE, *PARTS)))) == 1


def test_a_role_on_one_node_is_weaker_once_also_while_it_is_failed():
    pinned = [replace(part, possible_owners=("n1",)) for part in PARTS]
    assert len(differences(BEFORE, changed(*pinned))) == 1
    assert weaker(changed(*pinned, replace(WEB, state=RoleState.FAILED))) == {("web", "possible_owners"): "one-node"}
    assert not weaker(BEFORE, before=changed(*pinned))


def test_more_memory_is_weaker_only_if_a_role_no_longer_fits():
    def with_memory(megabytes):
        return changed(replace(WEB, memory_mb=megabytes), replace(MACHINE, memory_mb=megabytes), replace(N1, site="A"))

    assert not weaker(with_memory(60))
    assert weaker(with_memory(61)) == {("web", "memory_mb"): "no-room"}


@pytest.mark.parametrize(
    ("items", "expected"),
    [
        ([replace(N2, state=NodeState.PAUSED, paused=True), replace(SQL, owner="n1")], {("n2", "paused"): "no-room"}),
        ([AffinityRule("r", "r", strength=Strength.ENFORCED, members=("web", "sql"))], {("r", "exists"): "no-room"}),
        ([AffinityRule("r", "r", members=("web", "sql"))], {}),
        ([replace(SQL, id="new", name="new")], {("new", "exists"): "no-room"}),
        ([replace(WEB, priority=0)], {("web", "priority"): "no-restart"}),
        ([replace(INFO, survives=0), replace(WITNESS, state=WitnessState.FAILED)], {("witness", "state"): "quorum"}),
        ([replace(WITNESS, type=WitnessKind.DISK)], {}),
    ],
)
def test_only_the_cause_of_a_weakness_is_marked(items, expected):
    assert weaker(changed(*items)) == expected


@pytest.mark.parametrize(
    ("text", "end", "expected"),
    [
        (" Friday ", "2026-12-21T08:00", "2026-12-18T16:00"),
        ("friday", "2026-12-18T20:00", "2026-12-11T16:00"),
        ("friday", "2026-12-18T23:30", "2026-12-18T16:00"),  # Saturday in Amsterdam
        ("yesterday", "2026-10-25T11:00", "2026-10-24T10:00"),  # 25 hours
        ("week", "2026-12-21T08:00", "2026-12-14T08:00"),
        ("2026-07-01 17:00", "2026-12-21T08:00", "2026-07-01T15:00"),
    ],
)
def test_moments_are_in_the_time_zone_of_the_cluster(text, end, expected):
    end, expected = (datetime.fromisoformat(at).replace(tzinfo=UTC) for at in (end, expected))
    assert read_moment(text, end, ZoneInfo("Europe/Amsterdam")) == expected
