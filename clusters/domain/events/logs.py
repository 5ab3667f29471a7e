"""The logs in which Windows keeps cluster events, by event ID. `vms` adds that of virtual machines."""

from clusters.domain.events.ids import EventIds
from clusters.domain.values.registries import Registry

SYSTEM = "system"
"""The log of all events that are in no other one: failures and warnings of the cluster."""

LOGS: Registry[str, EventIds] = Registry({
    "operational": EventIds(
        (
            (1061, 1062), (1126, 1126), (1128, 1128), (1131, 1131), (1153, 1154), (1200, 1204), (1637, 1641),
            (1650, 1650), (90005, 90005),
        )
    ),
})  # fmt: skip
"""By name: the events of every other log, such as moves and starts of roles. No event is in two of them."""


def log_of(code: int) -> str:
    """Return the name of the log that contains events with this ID."""
    return next((name for name, ids in LOGS.items() if ids.contains(code)), SYSTEM)
