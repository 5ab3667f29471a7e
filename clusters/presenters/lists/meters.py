"""Bars that several pages show."""

from django.utils.translation import gettext as _

from clusters.domain.items import Node
from clusters.domain.values.node_states import IN_SERVICE
from clusters.presenters.lists.facts import Meter
from clusters.presenters.words.states import node_mark


def memory_meter(node: Node) -> Meter:
    """Return how much memory of a node its roles use. A node that is out of service shows its state instead."""
    if node.state in IN_SERVICE and node.is_memory_unknown:
        return Meter(node.name, _("unknown"), 0)
    if node.state not in IN_SERVICE or node.memory is None:
        return Meter(node.name, node_mark(node).word, 0)
    used = round(node.memory.percent)
    return Meter(node.name, _("%(percent)s %%") % {"percent": used}, used)
