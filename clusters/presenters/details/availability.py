"""Tells browsers when other actions may be possible for the selected objects.

The actions depend on the user, so frames do not contain them. A page requests them again when this mark changes.
"""

from collections.abc import Sequence
from zlib import crc32

from clusters.domain.actions.permits import role_of
from clusters.domain.items import Limits
from clusters.domain.keys import Key
from clusters.domain.limits import ANY
from clusters.domain.protections import Protection
from clusters.domain.state import State
from clusters.models import Operation
from clusters.operations import undoing


def availability(state: State, keys: Sequence[Key]) -> str:
    """Return a mark for what decides on actions, but is not in the rows of the objects."""
    limits = [state.find(Limits, subject) for subject in (ANY, *map(str, keys))]
    nodes = [(node.id, node.state, node.paused, node.drain) for node in state.nodes()]
    shares = [getattr(state.get(key), "shares", ()) for key in keys]
    protected = sorted(key.id for key in state.kinds.get(Protection.kind, ()))
    # Limited permissions depend on the tags and the node of a role.
    roles = [(role.tags, role.owner) for key in keys if (role := role_of(state, key))]
    decisive = state.cluster.has_quorum, nodes, [limit.refuses for limit in limits if limit], shares, protected
    return f"{crc32(repr((decisive, roles)).encode()):x}"


def availability_of(operation: Operation) -> str:
    """Return the mark for an operation. A later operation on the same object ends *Undo* and *Try again*."""
    is_latest = bool(undoing.find_latest([operation]))
    return f"{is_latest} {operation.cancel_requested}"
