"""Rules that must hold in a simulated cluster after every timer. Each function returns what breaks its rule.

`world.running` contains what really runs, and `facts` what the cluster knows. They may only differ until the cluster
can have noticed a failure.
"""

from collections.abc import Iterable, Iterator

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import lost_roles
from clustermgr.backends.simulator.nodes.membership import main_side
from clustermgr.backends.simulator.quorum.services import is_missing, members
from clustermgr.backends.simulator.roles.free_memory import reservations
from clusters.domain.bookings import INACTIVE, Bookings
from clusters.domain.editing.dependencies import role_state_of
from clusters.domain.items import Node, Resource, Role
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.states import Priority, ResourceState, RoleState
from vms.domain.items import Power, VirtualMachine

IN_USE = frozenset({ResourceState.ONLINE, ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING})
POWERS: dict[ResourceState, frozenset[Power]] = {
    ResourceState.ONLINE: frozenset({Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL}),
    ResourceState.OFFLINE: frozenset({Power.OFF, Power.SAVED}),
    ResourceState.FAILED: frozenset({Power.OFF, Power.SAVED}),
    ResourceState.ONLINE_PENDING: frozenset({Power.STARTING, Power.RESTORING, Power.OFF, Power.SAVED}),
    ResourceState.OFFLINE_PENDING: frozenset({Power.STOPPING, Power.SAVING}),
    ResourceState.UNKNOWN: frozenset({Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL}),
}
NOT_PROVIDING = frozenset({ResourceState.OFFLINE, ResourceState.ONLINE_PENDING, ResourceState.UNKNOWN})
"""Resources may be online although a resource that they need has failed, while they are being stopped in order."""


def nothing_runs_twice(engine: Engine) -> Iterator[str]:
    """A virtual machine never runs on two nodes, and nothing runs where its role is not."""
    seen: dict[str, str] = {}
    resources = {resource.id: resource for resource in engine.facts.all(Resource)}
    owners = {role.id: role.owner for role in engine.facts.all(Role)}
    for node, running in engine.world.running.items():
        if running and node not in engine.world.powered:
            yield f"{sorted(running)} run on {node}, which has no power"
        for name in running:
            if name in seen:
                yield f"{name} runs on {seen[name]} and on {node}"
            seen[name] = node
            resource = resources.get(name)
            if resource is None or owners[resource.role] != node:
                yield f"{name} runs on {node}, which does not own it"
            elif resource.state in (ResourceState.OFFLINE, ResourceState.FAILED):
                yield f"{name} runs on {node} although it is {resource.state}"


def nothing_without_quorum(engine: Engine) -> Iterator[str]:
    """Without quorum nothing is online. Since 2016 machines continue to run, and are shown as unmonitored (Q12)."""
    if engine.facts.cluster.has_quorum:
        return
    for resource in engine.facts.all(Resource):
        if resource.state in IN_USE:
            yield f"{resource.id} is {resource.state} without quorum"
    if not lost_roles.resiliency_ms(engine) and any(engine.world.running.values()):
        yield "processes run without quorum"


def memory_in_use_is_correct(engine: Engine) -> Iterator[str]:
    """The used memory of a node is the sum of its roles, and at most the memory of the node."""
    sums = dict.fromkeys((node.id for node in engine.facts.all(Node)), 0)
    for role in engine.facts.all(Role):
        for node_id in () if role.state in INACTIVE else {role.owner, role.target} - {""}:
            sums[node_id] = sums.get(node_id, 0) + role.memory_mb
    machines = [(f"{vm.id}.vm", vm.memory_mb) for vm in engine.facts.all(VirtualMachine)]
    for node in engine.facts.all(Node):
        if node.memory_used_mb != sums.pop(node.id):
            yield f"{node.id} shows {node.memory_used_mb} MB used"
        if node.memory_used_mb > node.memory_mb:
            yield f"{node.id} is overbooked: {node.memory_used_mb} of {node.memory_mb} MB"
        running = engine.world.running.get(node.id, ())
        real = sum(memory_mb for resource, memory_mb in machines if resource in running)
        if real > node.memory_mb:
            yield f"{node.id} is overcommitted: {real} MB"
    yield from (f"roles are on {name}, which is no node" for name in sums)


