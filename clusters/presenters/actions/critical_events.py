"""The entry "Show Critical Events" in the menus of objects: the page Events with their critical events and errors."""

from django.urls import reverse
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.actions.definition import Group
from clusters.domain.actions.submenus import REPORTS
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.presenters.actions.pages import ObjectPage
from clusters.presenters.lists.conditions import Conditions
from clusters.presenters.lists.specification import ListSpec

KINDS = frozenset({"node", "role", "resource", "disk", "network"})


def events_url(slug: str, key: Key, chip: str = "") -> str:
    """Return the URL of the page Events with the events of this object."""
    conditions = Conditions(about="" if key.kind == "cluster" else str(key))
    return reverse("events", args=[slug]) + ListSpec("event", chip=chip, sort="at", conditions=conditions).url()


CRITICAL_EVENTS = ObjectPage(
    name="critical-events",
    label=lazy("Show Critical Events"),
    icon="calendar-event",
    applies=lambda state, key: key.kind in KINDS,
    refusal=lambda state, key, rights: NOTHING,
    url=lambda slug, key: events_url(slug, key, "critical,error"),
    group=Group.CHANGE,
    place=30,
    submenu=REPORTS,
)
