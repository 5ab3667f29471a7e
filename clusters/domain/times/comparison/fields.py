"""The fields that are compared. Figures that change all the time, and those that follow from others, are left out."""

from collections.abc import Callable
from enum import StrEnum
from typing import Any

from clusters.domain.commands import role_settings
from clusters.domain.items import ClusterInfo, Disk, Item, Node
from clusters.domain.states import NodeState
from clusters.domain.values.registries import Registry


class Topic(StrEnum):
    """The groups of the table, in their order."""

    SETTINGS = "settings"
    NODES = "nodes"
    HARDWARE = "hardware"
    OBJECTS = "objects"  # added and removed
    STATES = "states"
    OWNERS = "owners"


EXISTENCE = "exists"
"""Instead of a field: the object was added or removed."""
PROPERTY = "properties."
"""Each property of the cluster is a field of its own, whose name begins so."""
DERIVED = ("DynamicQuorum", "WitnessDynamicWeight", "last-lrm-refresh", "dc-version", "cluster-infrastructure")
"""Properties that repeat another field, or that the cluster sets itself."""
UNREAD = sentinel("UNREAD")
"""The value of a field that the cluster had not reported at that moment."""


def topics(**fields: str) -> dict[str, Topic]:
    """Return the topic of each field. The arguments are named after topics, and list their fields."""
    return {field: Topic(topic) for topic, names in fields.items() for field in names.split()}


COMPARED: Registry[str, dict[str, Topic]] = Registry({
    "cluster": topics(
        settings="name profile quorum_model dynamic_quorum address empty_sites properties",
        states="has_quorum forced", owners="current_host",
    ),
    "node": topics(nodes="name state paused site assigned_vote", hardware="cpus memory_mb hardware"),
    "witness": topics(settings="name type disk", states="state"),
    "network": topics(
        settings="name use subnet migration_rank automatic_metric", hardware="speed_mbit", states="state"
    ),
    "interface": topics(settings="address network", states="state"),
    "disk": topics(settings="name use role path", hardware="capacity_mb file_system", states="state", owners="owner"),
    "pool": topics(settings="name", states="state health", owners="owner"),
    "virtual-disk": topics(settings="name", states="health"),
    "physical-disk": topics(states="health"),
    "role": topics(
        settings=" ".join(("name", *role_settings.OF_THE_ROLE, "shares", "replication_mode")),
        states="status", owners="owner",
    ),
    "resource": topics(
        settings="possible_owners depends_on depends_on_any restart_action restart_threshold restart_period_s "
        "restart_delay_ms retry_period_s pending_timeout_s looks_alive_ms is_alive_ms setting separate_monitor"
    ),
    "set": topics(settings="name members providers trigger startup_delay_s startup_count"),
    "rule": topics(settings="name rule_type strength members"),
})  # fmt: skip
"""By kind and field. `vms` adds its own."""


PARENTS = Registry({"resource": ("role", "role"), "interface": ("node", "node")})
"""By kind: the kind of the object that it is a part of, and the field with its id. `vms` adds its own."""


def _of_cluster(info: ClusterInfo) -> dict[str, Any]:
    return {PROPERTY + name: value for name, value in info.properties if name not in DERIVED}


def _of_node(node: Node) -> dict[str, Any]:
    unread = {field: UNREAD for field in ("cpus", "memory_mb") if getattr(node, field) is None}
    # `paused` is a field of its own.
    return unread | ({"state": NodeState.UP} if node.state is NodeState.PAUSED else {})


def _of_disk(disk: Disk) -> dict[str, Any]:
    return {"capacity_mb": UNREAD, "file_system": UNREAD} if disk.capacity_mb is None else {}


CORRECTIONS: Registry[str, Callable[[Any], dict[str, Any]]] = Registry(
    {"cluster": _of_cluster, "node": _of_node, "disk": _of_disk}
)
"""By kind: returns the values that are not compared as the item has them. `vms` adds its own."""


def values_of(item: Item) -> dict[str, Any]:
    """Return the compared values of an object by field."""
    values = {field: getattr(item, field) for field in COMPARED[item.kind] if field != "properties"}
    return values | CORRECTIONS[item.kind](item) if item.kind in CORRECTIONS else values


def stored_field(field: str) -> str:
    """Return the field of the item that contains this value."""
    return field.partition(".")[0]


def topic_of(kind: str, field: str) -> Topic:
    """Return the group in which a field is listed."""
    if field != EXISTENCE:
        return COMPARED[kind][stored_field(field)]
    return {"node": Topic.NODES, "witness": Topic.SETTINGS, "rule": Topic.SETTINGS}.get(kind, Topic.OBJECTS)
