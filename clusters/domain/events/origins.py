"""Where events come from, by event ID: their source, and their task category. `vms` adds those of virtual machines."""

from clusters.domain.events.ids import EventIds
from clusters.domain.values.registries import Registry

CLUSTER_SERVICE = "cluster-service"
"""The source of all events that have no other one."""
SOURCES: Registry[str, EventIds] = Registry()
"""By name: the events of every other source. No event has two of them."""

OTHER = "other"
"""The task category of all events that have no other one."""
CATEGORIES: Registry[str, EventIds] = Registry({
    "nodes": EventIds(((1011, 1011), (1062, 1062), (1135, 1137), (1672, 1673), (1677, 1677), (1680, 1682))),
    "quorum": EventIds(((1061, 1061), (1177, 1177), (1558, 1558), (1561, 1568), (5396, 5396))),
    "roles": EventIds(
        (
            (1069, 1069), (1153, 1155), (1200, 1205), (1230, 1230), (1251, 1251), (1254, 1254), (1637, 1641),
            (1650, 1650), (90005, 90005), (90007, 90007),
        )
    ),
    "networks": EventIds(((1125, 1131),)),
    "volumes": EventIds(((5120, 5121), (5124, 5125), (5136, 5136), (5142, 5142))),
    "fencing": EventIds(((90001, 90002),)),
})  # fmt: skip
"""By name: the events of each task category. No event is in two of them."""


def source_of(code: int) -> str:
    """Return the name of the source of events with this ID."""
    return next((name for name, ids in SOURCES.items() if ids.contains(code)), CLUSTER_SERVICE)


def category_of(code: int) -> str:
    """Return the name of the task category of events with this ID."""
    return next((name for name, ids in CATEGORIES.items() if ids.contains(code)), OTHER)
