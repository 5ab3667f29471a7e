"""The test machines of replicas: whose they are, whether they fit, and when they count as forgotten."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from clusters.domain.incidents.incident import ObjectProblem
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.items import Role, key_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.capacity import Capacity, node_refusal
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.replication import ReplicationMode
from vms.domain.items import VirtualMachine

FORGOTTEN_AFTER = timedelta(days=1)


def replica_under_test(state: State, role: Role) -> Role | None:
    """Return the replica if the role is one with a test machine, or is that machine."""
    if role.replication_mode is not ReplicationMode.TEST_REPLICA:
        return role if role.replication and role.replication.test else None
    tests = ((one, one.replication.test) for one in state.all(Role) if one.replication)
    return next((replica for replica, test in tests if test and test.role == role.id), None)


def start_refusal(capacity: Capacity, *replicas: Role) -> Message:
    """Return why the test machines cannot start on the nodes of their replicas.

    Without enough free memory, the cluster could stop other machines to make room.
    """
    needed_mb: dict[str, int] = {}
    for replica in replicas:
        node = capacity.by_id.get(replica.owner)
        machine = capacity.state.find(VirtualMachine, replica.id)
        if node and (reason := node_refusal(node)):
            return reason
        size_mb = max(machine.startup_mb, machine.known_memory_mb) if machine else 0
        if node is None or node.is_memory_unknown or not size_mb:
            return say("test-memory-unknown")
        needed_mb[node.id] = needed_mb.get(node.id, 0) + size_mb
        if needed_mb[node.id] > (free_mb := capacity.free_mb(node)):
            return say("test-does-not-fit", node=node.id, needed_mb=needed_mb[node.id], free_mb=max(free_mb, 0))
    return NOTHING


def forgotten_tests(state: State, now: datetime) -> Iterator[ObjectProblem]:
    """Yield one problem for all tests that are too old, or whose age is unknown. `now` is cluster time."""
    if roles := [role for role, at in _beginnings(state) if at is None or now - at >= FORGOTTEN_AFTER]:
        rule = RULES[RuleCode.TEST_FORGOTTEN]
        summary = say("incident-test-forgotten", roles=listed(roles))
        yield ObjectProblem(rule.code.value, key_of(state.cluster), state.cluster.name, rule.level, summary)


def _beginnings(state: State) -> Iterator[tuple[Role, datetime | None]]:
    """Yield the replicas under test, and the test machines that have lost their replica."""
    roles = [role for role in state.all(Role) if role.replication_mode]
    linked = set()
    for role in roles:
        if role.replication and (test := role.replication.test):
            linked.add(test.role)
            yield role, test.started_at
    for role in roles:
        if role.replication_mode is ReplicationMode.TEST_REPLICA and role.id not in linked:
            machine = state.find(VirtualMachine, role.id)
            if machine and (machine.created_at or machine.is_hardware_known):
                yield role, machine.created_at