def objects_agree(engine: Engine, changed: Iterable[Role]) -> Iterator[str]:
    """Dependent resources need what they depend on, and the states of roles and machines follow from their
    resources."""
    quorum = engine.facts.cluster.has_quorum
    for role in changed:
        resources = engine.facts.resources_of(role.id)
        states = {resource.id: resource.state for resource in resources}
        if quorum and role.state is not role_state_of(resources):
            yield f"{role.id} is {role.state}, its resources are {sorted(set(states.values()))}"
        stopping = ResourceState.OFFLINE_PENDING in states.values()
        for resource in () if stopping else resources:
            for provider in resource.depends_on:
                if resource.state is ResourceState.ONLINE and states[provider] in NOT_PROVIDING:
                    yield f"{resource.id} is online, but needs {provider}, which is {states[provider]}"
            alternatives = {states[provider] for provider in resource.depends_on_any}
            if resource.state is ResourceState.ONLINE and alternatives and alternatives <= NOT_PROVIDING:
                yield f"{resource.id} is online without any of {resource.depends_on_any}"
        if engine.facts.find(Node, role.owner) is None:
            yield f"{role.id} belongs to {role.owner}, which is no node"
        vm = engine.facts.find(VirtualMachine, role.id)
        if vm is not None and vm.power not in POWERS[states[f"{vm.id}.vm"]]:
            yield f"{vm.id} is {vm.power}, its resource is {states[f'{vm.id}.vm']}"
        if vm is not None and vm.owner != role.owner:
            yield f"{vm.id} is on {vm.owner}, its role on {role.owner}"


def nothing_stays_on_a_lost_node(engine: Engine) -> Iterator[str]:
    """Nothing is online on a failed node, except until the others have noticed the failure."""
    if not engine.facts.cluster.has_quorum:
        return
    responding = {node for node in members(engine) if node in engine.world.powered}
    for node, service in engine.services.items():
        noticed = node in responding or is_missing(engine, node) or engine.timeline.is_running(f"isolation:{node}")
        # A quarantined node is not a member, but it responds while its machines leave it.
        responds = service is not Service.MEMBER and any(engine.world.connected(node, other) for other in responding)
        # If no side has a majority, the cluster is about to lose quorum, and everything on it stops.
        is_lost = not noticed and not responds and lost_roles.is_running_roles(engine, node)
        if is_lost and main_side(engine, members(engine)):
            yield f"roles are online on {node}, which is {service}, and no other node will notice it"


def freed_memory_is_kept(engine: Engine) -> Iterator[str]:
    """Memory that was freed for an important role is kept until the role starts."""
    for reservation in reservations(engine):
        node = engine.facts.find(Node, reservation.node)
        if node is not None and not node_refusal(node) and reservation.priority >= Priority.HIGH:
            free = node.memory_mb - node.memory_used_mb
            if free < reservation.memory_mb:
                yield f"{free} MB are free on {node.id}, {reservation.memory_mb} MB were freed for {reservation.role}"


def open_operations_are_in_progress(engine: Engine) -> Iterator[str]:
    """Every operation without a result is in progress, so that it will end."""
    in_progress = {transfer.task for transfer in (*engine.transfers.values(), *engine.jobs.values())}
    in_progress |= {drain.task for drain in engine.drains.values()} | {str(engine.memo.get("stopping", ""))}
    in_progress |= {
        task for change in (*engine.role_changes.values(), *engine.awaiting_providers.values()) for task in change.tasks
    }
    in_progress |= {
        timer.partition(":")[2]
        for timer in engine.timeline.timers
        if timer.startswith(("start-", "returns:", "backup-wait:"))
    }
    in_progress |= {str(engine.memo[timer]) for timer in engine.timeline.timers if timer.startswith("going-offline:")}
    in_progress |= {str(args[2]) for _, _, timer, what, args in engine.timeline.heap if what == "drained"}
    yield from (
        f"{key} is open, but not in progress" for key in engine.tasks if engine.is_open(key) and key not in in_progress
    )


