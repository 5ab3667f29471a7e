"""Counts the lines of a confirmation in words. The phrases begin in lower case, because they are joined."""

from collections import Counter
from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.utils.translation import ngettext_lazy as counted

from clusters.domain.values.impact import Down
from clusters.presenters.confirmation.lines import INTERRUPTED, Fate, Line
from clusters.presenters.words.counts import count_text

BY_FATE = {
    Fate.STOPS: counted("%(who)s will stop", "%(who)s will stop", "count"),
    Fate.STAYS: counted("%(who)s cannot leave", "%(who)s cannot leave", "count"),
    Fate.RESTARTS: counted("%(who)s will restart", "%(who)s will restart", "count"),
    Fate.PAUSES: counted("%(who)s will be paused", "%(who)s will be paused", "count"),
    Fate.UNWATCHED: counted("%(who)s will not be monitored", "%(who)s will not be monitored", "count"),
    Fate.WAITS: counted("%(who)s will take a long time to leave", "%(who)s will take a long time to leave", "count"),
}
OF_MACHINES = {
    (Fate.STOPS, Down.PAUSED): counted(
        "%(who)s will be saved or paused, and stay unavailable",
        "%(who)s will be saved or paused, and stay unavailable",
        "count",
    ),
    (Fate.STOPS, Down.SHUT_DOWN): counted(
        "%(who)s will shut down, and stay off", "%(who)s will shut down, and stay off", "count"
    ),
    (Fate.RESTARTS, Down.SHUT_DOWN): counted(
        "%(who)s will shut down, and start again", "%(who)s will shut down, and start again", "count"
    ),
    (Fate.STOPS, Down.FORCED): counted(
        "%(who)s will be forced to shut down", "%(who)s will be forced to shut down", "count"
    ),
    (Fate.STOPS, Down.POWER_CUT): counted("%(who)s will be turned off", "%(who)s will be turned off", "count"),
    (Fate.RESTARTS, Down.POWER_CUT): counted(
        "%(who)s will restart without a shutdown", "%(who)s will restart without a shutdown", "count"
    ),
}
"""More exact, for machines that are all interrupted in the same way."""


def harm(lines: Sequence[Line], *, is_alone: bool = False, is_continued: bool = False) -> str:
    """Return for example "1 role will restart, and 19 will be paused", or "" if no role is harmed.

    `is_alone`: the only line is the selected role. `is_continued`: the sentence has already said "roles".
    """
    harmed = [line for line in lines if line.fate in BY_FATE]
    if not harmed:
        return ""
    counts = Counter(line.fate for line in harmed)
    ways = {(line.fate, line.down) for line in harmed}
    are_machines = all(line.is_machine for line in harmed)
    exact = next((text for way, text in OF_MACHINES.items() if ways == {way}), None) if are_machines else None
    parts: list[str] = []
    for fate in filter(counts.get, BY_FATE):
        count = counts[fate]
        is_bare = bool(parts) or (is_continued and len(lines) > 1)
        who = str(count) if is_bare else _subject(count, are_machines=are_machines, is_alone=is_alone or is_continued)
        parts.append((BY_FATE[fate] if exact is None else exact) % {"who": who, "count": count})
    return joined([*parts, _data_loss(harmed)])


def joined(parts: Sequence[str]) -> str:
    *others, last = filter(None, parts)
    return _("%(first)s, and %(last)s") % {"first": ", ".join(others), "last": last} if others else last


def but(good: str, bad: str) -> str:
    return _("%(good)s, but %(bad)s") % {"good": good, "bad": bad} if bad else good


def _subject(count: int, *, are_machines: bool, is_alone: bool) -> str:
    if is_alone:
        return _("the machine") if are_machines else _("the role")
    if are_machines:
        return ngettext("%(count)s machine", "%(count)s machines", count) % {"count": count}
    return count_text("roles", count)


def _data_loss(harmed: Sequence[Line]) -> str:
    count = sum(line.can_lose_data for line in harmed)
    if count == len(harmed) and len({line.fate for line in harmed}) == 1 and harmed[0].fate in INTERRUPTED:
        return ngettext("can lose data", "can lose data", count)
    text = ngettext("%(count)s of them can lose data", "%(count)s of them can lose data", count)
    return text % {"count": count} if count else ""
