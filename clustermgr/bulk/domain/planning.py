"""Turns wishes into lines, and finds the lines that can no longer be carried out."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from clustermgr.bulk.domain.lines import CONFLICT, Change, Line, line_json, read_line
from clustermgr.bulk.domain.wishes import ABSOLUTE, How, Wish, wanted
from clusters.domain.actions.conditions import GONE
from clusters.domain.bookings import INACTIVE
from clusters.domain.commands.role_settings import POSSIBLE_OWNERS, wrong_setting
from clusters.domain.commands.setting_values import WrongValue
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.observing.identities import identity_of
from clusters.domain.placement.capacity import Capacity
from vms.domain.live_changes import waits_for_start
from vms.domain.shared_settings import NOT_READ, SHARED, PresentValues, is_same


@dataclass(frozen=True, slots=True)
class Selected:
    """A role, with the wishes for its settings. `earlier` is its line in the edit that is undone or tried again."""

    role: str
    name: str
    wishes: Sequence[Wish] = ()
    earlier: Line | None = None


def selected_json(selected: Selected) -> list[Any]:
    wishes = [[one.setting, one.how.value, one.text, one.expected, one.exported] for one in selected.wishes]
    return [selected.role, selected.name, wishes, selected.earlier and line_json(selected.earlier)]


def read_selected(stored: list[Any]) -> Selected:
    role, name, wishes, earlier = stored
    read = [Wish(setting, How(how), *texts) for setting, how, *texts in wishes]
    return Selected(role, name, read, read_line(earlier) if earlier else None)


def plain_line(values: PresentValues, selected: Selected) -> Line:
    """Return the line without changes. It is refused if the role is gone."""
    identity = identity_of(values.state, selected.role)
    refusal = _role_refusal(values, selected.earlier or Line(selected.role, selected.name))
    return Line(selected.role, selected.name, identity, refusal=refusal)


def line_of_settings(values: PresentValues, selected: Selected) -> Line:
    """Return the changes of one role. If one setting is refused, the role keeps all of them."""
    line = plain_line(values, selected)
    if line.refusal:
        return line
    try:
        changes = [change for wish in selected.wishes if (change := _change(values, selected.role, wish))]
        changes += _following(values, selected.role, changes)
    except WrongValue as wrong:
        return replace(line, refusal=wrong.refusal)
    return Line(
        line.role,
        line.name,
        line.identity,
        changes=tuple(changes),
        refusal=_conflict(selected.wishes, changes),
        is_unchanged=not changes,
    )


def _conflict(wishes: Sequence[Wish], changes: Sequence[Change]) -> Message:
    exported = {wish.setting: wish.exported for wish in wishes if wish.exported is not None}
    changed_by_both = {
        name: exported[name]
        for name, before, _after in changes
        if name in exported and not is_same(name, before or "", exported[name])
    }
    return say(CONFLICT, **changed_by_both) if changed_by_both else NOTHING


def _change(values: PresentValues, role: str, wish: Wish) -> Change | None:
    """Raises WrongValue."""
    name, present = wish.setting, values.of(wish.setting, role)
    needs_present = wish.how not in ABSOLUTE or wish.expected is not None or wish.exported is not None
    if isinstance(present, Message) and (needs_present or present != NOT_READ):
        raise WrongValue(wrong_setting(name, present))
    before = present if isinstance(present, str) else None
    kind = SHARED[name].kind
    try:
        after = wanted(kind, wish, before or "")
    except WrongValue as wrong:
        raise WrongValue(wrong_setting(name, wrong.refusal)) from None
    if is_same(name, present, after):
        return None
    if wish.expected is not None and not is_same(name, present, wish.expected):
        raise WrongValue(say("bulk-changed-meanwhile", setting=name))
    if name == POSSIBLE_OWNERS and not after:
        refusal = say("bulk-needs-an-owner")
    else:
        refusal = kind.refusal(after)
    if refusal:
        raise WrongValue(wrong_setting(name, refusal))
    return Change(name, before, after)


def _following(values: PresentValues, role: str, changes: Sequence[Change]) -> list[Change]:
    """Return the minimum that follows when dynamic memory is turned on or off. Raises WrongValue."""
    after = {change.setting: change.after for change in changes}
    if "memory_min_mb" not in after and "memory_max_mb" not in after:
        return []
    least, most, memory = (
        after.get(name) or values.of(name, role) for name in ("memory_min_mb", "memory_max_mb", "memory_mb")
    )
    if "memory_min_mb" in after:
        if most == "0" and least != "0":
            raise WrongValue(say("minimum-needs-dynamic-memory"))
        return []
    needed: str | Message
    if most == "0":
        needed = "0"
    elif least == "0":
        needed = memory
    else:
        needed = least
    is_known = isinstance(least, str) and isinstance(needed, str)
    return [Change("memory_min_mb", str(least), str(needed))] if is_known and needed != least else []


def within_room(values: PresentValues, lines: Iterable[Line]) -> Iterator[Line]:
    """Refuse the machines whose node has no memory left after the lines before them.

    Memory that other lines free does not count, because the cluster may carry these out later.
    """
    capacity: Capacity | None = None
    free: dict[str, int] = {}
    for line in lines:
        if (more := _more_memory(values, line)) and (role := values.role(line.role)):
            capacity = capacity or Capacity(values.state)
            node = capacity.by_id.get(role.owner)
            if node and node.memory:
                left = free.setdefault(node.id, min(capacity.free_mb(node), node.memory.free_mb))
                if more > left:
                    yield replace(line, refusal=say("bulk-no-room", node=node.id))
                    continue
                free[node.id] -= more
        yield line


def _more_memory(values: PresentValues, line: Line) -> int:
    """Return the memory that the line takes from its node immediately."""
    after = next((change.after for change in line.changes if change.setting == "memory_mb"), "")
    if not after or line.refusal:
        return 0
    role, machine = values.role(line.role), values.machine(line.role)
    if not (role and machine) or role.state in INACTIVE or waits_for_start(values.state, machine, "memory_mb", after):
        return 0
    return max(0, int(after) - role.known_memory_mb)


def is_outdated(values: PresentValues, line: Line) -> bool:
    """Return whether a setting has got a third value since the preview, so that the line will be left out."""
    for name, before, after in line.changes:
        present = values.of(name, line.role)
        if before is not None and not (is_same(name, present, before) or is_same(name, present, after)):
            return isinstance(present, str)
    return False


def line_refusal(values: PresentValues, line: Line) -> Message:
    """Return that the role is not the one of the preview, or no longer has one of the settings. Else NOTHING."""
    if refusal := _role_refusal(values, line):
        return refusal
    for change in line.changes:
        present = values.of(change.setting, line.role)
        if isinstance(present, Message) and (change.before is not None or present != NOT_READ):
            return wrong_setting(change.setting, present)
    return NOTHING


def _role_refusal(values: PresentValues, line: Line) -> Message:
    if values.role(line.role) is None:
        return GONE
    is_other = line.identity and identity_of(values.state, line.role) != line.identity
    return say("role-was-replaced") if is_other else NOTHING
