"""The replication of machines, storage pools and the types of roles, as they are read."""

import pytest

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.roles import TYPES
from clusters.domain import codec
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.pools.items import StoragePool
from clusters.domain.states import ResourceState, RoleType
from clusters.presenters.words.values import ROLE_TYPES
from tests.backends.windows.recorded_replies import FILES, WEB_2, Observed, guid, small
from vms.domain.items import VirtualMachine

POOL, GROUP = guid("90"), guid("91")


def replication(observed):
    role = observed.mirror.snapshot().state.find(Role, WEB_2)
    return role.replication_mode, role.replication_health


def calm():
    return small().change("resources", "Virtual Machine web 2", State=2, ResourceSpecificData1="0")


def with_pool(state=2):
    rows = small()
    rows.add("groups", Id=GROUP, Name=GROUP, GroupType=5, OwnerNode="N2", State=0)
    rows.add("resources", Id=POOL, Name="Pool 1", Type="Storage Pool", OwnerGroup=GROUP, State=state)
    return rows


@pytest.mark.parametrize(
    ("mode", "health", "shown"),
    [
        (0, 0, ("", "")), (None, None, ("", "")), (1, 1, ("primary", "normal")), (2, 2, ("replica", "warning")),
        (4, 3, ("extended-replica", "critical")), (3, 0, ("test-replica", "")), (1, 0, ("primary", "unknown")),
        (1, None, ("primary", "unknown")), (2, 9, ("replica", "unknown")),
    ],
)  # fmt: skip
def test_a_role_has_the_mode_and_health_of_its_machine(mode, health, shown):
    rows = small().change("machines", "web 2", ReplicationMode=mode, ReplicationHealth=health)
    assert replication(Observed().take_snapshot(rows)) == shown


def test_health_is_unknown_while_the_node_is_down():
    observed = Observed().take_snapshot(calm())
    assert replication(observed) == ("primary", "normal")
    observed.take(Part.CLUSTER, calm().change("nodes", "N2", State=1))
    assert replication(observed) == ("primary", "unknown")
    assert observed.find(VirtualMachine, WEB_2).warnings == (say("hyperv-replica-health-unknown"),)


def test_a_stopped_cluster_has_no_healthy_replication_and_no_pool_online():
    observed = Observed().take_snapshot(with_pool())
    observed.mirror.stop()
    assert replication(observed) == ("primary", "unknown")
    assert observed.mirror.snapshot().state.find(StoragePool, POOL).state is ResourceState.OFFLINE


def test_a_pool_is_no_role_and_follows_its_group():
    observed = Observed().take_snapshot(with_pool())
    (pool,) = observed.state.all(StoragePool)
    assert (pool.id, pool.name, pool.state, pool.owner) == (POOL, "Pool 1", ResourceState.ONLINE, "2")
    assert (pool.health, pool.unread.code) == ("unknown", "windows-pool-being-read")
    assert observed.state.find(Role, GROUP) is None
    observed.take_groups(with_pool(4), GROUP)
    assert observed.find(StoragePool, POOL).state is ResourceState.FAILED
    observed.take_groups(small(), GROUP)  # WMI on Server 2025 may never list the group
    assert observed.find(StoragePool, POOL).state is ResourceState.FAILED
    assert observed.take_snapshot(small()).state.all(StoragePool) == ()


@pytest.mark.parametrize(("number", "kind"), [(114, RoleType.SCALE_OUT_FILE_SERVER), (777, RoleType.OTHER)])
def test_a_role_has_the_type_of_its_group(number, kind):
    assert Observed().take_snapshot(small().change("groups", "FILES", GroupType=number)).find(Role, FILES).type is kind


def test_every_type_of_role_has_a_number_and_a_text():
    assert {*TYPES.values(), RoleType.OTHER, RoleType.SHARED_VOLUME} == set(RoleType) == set(ROLE_TYPES)


def test_a_role_that_was_stored_without_replication_opens():
    stored = {name: value for name, value in codec.encode(Role("a", "web")).items() if "replication" not in name}
    assert codec.decode(stored) == Role("a", "web")
