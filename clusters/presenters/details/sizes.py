"""How many processors and how much memory a node or role has, which its readings are a share of."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.contract.backend import Reading
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.words import values


def processors_of(state: State, item: Role | Node) -> int | None:
    """Return the number of processors; None if it is unknown. Those of a role are in its virtual machine."""
    holder = item if isinstance(item, Node) else state.get(Key("vm", item.id))
    return getattr(holder, "cpus", None) or None


def processors_text(state: State, item: Role | Node) -> str:
    """Return "2 processors", or "" if their number is unknown."""
    return processor_count(processors_of(state, item))


def processor_count(count: int | None) -> str:
    return ngettext("%(count)s processor", "%(count)s processors", count) % {"count": count} if count else ""


def memory_amount(item: Role | Node) -> str:
    """The memory of a role is a setting, and that of a node a measurement."""
    return values.exact_size(item.memory_mb) if isinstance(item, Role) else values.memory(item.memory_mb)


def memory_text(item: Role | Node) -> str:
    """Return "4 GB memory", or "" if the amount is unknown."""
    return _("%(amount)s memory") % {"amount": memory_amount(item)} if item.memory_mb else ""


def size_text(state: State, item: Role | Node) -> str:
    """Return both, for a page without readings."""
    return ", ".join(filter(None, (processors_text(state, item), memory_text(item))))


def lacks_memory(item: Role | Node, latest: Reading) -> bool:
    """Return whether a guest asks for more than it has. One that reports no demand seems to use exactly all."""
    return isinstance(item, Role) and bool(item.memory_mb) and (latest.memory_mb or 0) > item.known_memory_mb
