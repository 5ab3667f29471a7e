"""Everything that users can do with objects or open for them, in the form that the search needs."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial

from django.utils.functional import Promise

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Group, Risk, any_selection
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.submenus import PROPERTIES
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.presenters.actions.links import (
    BEST,
    MOVE_LETTER,
    WITH_PROPERTIES,
    action_title,
    action_url,
    are_machines,
    properties_url,
)
from clusters.presenters.actions.pages import OBJECT_PAGES, ObjectPage
from clusters.presenters.search.phrases import Phrase, phrases_of, without_object
from clusters.presenters.search.places import CLUSTER_PAGES
from clusters.presenters.words.actions import ACTIONS, action_label
from clusters.presenters.words.submenus import SUBMENUS

KINDS = ("role", "node", "disk", "network", "cluster")
"""The kinds of objects that the search finds."""
SETTINGS = ("set-", "configure-")
"""The names of settings begin so."""

Refusals = Callable[[State, Sequence[Key], Rights], Mapping[Key, Message]]


@dataclass(frozen=True, eq=False)
class Offer:
    """An action, a setting or a page of an object."""

    name: str
    heading: str  # a key of `ranking.HEADINGS`
    label: Callable[[], str]
    title: Callable[[str], str]  # for the name of an object
    icon: str
    kinds: frozenset[str]
    phrases: tuple[Phrase, ...]
    applies: Callable[[State, Key], bool]
    refusals: Refusals  # the reasons for the objects that are refused
    url: Callable[[str, Key], str]
    place: tuple[int, int]  # in menus
    is_frequent: bool  # a line of the menu itself or the usual move, and not dangerous
    action: Action | None = None
    has_dialog: bool = False

    def opens_dialog(self, slug: str, key: Key) -> bool:
        """Return whether it opens a dialog, and not a page."""
        if self.action is None:
            return self.has_dialog
        return self.url(slug, key) == action_url(self.action, slug, [key], page="do")

    @property
    def request(self) -> str:
        """What the user writes before the name of an object."""
        text = ACTIONS[self.name].verb if self.name in ACTIONS else None
        return without_object(text or self.label().rstrip("…"))


@cache
def offers() -> tuple[Offer, ...]:
    """Return all of them. `vms` registers its own at the start."""
    pages = (page for page in (*CLUSTER_PAGES, *OBJECT_PAGES) if not page.posts)
    found = (*map(_page_offer, pages), *map(_action_offer, _actions()), _properties_offer())
    return tuple(sorted(found, key=_order))


def _order(offer: Offer) -> tuple[bool, int, bool, bool]:
    """Return the order of equally good results: "shut down" first means a machine, and last the whole cluster.

    Otherwise, those of the cluster come first, because the user need not select an object, and then those of roles.
    """
    is_dangerous = offer.place[0] == Group.DANGER
    risk = offer.action.risk if offer.action and is_dangerous else Risk.HARMLESS
    return is_dangerous, risk, "cluster" not in offer.kinds, "role" not in offer.kinds


def _actions() -> Iterator[Action]:
    """Yield the actions. For a move, the user selects the node, or the dialog selects the best one."""
    for action in registry.ACTIONS.values():
        if action.group is not Group.BREAK and not action.name.endswith(BEST) and action.kinds & set(KINDS):
            yield action


def _action_offer(action: Action) -> Offer:
    text = ACTIONS.get(action.name)
    written: list[Promise | str] = [text.label, text.verb or text.label] if text else [action.name]
    return Offer(
        name=action.name,
        heading="settings" if action.name.startswith(SETTINGS) else "actions",
        label=lambda: f"{action_label(action.name)}…",
        title=partial(action_title, action),
        icon=action.icon,
        kinds=action.kinds & set(KINDS),
        phrases=phrases_of(action.name, written),
        applies=action.applies,
        refusals=partial(_action_refusals, replace(action, together=any_selection)),
        url=lambda slug, key: action_url(action, slug, [key]),
        place=(action.group, action.place),
        is_frequent=(action.submenu is None or action.letter == MOVE_LETTER) and action.group is not Group.DANGER,
        action=action,
    )


def _action_refusals(action: Action, state: State, keys: Sequence[Key], rights: Rights) -> Mapping[Key, Message]:
    return dict(registry.check_action(action, state, keys, rights).refuses)


def _page_offer(page: ObjectPage) -> Offer:
    label = page.label
    return Offer(
        name=page.name,
        heading="actions" if str(label).endswith("…") else "pages",
        label=lambda: str(label),
        title=partial(_page_title, label),
        icon=page.icon,
        kinds=_kinds_of(page),
        phrases=phrases_of(page.name, [label]),
        applies=page.applies,
        refusals=partial(_page_refusals, page),
        url=page.url,
        place=(page.group, page.place),
        is_frequent=page.submenu is None,
    )


def _properties_offer() -> Offer:
    """Return the form with all settings of an object."""
    label = SUBMENUS[PROPERTIES.name]
    return Offer(
        name=PROPERTIES.name,
        heading="settings",
        label=lambda: f"{label}…",
        title=partial(_page_title, label),
        icon=PROPERTIES.icon,
        kinds=WITH_PROPERTIES & set(KINDS),
        phrases=phrases_of(PROPERTIES.name, [label]),
        applies=lambda state, key: key.kind in WITH_PROPERTIES and not are_machines(state, [key]),
        refusals=lambda state, keys, rights: {},
        url=lambda slug, key: properties_url(slug, [key]),
        place=(PROPERTIES.group, PROPERTIES.place),
        is_frequent=True,
        has_dialog=True,
    )


def _page_title(label: Promise, what: str) -> str:
    text = str(label).rstrip("…")
    return f"{what}: {text}" if text.endswith("?") else f"{text}: {what}"


def _page_refusals(page: ObjectPage, state: State, keys: Sequence[Key], rights: Rights) -> Mapping[Key, Message]:
    reasons = ((key, page.refusal(state, key, rights)) for key in keys)
    return {key: reason for key, reason in reasons if reason}


def _kinds_of(page: ObjectPage) -> frozenset[str]:
    """Return the kinds that may have this page. Some pages look for the object, so an empty state has none of them."""
    if page in CLUSTER_PAGES:
        return frozenset({"cluster"})
    kinds = frozenset(kind for kind in KINDS if page.applies(State(), Key(kind, "")))
    return kinds or frozenset(KINDS) - {"cluster"}
