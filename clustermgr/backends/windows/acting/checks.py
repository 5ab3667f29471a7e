"""Questions that a procedure asks about the cluster, with the reads that answer them."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field

from clustermgr.backends.windows.acting.endings import Failed, NoEffect
from clustermgr.backends.windows.outage import Errors
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.records import Record
from clusters.domain.items import Item, Node
from clusters.domain.messages import say
from clusters.domain.state import State


@dataclass(frozen=True, slots=True)
class View:
    """The cluster after the reads of a check, all of which began after the last call.

    `waited_s` is the time between the two. `is_late`: Windows has usually begun by then, which proves no failure.
    `is_overdue`: the console waits no longer for a first sign.
    `errors` are those of the nodes, if a check `without_cluster` has found none that returns the cluster.
    """

    state: State
    answers: Sequence[TableAnswer] = ()
    is_late: bool = False
    waited_s: float = 0.0
    errors: Errors = field(default_factory=dict)
    is_overdue: bool = False

    def expect[T](self, effect: T) -> T:
        """Return the effect of a call; a false value means "not yet". Raises NoEffect if it is overdue."""
        if not effect and self.is_overdue:
            raise NoEffect
        return effect

    def item[Found: Item](self, kind: type[Found], identity: str) -> Found:
        """Return an item. Raises Failed if it no longer exists."""
        return existing(self.state, kind, identity)

    def records(self, table: str) -> list[Record]:
        """Return the rows of a table in all answers. Those about roles may also describe other roles."""
        return [record for answer in self.answers for record in answer.records(table)]


@dataclass(frozen=True, slots=True)
class Check[T]:
    """A condition for which a procedure waits.

    `result` returns a false value for "not yet", and may raise Failed or Cancelled. It is called often.

    Before, the groups with the ids in `roles` are read, and then `reads`, which may depend on the state. A group that
    was just renamed must be in `reads` with its new name instead.

    `without_cluster`: instead, the whole cluster is read once, and the check does not wait until a node returns it.
    """

    result: Callable[[View], T]
    roles: Sequence[str] = ()
    reads: Sequence[Read] | Callable[[State], Iterable[Read]] = ()
    without_cluster: bool = False


def existing[Found: Item](state: State, kind: type[Found], identity: str) -> Found:
    """Return an item. Raises Failed if there is none."""
    if (item := state.find(kind, identity)) is None:
        raise Failed(say("no-such-object"))
    return item


def read_on(state: State, node: str, part: Part, machine: str = "") -> Read:
    """Return a read that the node with this id must answer. Raises Failed if there is no such node."""
    return Read(part, existing(state, Node, node).name, machine=machine)
