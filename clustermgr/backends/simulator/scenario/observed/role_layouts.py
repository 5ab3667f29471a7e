"""The lines for roles and their resources, for affinity rules and for the start order."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from operator import attrgetter, itemgetter
from typing import Any

from clustermgr.backends.simulator.scenario.observed.hardware_layouts import A_DISK, A_NODE, GB
from clustermgr.backends.simulator.scenario.observed.layouts import (
    LayoutPart,
    Scene,
    Shape,
    Values,
    VerbLayout,
    of_parent,
)
from clustermgr.backends.simulator.scenario.observed.notations import (
    HOUR,
    OWNERS,
    Notation,
    choice,
    listed,
    number,
    reference,
    references,
)
from clustermgr.backends.simulator.scenario.observed.replication_notation import REPLICATION
from clustermgr.backends.simulator.storage.volumes import DISK_TYPE
from clusters.domain.affinity import AffinityRule
from clusters.domain.items import Disk, GroupSet, Item, Resource, Role
from clusters.domain.observing.lifecycle import ROLE_STATUSES
from clusters.domain.states import DiskUse, Priority, ResourceState, RoleState, RoleType
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.item_copies import changed
from clusters.domain.values.role_statuses import role_severity

PRIORITIES = {"high": Priority.HIGH, "medium": Priority.MEDIUM, "low": Priority.LOW, "none": Priority.NO_AUTO_START}
OWN_DISK = reference("disk", may_be_new=True)
ROLE_SHAPE = Shape(
    Role,
    {
        "state": "role_state", "owner": "on", "preferred_owners": "preferred", "anti_affinity": "apart",
        "retry_period_s": "forget_failures_s", "memory_mb": "memory", "persistent_online": "online",
    },
    {
        "on": A_NODE, "target": A_NODE, "home": A_NODE, "preferred": references("node"),
        "priority": number(words=PRIORITIES), "failback_from_h": HOUR, "failback_to_h": HOUR,
        "replication": REPLICATION,
    },
    without=("placement_reasons", "failing"),
)  # fmt: skip
RESOURCE_SHAPE = Shape(
    Resource,
    {"possible_owners": "possible", "owner": "on"},
    {
        "on": A_NODE, "possible": OWNERS, "restart_action": number(2), "depends_on": references("resource"),
        "depends_on_any": references("resource"),
    },
    without=("failing",),
)  # fmt: skip
POLICY = (
    "possible", "restart_action", "restart_threshold", "restart_period_s", "restart_delay_ms", "retry_period_s",
    "pending_timeout_s", "looks_alive_ms", "is_alive_ms", "locked",
)  # fmt: skip
"""The words of resources that the line of their role has for all of them."""
POLICY_NOTATIONS: Mapping[str, Notation] = {
    word: notation for word, notation in RESOURCE_SHAPE.notations(()).items() if word in POLICY
}
USUAL_POLICY = {word: RESOURCE_SHAPE.defaults[word] for word in POLICY}
_policy_of = itemgetter(*POLICY)
_policy_of_resource = attrgetter(*("possible_owners" if word == "possible" else word for word in POLICY))
RESOURCE_STATES = {RoleState.ONLINE: ResourceState.ONLINE, RoleState.UNKNOWN: ResourceState.UNKNOWN}
USUAL_OF_ROLES: Mapping[str, Any] = {
    **USUAL_POLICY,
    "role_state": lambda values, scene: RoleState.ONLINE if values["online"] else RoleState.OFFLINE,
    "status": lambda values, scene: ROLE_STATUSES[values["role_state"]],
    "severity": lambda values, scene: role_severity(values["status"]),
}


def role_values(scene: Scene, roles: Iterable[Role]) -> Iterator[Values]:
    """Yield the values of roles, with their resources and the policy that all of these have."""
    resources = defaultdict(list)
    for resource in scene.state.all(Resource):
        resources[resource.role].append(resource)
    for role in roles:
        own = in_order(resources[role.id])
        values = ROLE_SHAPE.values(role)
        values.update(_common_policy(frozenset(map(_policy_of_resource, own))), resources=own)
        yield values


@lru_cache(maxsize=100)
def _common_policy(policies: frozenset[tuple[Any, ...]]) -> Values:
    """Return the values that all these policies have, and the usual ones for the other words."""
    by_word = zip(POLICY, map(set, zip(*policies, strict=True)), strict=False)
    return USUAL_POLICY | {word: found.pop() for word, found in by_word if len(found) == 1}


def in_order(resources: Iterable[Resource]) -> tuple[Resource, ...]:
    return tuple(sorted(resources, key=attrgetter("id")))


def usual_resource(role: Values, identity: str, name: str, kind: str, *depends_on: str) -> Resource:
    """Return a resource with the state and the policy of its role."""
    example = _example(_state(role), _policy_of(role))
    return changed(example, id=identity, name=name, role=role["id"], type=kind, depends_on=depends_on)


@lru_cache(maxsize=100)
def _example(state: ResourceState, policy: tuple[Any, ...]) -> Resource:
    values = {"id": "", "name": "", "role": "", "state": state, **dict(zip(POLICY, policy, strict=True))}
    example: Resource = RESOURCE_SHAPE.make(RESOURCE_SHAPE.defaults | values)
    return example


def role_items(values: Values, scene: Scene, disks: Iterable[str]) -> list[Item]:
    """Return a role, its resources, and those of its disks that have no line."""
    new = (disk for disk in disks if disk and scene.state.find(Disk, disk) is None)
    own = [
        Disk(disk, disk, use=DiskUse.ROLE, role=values["id"], owner=values["on"], capacity_mb=100 * GB) for disk in new
    ]
    return [ROLE_SHAPE.make(values), *values["resources"], *own]


def _state(role: Values) -> ResourceState:
    return RESOURCE_STATES.get(role["role_state"], ResourceState.OFFLINE)


def _usual_resources(values: Values, scene: Scene) -> tuple[Resource, ...]:
    address, name, service = (f"{values['id']}.{part}" for part in ("ip", "name", "service"))
    return in_order([
        *(usual_resource(values, disk, disk, DISK_TYPE) for disk in values["disk"]),
        usual_resource(values, address, address, "ip-address"),
        usual_resource(values, name, name, "network-name", address),
        usual_resource(values, service, service, values["type"].value, name, *values["disk"]),
    ])  # fmt: skip


def _roles(scene: Scene) -> Iterator[Values]:
    """Yield the roles that have no virtual machine."""
    machines = {key.id for key in scene.state.kinds.get("vm", ())}
    roles = (role for role in scene.state.all(Role) if role.id not in machines)
    return (values | {"disk": ()} for values in role_values(scene, roles))


RESOURCE = VerbLayout(
    "resource",
    RESOURCE_SHAPE,
    implied=["role"],
    always=["type"],
    usual={
        "role": of_parent("id"),
        "state": lambda values, scene: _state(values["parent"]),
        **{word: of_parent(word) for word in POLICY},
    },
)
SHARES = LayoutPart(
    "shares", VerbLayout("share", Shape(FileShare, notations={"disk": A_DISK}), usual={"disk": "", "path": ""})
)
ROLE = VerbLayout(
    "role",
    ROLE_SHAPE,
    extra={**POLICY_NOTATIONS, "disk": listed(OWN_DISK)},
    usual={"type": RoleType.GENERIC_SERVICE, "disk": (), "on": ..., **USUAL_OF_ROLES},
    always=["on", "type"],
    parts=[LayoutPart("resources", RESOURCE, _usual_resources), SHARES],
    select=_roles,
    build=lambda values, scene: role_items(values, scene, values["disk"]),
)
RULE = VerbLayout(
    "rule",
    Shape(AffinityRule, {"rule_type": "type", "members": "roles"}, {"roles": references("role")}),
    always=["type", "strength", "roles"],
)
START_SET = VerbLayout(
    "set-of",
    Shape(
        GroupSet,
        {"providers": "after", "startup_delay_s": "delay", "startup_count": "count"},
        {
            "members": references("role"), "after": references("set"),
            "trigger": choice({"delay": "delay", "online": "online"}),
        },
    ),
)  # fmt: skip
