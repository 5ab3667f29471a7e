"""The one comparison of what a person has confirmed with what a request would do now.

It objects to a harm that is new for its object or has a higher grade, and to overwriting a value that is neither the
confirmed nor the wanted one. Everything else passes, because a cluster changes all the time.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from clusters.domain.actions.command_risks import Assessment, joined_effects, weakening_entry
from clusters.domain.commands import Command, FenceNode
from clusters.domain.impacts import of_cluster
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.impact import (
    ANY_MACHINE,
    ANY_OTHER_ROLE,
    ANY_ROLE,
    DOWN,
    INTRODUCED_IN,
    LOST,
    MORE_THAN_CONFIRMED,
    ROLE_PREFIX,
    RULES,
    Down,
    Impact,
    RoleInterruption,
)

MAX_DIFFERENCES = 8
MAX_VALUE_LENGTH = 80


def beyond(
    confirmed: Impact | None, now: Assessment, *, is_whole_request: bool = False, accepts_unread: bool = False
) -> Message:
    """Return what the commands would do beyond the confirmed impact, or NOTHING.

    Whether the cluster would survive less is only compared for a whole request, because that takes long.
    With `accepts_unread`, a value that cannot be read at present counts as unchanged.
    """
    # Fencing is an emergency. Its dialog has a check of its own, and nothing holds it up after that.
    if confirmed is None or all(isinstance(command, FenceNode) for command in now.commands):
        return NOTHING
    differences = [
        *_further_interruptions(confirmed, now.harms.interruptions(), now.state),
        *_further_effects(confirmed, now),
        *_changed_values(confirmed, now, accepts_unread),
    ]
    if is_whole_request:
        differences += [one for one in now.weakenings if not covers(confirmed, now.state, *weakening_entry(one))]
    if not differences:
        return NOTHING
    return say(MORE_THAN_CONFIRMED, why=to_parameter(differences[:MAX_DIFFERENCES]))


def beyond_shown_stops(shown: Impact, state: State) -> Message:
    """Return which roles a shutdown of the cluster would stop more harshly than its dialog has shown, or NOTHING."""
    differences = list(_further_interruptions(shown, of_cluster.stops(state), state))
    return say(MORE_THAN_CONFIRMED, why=to_parameter(differences[:MAX_DIFFERENCES])) if differences else NOTHING


def beyond_by_command(confirmed: Impact | None, commands: Sequence[Command], state: State) -> list[Message]:
    """Return the same for each command. A role gets all of its commands, or none."""
    objects = [_role_or_subject(command, state) for command in commands]
    grouped = defaultdict[Key, list[Command]](list)
    for key, command in zip(objects, commands, strict=True):
        grouped[key].append(command)
    differences = {key: beyond(confirmed, Assessment(own, state)) for key, own in grouped.items()}
    return [differences[key] for key in objects]


def _role_or_subject(command: Command, state: State) -> Key:
    item = state.get(command.subject)
    return Key(Role.kind, item.role) if isinstance(item, Resource) else command.subject


def covers(confirmed: Impact, state: State, key: str, name: str, grade: int) -> bool:
    """Return whether this harm was confirmed for the object, by its name or by a rule."""
    if INTRODUCED_IN.get(name, 0) > confirmed.version or ANY_ROLE in confirmed.objects:
        return True
    permitted = max(confirmed.grade(key, name), confirmed.grade(_rule_for(key, state), name))
    return permitted >= min(grade, Down.POWER_CUT)


def covers_interruption(confirmed: Impact, state: State, interruption: RoleInterruption) -> bool:
    if interruption.is_lost and not covers(confirmed, state, interruption.key, LOST, 1):
        return False
    return covers(confirmed, state, interruption.key, DOWN, interruption.down)


def part_for(confirmed: Impact, one: Assessment) -> Impact:
    """Return what the operations of one object keep of their request.

    That of a node keeps everything, because roles pass between the nodes of a request. So does that of a request
    with a forecast, which has few objects.
    """
    command = one.commands[0]
    if confirmed.has_forecast or command.subject.kind not in ("role", "resource"):
        return confirmed
    return confirmed.only((str(command.subject), *one.harms.objects, *RULES))


def _rule_for(key: str, state: State) -> str:
    role = state.find(Role, key.removeprefix(ROLE_PREFIX)) if key.startswith(ROLE_PREFIX) else None
    if role is None:
        return ANY_ROLE
    return ANY_MACHINE if role.type is RoleType.VIRTUAL_MACHINE else ANY_OTHER_ROLE


def _further_interruptions(
    confirmed: Impact, interruptions: Iterable[RoleInterruption], state: State
) -> Iterator[Message]:
    roles = defaultdict[tuple[str, str], list[Role]](list)
    for interruption in interruptions:
        if covers_interruption(confirmed, state, interruption):
            continue
        if role := state.find(Role, interruption.role):
            named = confirmed.interruption_of(interruption.key)
            before = named or confirmed.interruption_of(_rule_for(interruption.key, state))
            roles[_as_parameter(interruption), _as_parameter(before)].append(role)
        else:
            yield say("any-role-can-stop")
    for after, earlier in sorted(roles, reverse=True):
        yield say("interruption-is-worse", names=listed(roles[after, earlier]), now=after, confirmed=earlier)


def _as_parameter(interruption: RoleInterruption | None) -> str:
    """Return the grade, followed by `LOST` if the role does not run afterwards."""
    if interruption is None:
        return ""
    return f"{interruption.down} {LOST}" if interruption.is_lost else str(interruption.down)


def _further_effects(confirmed: Impact, now: Assessment) -> tuple[Message, ...]:
    further = []
    for key, effect in now.effects_by_object:
        if not all(covers(confirmed, now.state, key, name, effect.risk) for name in effect.entry_names):
            further.append(effect)
    return joined_effects(further)


def _changed_values(confirmed: Impact, now: Assessment, accepts_unread: bool) -> Iterator[Message]:
    for key, overwrite in now.overwritten:
        setting, present, wanted = overwrite
        seen = confirmed.objects.get(key, {}).get(setting)
        if not isinstance(seen, str) or present in (seen, wanted):
            continue
        name = overwrite.name
        if present is not None:
            yield say("value-has-changed", setting=name, confirmed=_value(name, seen), now=_value(name, present))
        elif not accepts_unread:
            yield say("value-is-unread", setting=name)


def _value(setting: str, text: str) -> str:
    """The name tells the presenter how to write the value."""
    if len(text) > MAX_VALUE_LENGTH:
        text = text[:MAX_VALUE_LENGTH] + "…"
    return f"{setting}={text}"
