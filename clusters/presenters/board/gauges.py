"""Bars with the memory and processor use of a node, and with what the failure of another node would add."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.items import Node
from clusters.domain.placement.failover_load import FailoverLoad
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.utilization import Utilization
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.words import values

MB_IN_GB = 1024


@dataclass(frozen=True, slots=True)
class Gauge:
    """The content of `clusters/pieces/gauge.html`. `hint` says what a failure of another node would add."""

    meter: Meter
    hint: str = ""


def memory_gauge(node: Node, load: FailoverLoad | None, source: str, brief: bool) -> Gauge | None:
    """Return the memory in use, in gigabytes or `brief` in percent; None if it is not reported. `source` is the
    name of the node whose failure would add the load.

    The figures of a node that does not respond are the last known ones, in brackets.
    """
    if (memory := node.memory) is None:
        return Gauge(Meter(_("Memory"), _("unknown"), 0)) if node.is_memory_unknown else None
    used = round(memory.percent)
    text = values.percentage(used) if brief else _gigabytes(memory)
    shown = text if node.state in IN_SERVICE else f"({text})"
    if load is None:
        return Gauge(Meter(_("Memory"), shown, used))
    added = {"amount": values.memory(load.memory_mb), "node": source}
    hint = _("About %(amount)s more if %(node)s fails") % added
    return Gauge(Meter(_("Memory"), shown, used, percent(load.memory_mb, memory.all_mb)), hint)


def _gigabytes(memory: Utilization) -> str:
    """Return the memory in use with one unit, because cards are narrow."""
    if memory.all_mb < MB_IN_GB:
        return values.memory_in_use(memory.used_mb, memory.all_mb)
    figures = {"used": f"{memory.used_mb / MB_IN_GB:.0f}", "all": f"{memory.all_mb / MB_IN_GB:.0f}"}
    return _("%(used)s of %(all)s GB") % figures
