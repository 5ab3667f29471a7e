"""Finds events by the name of their node or object. Events contain only the ids."""

from itertools import islice

from django.db.models import Q

from clusters.domain.items import Disk, Item, Network, Node, Resource, Role
from clusters.domain.state import State
from clusters.domain.values.traits import Trait

KINDS: tuple[type[Item], ...] = (Node, Disk, Network, Role, Resource)
MAX_OBJECTS = 500
"""Limits the size of a query. A word that more names contain also finds their events by the description."""


def naming(state: State, word: str) -> Q:
    """Return the condition for events whose node or object has the word in its name."""
    wanted = word.casefold()
    nodes = [node.id for node in state.all(Node) if wanted in node.name.casefold()]
    if Trait.WINDOWS not in state.cluster.traits:
        return Q(subject__icontains=word) | Q(node__icontains=word) | Q(node__in=nodes)
    # Many short words are part of some GUID.
    named = (item.id for kind in KINDS for item in state.all(kind) if wanted in item.name.casefold())
    return Q(subject__in=list(islice(named, MAX_OBJECTS))) | Q(node__in=nodes)
