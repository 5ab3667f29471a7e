"""The value that says what a request does to each object. It is copied from the dialog to the operation.

It contains no targets, durations, counts or sentences. Those change all the time, without making anything worse.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import IntEnum
from typing import Any

from clusters.domain.messages import NOTHING, Message
from clusters.domain.renamed_codes import current_code

VERSION = 1
DOWN = "down"
LOST = "lost"
INTRODUCED_IN = {DOWN: 1, LOST: 1}
"""The version that added a kind of entry. An older impact says nothing about that kind, so it refuses none."""

ANY_ROLE = "any-role"
ANY_MACHINE = "any-machine"
ANY_OTHER_ROLE = "any-other-role"
RULES = (ANY_ROLE, ANY_MACHINE, ANY_OTHER_ROLE)
"""These stand for roles that nobody can name yet. `ANY_ROLE` permits every harm, and the others their own entries."""

ROLE_PREFIX = "role/"
MORE_THAN_CONFIRMED = "more-than-confirmed"
"""The code of the refusal of a request that would do more."""

Entry = int | str
"""The grade of a harm, or the present value of a setting that is overwritten."""


class Down(IntEnum):
    """How a role is interrupted, the gentlest first. The values are stored."""

    PAUSED = 1  # or saved: it keeps its memory
    SHUT_DOWN = 2
    FORCED = 3
    POWER_CUT = 4
    UNKNOWN = 5  # counts as a power cut


@dataclass(frozen=True, slots=True)
class RoleInterruption:
    """`key` is that of a role, or a rule. `is_lost` means that the role does not run afterwards.

    The `cause` is only shown. An impact does not contain it, because another cause makes nothing worse.
    """

    key: str
    down: Down
    is_lost: bool = False
    cause: Message = field(default=NOTHING, compare=False)

    @property
    def role(self) -> str:
        """The id of the role, or "" for a rule."""
        return "" if self.key in RULES else self.key.removeprefix(ROLE_PREFIX)


def role_key(role: str) -> str:
    return ROLE_PREFIX + role


@dataclass(frozen=True, slots=True)
class Impact:
    """The entries of each object, by its key: `DOWN`, `LOST`, the codes of effects, and the names of settings.

    `has_forecast` means that the person has also seen the forecast of the cluster's own scheduler.
    """

    objects: Mapping[str, Mapping[str, Entry]] = field(default_factory=dict)
    has_forecast: bool = False
    version: int = VERSION

    def entries(self) -> Iterator[tuple[str, str, Entry]]:
        for key, entries in self.objects.items():
            for name, entry in entries.items():
                yield key, name, entry

    def grade(self, key: str, name: str) -> int:
        """Return the grade of a harm, or 0 if the object does not have it."""
        entry = self.objects.get(key, {}).get(name)
        return entry if isinstance(entry, int) else 0

    def interruption_of(self, key: str) -> RoleInterruption | None:
        if down := self.grade(key, DOWN):
            return RoleInterruption(key, Down(down), is_lost=bool(self.grade(key, LOST)))
        return None

    def interruptions(self) -> list[RoleInterruption]:
        return list(filter(None, map(self.interruption_of, self.objects)))

    def only(self, keys: Iterable[str]) -> Impact:
        return replace(self, objects={key: self.objects[key] for key in keys if key in self.objects})

    def harms(self) -> Impact:
        """Return the impact without the values of settings."""
        kept = of_entries((key, name, entry) for key, name, entry in self.entries() if isinstance(entry, int))
        return replace(self, objects=kept.objects)

    def settings(self) -> Impact:
        """Return only the values of settings."""
        return of_entries((key, name, entry) for key, name, entry in self.entries() if isinstance(entry, str))


NO_HARM = Impact()
"""Confirms that nothing is interrupted. A request without any impact has None instead."""


def of_entries(entries: Iterable[tuple[str, str, Entry]]) -> Impact:
    """Return the impact with these entries. Of two grades the higher one counts, and of two values the first."""
    objects: dict[str, dict[str, Entry]] = {}
    for key, name, entry in entries:
        known = objects.setdefault(key, {}).setdefault(name, entry)
        if isinstance(known, int) and isinstance(entry, int) and entry > known:
            objects[key][name] = entry
    return Impact(objects)


def interruption_entries(interruptions: Iterable[RoleInterruption]) -> Iterator[tuple[str, str, Entry]]:
    for interruption in interruptions:
        yield interruption.key, DOWN, int(interruption.down)
        if interruption.is_lost:
            yield interruption.key, LOST, 1


def of_interruptions(interruptions: Iterable[RoleInterruption]) -> Impact:
    return of_entries(interruption_entries(interruptions))


def combined(*impacts: Impact) -> Impact:
    """Return all that these impacts contain."""
    return Impact(
        objects=of_entries(entry for impact in impacts for entry in impact.entries()).objects,
        has_forecast=any(impact.has_forecast for impact in impacts),
        version=min((impact.version for impact in impacts), default=VERSION),
    )


def impact_json(impact: Impact) -> dict[str, Any]:
    """Return the form in which pages, programs and the database get an impact."""
    written: dict[str, Any] = {"version": impact.version, "objects": impact.objects}
    if impact.has_forecast:
        written["has_forecast"] = True
    return written


def read_impact(written: object, oldest_version: int = 1) -> Impact:
    """Return the impact that `impact_json` has written. Raises ValueError for anything else.

    Version 0 is that of converted bulk edits. It permits interruptions without listing them, so nobody may send it.
    """
    if not isinstance(written, dict):
        raise ValueError("an impact is an object")
    version, objects = written.get("version"), written.get("objects")
    if type(version) is not int or version < oldest_version or not isinstance(objects, dict):
        raise ValueError("an impact has a version and objects")
    read = {_storable(key): _read_entries(entries) for key, entries in objects.items()}
    return Impact(read, has_forecast=written.get("has_forecast") is True, version=version)


def stored_impact(stored: object) -> Impact | None:
    """Return the impact of a stored request, or None if it has none. An unreadable one confirms nothing."""
    if stored is None:
        return None
    try:
        return read_impact(stored, oldest_version=0)
    except ValueError:
        return NO_HARM


def _read_entries(written: object) -> dict[str, Entry]:
    if not isinstance(written, dict):
        raise ValueError("the entries of an object are an object")
    entries: dict[str, Entry] = {}
    for name, entry in written.items():
        if isinstance(entry, str):
            entries[_storable(name)] = _storable(entry)
        elif type(entry) is int and 0 < entry <= Down.UNKNOWN:
            entries[current_code(_storable(name))] = entry
        else:
            raise ValueError("an entry is a text, or a grade from 1 to 5")
    return entries


def _storable(text: str) -> str:
    """PostgreSQL stores neither a null character nor half of a surrogate pair."""
    if b"\0" in text.encode():
        raise ValueError("an impact contains no null character")
    return text