def changes_agree_with_the_state(engine: Engine) -> Iterator[str]:
    """Changes in progress fit the state of their role, and each role has only one."""
    for role in engine.role_changes.keys() & engine.transfers.keys():
        yield f"{role} has two changes in progress"
    for transfer in engine.transfers.values():
        moving = engine.facts.role(transfer.role)
        if moving.owner != transfer.source or moving.state is not RoleState.ONLINE:
            yield f"{moving.id} is being migrated from {transfer.source}, it is {moving.state} on {moving.owner}"
    for drain in engine.drains.values():
        if not engine.facts.node(drain.node).paused and not drain.afterwards:
            yield f"{drain.node} is drained without being paused"


def indexes_are_correct(engine: Engine) -> Iterator[str]:
    """The indexes by owner and by role, and the used memory, agree with all items."""
    for node in engine.facts.all(Node):
        expected = {role.id for role in engine.facts.all(Role) if role.owner == node.id}
        if expected != {role.id for role in engine.facts.roles_on(node.id)}:
            yield f"the index of roles on {node.id} is wrong"
    for role in engine.facts.all(Role):
        expected = {resource.id for resource in engine.facts.all(Resource) if resource.role == role.id}
        if expected != {resource.id for resource in engine.facts.resources_of(role.id)}:
            yield f"the index of resources of {role.id} is wrong"
    bookings, counted = engine.facts.bookings, Bookings.of(engine.facts)
    for field in ("memory_mb", "roles", "machines", "classes"):
        if +getattr(bookings, field) != +getattr(counted, field):
            yield f"the stored {field} of the roles are wrong"
    if bookings.possible != counted.possible:
        yield "the stored possible owners are wrong"


AFTER_EVERYTHING = (
    nothing_runs_twice, nothing_without_quorum, memory_in_use_is_correct, nothing_stays_on_a_lost_node,
    freed_memory_is_kept, open_operations_are_in_progress, changes_agree_with_the_state,
)  # fmt: skip


def at_rest_without_faults(engine: Engine) -> Iterator[str]:
    """After all faults have ended, every operation has a result, every node is up, and all roles run that should."""
    yield from (f"{key} has no result: {task}" for key, task in engine.tasks.items() if engine.is_open(key))
    if engine.role_changes or engine.transfers or engine.drains or engine.awaiting_providers:
        changing = [*engine.role_changes, *engine.transfers, *engine.drains, *engine.awaiting_providers]
        yield f"still changing: {changing}"
    if not engine.facts.cluster.has_quorum:
        yield "no quorum although all faults have ended"
    yield from (f"{node.id} is {node.state}" for node in engine.facts.all(Node) if node.state != "up")
    yield from (breach for role in engine.facts.all(Role) for breach in _should_run(engine, role))
    yield from indexes_are_correct(engine)


def _should_run(engine: Engine, role: Role) -> Iterator[str]:
    resources = engine.facts.resources_of(role.id)
    for resource in resources:
        should_run = engine.wanted.get(resource.id)
        runs = resource.id in engine.world.running.get(role.owner, ())
        if (resource.state is ResourceState.ONLINE) is not runs:
            yield f"{resource.id} is {resource.state}, and {'runs' if runs else 'does not run'} on {role.owner}"
        if resource.state is ResourceState.ONLINE and not should_run:
            yield f"{resource.id} is online, but should be offline"
        waits = role.id in engine.waiting
        if should_run and resource.state is ResourceState.FAILED and resource.restart_action and not waits:
            yield f"{resource.id} stays failed: {resource.information}"
    if role.state is RoleState.OFFLINE and role.persistent_online and role.priority and role.id not in engine.waiting:
        yield f"{role.id} is off although it should run"
