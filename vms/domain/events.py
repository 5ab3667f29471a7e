"""The events of virtual machines: their logs, sources and categories, and the fields whose changes are recorded."""

from clusters.domain.events import logs, narration, origins
from clusters.domain.events.ids import EventIds
from vms.domain.setting_specs import RECORDED

HYPERVISOR_EVENTS = EventIds(((12000, 33999),))
MACHINE_EVENTS = EventIds((*HYPERVISOR_EVENTS.included, (90003, 90004), (90006, 90006)))
"""The event IDs of Hyper-V, and those of machines on Pacemaker clusters."""
EVENT_CATEGORIES = {
    "machines": EventIds(
        (
            (1250, 1250), (1255, 1255), (12000, 20412), (20419, 21499), (21503, 33999), (90003, 90004),
        )
    ),
    "migrations": EventIds(((20413, 20418), (21500, 21502), (90006, 90006))),
}  # fmt: skip
"""The task categories of events about virtual machines. Some of them are cluster events."""

EVENTS = (
    narration.RECORDED_FIELDS.register({"vm": RECORDED}),
    logs.LOGS.register({"machines": MACHINE_EVENTS}),
    origins.SOURCES.register({"hypervisor": HYPERVISOR_EVENTS}),
    origins.CATEGORIES.register(EVENT_CATEGORIES),
)
