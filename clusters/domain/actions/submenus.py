"""The submenus of objects. They are the same in the actions pane, in context menus and on phones.

What administrators do every day is a line of the menu itself. Everything else is in a submenu, so that each menu has
about nine lines, always in the same order.
"""

from clusters.domain.actions.definition import Group, Submenu

ADD = Submenu("add", Group.POWER, 50, "plus")
POWER = Submenu("power", Group.POWER, 60, "power")
SHARED_VOLUME = Submenu("shared-volume", Group.POWER, 70, "stack-2")
MOVES = Submenu("moves", Group.MOVE, 20, "arrows-right-left")
CHECKPOINTS = Submenu("checkpoints", Group.MOVE, 80, "history")
REPLICATION = Submenu("replication", Group.MOVE, 90, "transfer")
MAINTENANCE = Submenu("maintenance", Group.MORE, 10, "stethoscope")
PROPERTIES = Submenu("properties", Group.MORE, 50, "settings")
REPORTS = Submenu("reports", Group.MORE, 70, "calendar-event")
PACEMAKER = Submenu("pacemaker", Group.MORE, 80, "heartbeat")
REMOVE = Submenu("remove", Group.DANGER, 90, "trash")
IN_TABS = Submenu("tabs", Group.MORE, 90, "")
"""For actions and pages that a tab of the cluster leads to. The search finds them, but no menu has their line."""

SUBMENUS = {
    submenu.name: submenu
    for submenu in (
        ADD, POWER, SHARED_VOLUME, MOVES, CHECKPOINTS, REPLICATION, MAINTENANCE, PROPERTIES, REPORTS, PACEMAKER,
        REMOVE,
    )
}  # fmt: skip
