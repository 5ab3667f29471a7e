"""The roles of a copy: which resources are running, and which should be."""

from clustermgr.backends.simulator.engine.engine import GENERIC_TYPE, Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.items import Resource, Role, key_of
from clusters.domain.states import ResourceState, RoleState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.role_statuses import LIVE_STATUSES

LONG_AGO_MS = -86_400_000  # no delay of the start order waits for roles that are online already
WITH_PROCESS = frozenset({ResourceState.ONLINE, ResourceState.ONLINE_PENDING, ResourceState.OFFLINE_PENDING})
WITH_PROCESSES = frozenset({Service.MEMBER, Service.ISOLATED, Service.TRYING})


def adopt(engine: Engine) -> None:
    """Give each role an owner, and resources that agree with its state."""
    facts = engine.facts
    roles = {role.id for role in facts.all(Role)}
    for resource in facts.all(Resource):
        if resource.role not in roles:
            facts.remove(key_of(resource))
    first = (*members(engine), *sorted(engine.services))[0]
    for observed in facts.all(Role):
        role = _with_nodes(engine, observed, first)
        _adopt_resources(engine, role)
        if role.state in (RoleState.ONLINE, RoleState.PENDING):
            engine.began[role.id] = LONG_AGO_MS if role.state is RoleState.ONLINE else 0
        if role.state is RoleState.ONLINE:
            engine.online[role.id] = LONG_AGO_MS


def _with_nodes(engine: Engine, role: Role, first: str) -> Role:
    """Return the role with an owner and a target that exist. In the simulator, every role has an owner."""
    owner = role.owner if role.owner in engine.services else first
    is_reached = role.target != owner and engine.services.get(role.target) is Service.MEMBER
    known = updated(role, owner=owner, target=role.target if is_reached else "")
    if known is not role:
        engine.facts.put(known)
    return known


def _adopt_resources(engine: Engine, role: Role) -> None:
    resources = engine.facts.resources_of(role.id)
    if not resources and role.state is RoleState.ONLINE:
        # The simulator derives the state of a role from its resources.
        resources = (Resource(f"{role.id}.empty", role.name, role.id, GENERIC_TYPE),)
    common = _common_state(role, resources)
    for observed in resources:
        resource = updated(observed, state=common) if common else observed
        if resource is not observed:
            engine.facts.put(resource)
        engine.wanted[resource.id] = _is_wanted(role, resource)
        if resource.state in WITH_PROCESS and engine.services[role.owner] in WITH_PROCESSES:
            engine.world.start(role.owner, resource.id)


def _common_state(role: Role, resources: tuple[Resource, ...]) -> ResourceState | None:
    """Return the state that all resources need, so that the role keeps its own; None if they can stay as they are."""
    # In Windows, the configuration of a virtual machine stays online while its role is offline.
    if role.state is RoleState.OFFLINE:
        return ResourceState.OFFLINE
    is_online = role.status in LIVE_STATUSES or all(
        resource.state is not ResourceState.ONLINE for resource in resources
    )
    return ResourceState.ONLINE if role.state is RoleState.ONLINE and is_online else None


def _is_wanted(role: Role, resource: Resource) -> bool:
    if role.state in (RoleState.ONLINE, RoleState.PARTIAL):
        return resource.state is not ResourceState.OFFLINE
    return role.persistent_online or resource.state is ResourceState.ONLINE_PENDING
