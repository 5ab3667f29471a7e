"""What a cluster cannot do with an object now, and why.

Each snapshot contains it, so that menus, dialogs and the administration agree in every process.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator

from clusters.domain.items import Limits, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State

ANY = "*"
"""As the id of `Limits`: every object. As a command's name: every command that is not named. A command that is
named without a reason is possible."""

ONLY_READS = frozenset({"cluster-read-only", "windows-account-is-reader", "windows-account-only-reads"})
"""Codes of the reasons that do not hold for what the console stores itself."""

Can = Callable[[type, Key], Message]
"""Return why the cluster cannot carry out that kind of command on that object, or NOTHING."""
CommandRefusals = tuple[str, dict[str, Message]]
"""The name of a command, and why it is refused, by the id of the `Limits`."""


class Refusals:
    """The limits of one snapshot, for repeated look-ups."""

    def __init__(self, state: State) -> None:
        self._state = state
        self._everywhere = dict(_refused(state, ANY))

    @property
    def everything(self) -> Message:
        """Why the cluster accepts no command at all, or NOTHING."""
        return self._everywhere.get(ANY, NOTHING)

    def is_exempt(self, command: type) -> bool:
        """Return whether this kind of command is possible although the cluster accepts no others."""
        return self._everywhere.get(name_of(command)) == NOTHING

    def reason(self, command: type, key: Key, *, in_console: bool = False) -> Message:
        """Return why the cluster cannot carry out that kind of command on that object, or NOTHING.

        `in_console`: the console can store the change itself. A restart has the limits of its stop.
        """
        name = name_of(getattr(command, "stops_with", command))
        own = next((reason for action, reason in _refused(self._state, str(key)) if action == name), NOTHING)
        reason = own or self._everywhere.get(name, self.everything)
        return NOTHING if in_console and reason.code in ONLY_READS else reason


def read_only_code(state: State) -> str:
    """Return the code of the reason why the console only reads the cluster, or ""."""
    code = Refusals(state).everything.code
    return code if code in ONLY_READS else ""


def name_of(command: type) -> str:
    return str(getattr(command, "name", command.__name__))


def with_limits(state: State, limits: Iterable[Limits]) -> State:
    """Return the state with exactly these limits."""
    former = {key_of(stored): None for stored in state.all(Limits)}
    return state.with_changes({**former, **{key_of(limit): limit for limit in limits}}.items())


def refuse_all(state: State, reason: Message, but: Iterable[type] = ()) -> State:
    """Return the state with that reason for every command that is not refused for another one. The commands in `but`
    stay as they are."""
    before = dict(_refused(state, ANY))
    kept = {name: own for name, own in before.items() if own and name != ANY}
    exempt = {name: before.get(name, before.get(ANY, NOTHING)) for name in map(name_of, but)}
    everywhere = (*(kept | exempt).items(), (ANY, reason))
    return state.with_changes([(Key(Limits.kind, ANY), Limits(ANY, refuses=everywhere))])


def refusals_by_command(state: State, commands: Iterable[tuple[type, str]], can: Can) -> Iterator[CommandRefusals]:
    """Return what `can` refuses, one command at a time. A reason that holds for all objects is stored once."""
    for command, keys in _objects(state, commands).items():
        reasons = [can(command, key) for key in keys]
        if reasons and reasons.count(reasons[0]) == len(reasons):
            yield name_of(command), {ANY: reasons[0]} if reasons[0] else {}
        else:
            yield name_of(command), {str(key): reason for key, reason in zip(keys, reasons, strict=True) if reason}


def as_limits(refusals: Iterable[CommandRefusals]) -> Iterator[Limits]:
    refused: defaultdict[str, list[tuple[str, Message]]] = defaultdict(list)
    for name, reasons in refusals:
        for subject, reason in reasons.items():
            refused[subject].append((name, reason))
    return (Limits(subject, refuses=tuple(reasons)) for subject, reasons in refused.items())


def _objects(state: State, commands: Iterable[tuple[type, str]]) -> dict[type, list[Key]]:
    objects: defaultdict[type, list[Key]] = defaultdict(list)
    for command, kind in commands:
        objects[command].extend(state.kinds.get(kind, ()))
    return objects


def _refused(state: State, subject: str) -> tuple[tuple[str, Message], ...]:
    limits = state.find(Limits, subject)
    return limits.refuses if limits else ()
