"""The values of `clusters/details/_summary.html`, which the pane and the page share."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.lists.facts import Fact, Note
from clusters.presenters.words.states import StateMark

TEMPLATE = "clusters/details/_summary.html"
LINK = "%(link)s"


@dataclass(frozen=True, slots=True)
class Phrase:
    """A text in which one part may be a link."""

    before: str
    link: str = ""
    href: str = ""
    after: str = ""


def linked(wording: str, link: str, href: str, **values: str) -> Phrase:
    """Return the translated `wording` with the link in the place of `%(link)s`."""
    before, _link, after = wording.partition(LINK)
    return Phrase(before % values, link, href, after % values)


@dataclass(frozen=True, slots=True)
class Headline:
    """The state of an object. `since` is in cluster time, and `is_uptime` if it is the start of a guest."""

    mark: StateMark
    text: Phrase
    remarks: tuple[Phrase, ...] = ()
    since: datetime | None = None
    is_uptime: bool = False


@dataclass(frozen=True, slots=True)
class Problem:
    """Why an object needs attention, what helps, and the URL of its incident."""

    text: str
    step: NextStep | None = None
    incident_href: str = ""


@dataclass(frozen=True, slots=True)
class Progress:
    """A move that is under way. `at` is its beginning in cluster time."""

    percent: int | None
    text: str
    cause: str
    at: datetime | None
    cancel: NextStep | None = None


@dataclass(frozen=True, slots=True)
class LastEvent:
    """An event, in cluster time. `reason` is what a person wrote, and `evidence` what the cluster reported."""

    at: datetime
    text: str
    reason: str = ""
    evidence: str = ""


@dataclass(frozen=True, slots=True)
class KeyFact:
    """A fact on one line. `whole` is its tooltip, and `more` counts the values that a group lists."""

    fact: Fact
    whole: str = ""
    more: int = 0
    is_copied: bool = False


@dataclass(frozen=True, slots=True)
class Group:
    """Further facts. `setting` is the field at which *Change* opens the form "Properties"."""

    title: str
    facts: tuple[Fact, ...]
    setting: str = ""


@dataclass(frozen=True, slots=True)
class Summary:
    """Pages request what is measured: from the URLs `readings` and `busiest` in the pane, and from `usage` on the page.

    `picture` is the value for `picture_template`, which an app provides.
    """

    slug: str
    headline: Headline
    key_facts: tuple[KeyFact, ...]
    groups: tuple[Group, ...]
    last_events: tuple[LastEvent, ...]
    notes: tuple[Note, ...] = ()
    problem: Problem | None = None
    progress: Progress | None = None
    properties: str = ""
    readings: str = ""
    usage: str = ""
    busiest: str = ""
    size: str = ""  # for an earlier moment, which has no readings
    picture: Any = None
    picture_template: str = ""
