"""Menus of actions: the actions pane and context menus, with the same lines and submenus."""

from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.conditions import role_not_running
from clusters.domain.actions.definition import Action, ActionContext, Check, Group, Risk, Submenu, any_selection
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.registry import OfferedAction
from clusters.domain.actions.roles import is_not_machine
from clusters.domain.actions.submenus import IN_TABS, POWER, PROPERTIES
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry, Registry
from clusters.models import Cluster
from clusters.presenters.actions.links import (
    BEST,
    MOVE_LETTER,
    ONLY_APPLICABLE,
    WITH_PROPERTIES,
    action_url,
    opens_node_menu,
    opens_patching,
    properties_label,
    properties_url,
    submenu_url,
)
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.current_state import state_of
from clusters.presenters.words.actions import action_hint, action_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.short_reasons import short_reason
from clusters.presenters.words.submenus import SUBMENUS


@dataclass(frozen=True, slots=True)
class CommandNote:
    """What is known about a command: a few words for the end of its line, and the whole sentence."""

    remark: str = ""
    text: str = ""


NO_NOTE = CommandNote()
COMMAND_NOTES: ListRegistry[Callable[[Cluster, State, Sequence[Key]], Mapping[type, CommandNote]]] = ListRegistry()
"""Functions that return what is known about commands for these objects, by the class of the command."""
ONLY_IN_STATE: Registry[str, tuple[Check, str]] = Registry({"start-role": (role_not_running, "already-running")})
"""Actions that menus leave out while they do not apply: a condition, and the code with which it then refuses."""


@dataclass(frozen=True, slots=True)
class MenuItem:
    """One action. `reason` says why it is refused; then `href` is empty."""

    name: str
    dom_id: str
    label: str
    icon: str
    href: str
    post: bool
    reason: str
    code: str = ""  # of the reason
    remark: str = ""  # a few words at the end of the line, such as the reason in short
    hint: str = ""  # what the action does, as a tooltip
    letter: str = ""
    shortcut: str = ""  # keys that are shown, if they are not the letter
    danger: bool = False
    submenu_href: str = ""  # URL of the menu that it opens, if it has one
    is_grey: bool = False  # a submenu whose entries are all refused; it still opens, to show why
    note: CommandNote = NO_NOTE

    @property
    def is_page(self) -> bool:
        """A drain has a plan instead of a dialog."""
        return self.name == "pause-drain"

    @property
    def description(self) -> str:
        """What the line has no room for."""
        return self.reason or self.note.text or self.hint


@dataclass(frozen=True, slots=True)
class MenuGroup:
    items: tuple[MenuItem, ...]


@dataclass(frozen=True, slots=True)
class Menu:
    """The content of `clusters/actions/_actions.html` and `clusters/actions/menu.html`."""

    title: str
    state: str
    groups: tuple[MenuGroup, ...] = ()
    notice: str = ""  # the one word that explains all refused entries
    is_submenu: bool = False
    shortcuts: tuple[MenuItem, ...] = ()  # actions in submenus that a letter opens


@dataclass(frozen=True, slots=True)
class Line:
    """A menu item with its position: the group, the place in it, and the submenu that contains it."""

    group: Group
    place: int
    submenu: Submenu | None
    item: MenuItem


def action_menu(
    cluster: Cluster,
    keys: Sequence[Key],
    rights: Rights,
    title: str,
    state_word: str = "",
    pane: bool = True,
    list_filter: str = "",
    submenu: str = "",
) -> Menu:
    """Return the menu of these objects, or one of its submenus.

    `list_filter` is the filter that selects the objects, if all objects that match it are selected.
    """
    state = state_of(cluster)
    entries = _entries(state, keys, rights)
    names = names_of(state)
    notes = {command: note for find in COMMAND_NOTES for command, note in find(cluster, state, keys).items()}
    actions = [
        Line(
            entry.action.group,
            entry.action.place,
            entry.action.submenu,
            menu_item(
                entry,
                keys,
                cluster.slug,
                names,
                list_filter,
                note=notes.get(entry.action.command, NO_NOTE),
            ),
        )
        for entry in entries
    ]
    lines = [*actions, *_page_lines(state, keys, rights, cluster.slug, names)]
    left_out = _not_applying(state, keys)
    if submenu:
        inside = (line for line in lines if line.submenu and line.submenu.name == submenu)
        shown = [_with_hint(line) for line in inside if line.item.name not in left_out]
        title = f"{SUBMENUS[submenu]} · {title}" if submenu in SUBMENUS else title
        return Menu(title, "", _in_groups(shown), is_submenu=True)
    folded = _folded(lines, state, cluster.slug, keys, list_filter, left_out)
    visible = {line.item.name for line in folded}
    shortcuts = tuple(line.item for line in actions if line.item.letter and line.item.name not in visible)
    return Menu(title, state_word, _in_groups(folded), shortcuts=shortcuts)


def _not_applying(state: State, keys: Sequence[Key]) -> set[str]:
    """Return the actions that fit the state of none of these objects, whatever the user's rights are."""
    context = ActionContext(state)
    return {
        name for name, (check, code) in ONLY_IN_STATE.items() if all(check(context, key).code == code for key in keys)
    }


def _entries(state: State, keys: Sequence[Key], rights: Rights) -> list[OfferedAction]:
    """Return the actions on these objects. The dialog of a move already has the best node."""
    shared = [
        _one_by_one(entry, state, keys, rights) if opens_patching(entry.action, keys) else entry
        for entry in (registry.menu(state, keys, rights) if keys else ())
        if not (entry.action.name.endswith(BEST) and opens_node_menu(entry.action, keys))
    ]
    of_some = [
        entry
        for entry in registry.menu_of_some(state, keys, rights)
        if entry.action.submenu is not PROPERTIES and not entry.action.name.endswith(BEST)
    ]
    return [*shared, *_with_unique_letters(of_some)]


def _with_unique_letters(entries: Iterable[OfferedAction]) -> Iterator[OfferedAction]:
    """Machines and other roles have different actions with the same shortcut. The first one keeps it."""
    taken = set[str]()
    for entry in entries:
        yield replace(entry, action=replace(entry.action, letter="")) if entry.action.letter in taken else entry
        taken.add(entry.action.letter)


def _one_by_one(entry: OfferedAction, state: State, keys: Sequence[Key], rights: Rights) -> OfferedAction:
    """Return the entry without the check of the whole selection: the nodes are drained one after the other."""
    action: Action = replace(entry.action, together=any_selection)
    return registry.check_action(action, state, keys, rights)


def _folded(
    lines: Sequence[Line], state: State, slug: str, keys: Sequence[Key], list_filter: str, left_out: Container[str]
) -> list[Line]:
    """Return the lines of the menu itself. A submenu is one line. If it has one action, that action is the line."""
    folded = [line for line in lines if line.submenu is None]
    for submenu in dict.fromkeys(line.submenu for line in lines if line.submenu and line.submenu is not IN_TABS):
        inside = [line.item for line in lines if line.submenu == submenu]
        if submenu is PROPERTIES and keys[0].kind in WITH_PROPERTIES:
            first = min((line for line in lines if line.submenu is PROPERTIES), key=lambda line: line.place)
            note = first.item.note
            item = replace(_properties_item(state, slug, keys, list_filter), note=note, remark=note.remark)
        elif len(inside) == 1:
            item = inside[0]
        else:
            shown = [item for item in inside if item.name not in left_out]
            item = _submenu_item(submenu, shown, slug, keys, list_filter)
        folded.append(Line(submenu.group, submenu.place, None, item))
    return folded


def _properties_item(state: State, slug: str, keys: Sequence[Key], list_filter: str) -> MenuItem:
    """Return the line that opens one form instead of a dialog for each setting."""
    return MenuItem(
        name=PROPERTIES.name,
        dom_id=f"act-{PROPERTIES.name}",
        label=f"{properties_label(state, keys)}…",
        icon=PROPERTIES.icon,
        href=properties_url(slug, keys, list_filter),
        post=False,
        reason="",
        shortcut="Alt ↵",
    )


def _submenu_item(
    submenu: Submenu, inside: Sequence[MenuItem], slug: str, keys: Sequence[Key], list_filter: str
) -> MenuItem:
    """Return the line that opens a submenu."""
    return MenuItem(
        name=submenu.name,
        dom_id=f"act-{submenu.name}",
        label=str(SUBMENUS[submenu.name]),
        icon=submenu.icon,
        href="",
        post=False,
        reason="",
        is_grey=all(item.reason for item in inside),
        submenu_href=submenu_url(submenu.name, slug, keys, list_filter),
    )


def _in_groups(lines: Iterable[Line]) -> tuple[MenuGroup, ...]:
    ordered = sorted(lines, key=lambda line: (line.group, line.place))
    groups = groupby(ordered, key=lambda line: line.group)
    return tuple(MenuGroup(tuple(line.item for line in group)) for _number, group in groups)


def _with_hint(line: Line) -> Line:
    """Return the line with what the action does."""
    return replace(line, item=replace(line.item, hint=action_hint(line.item.name)))


def page_items(state: State, key: Key, rights: Rights, slug: str, names: dict[str, str]) -> list[MenuItem]:
    """Return the pages of the object."""
    return [line.item for line in _page_lines(state, [key], rights, slug, names)]


def _page_lines(state: State, keys: Sequence[Key], rights: Rights, slug: str, names: dict[str, str]) -> list[Line]:
    """Return the pages of the object. Several objects have none together."""
    if len(keys) != 1 or state.get(keys[0]) is None:
        return []
    key = keys[0]
    lines = []
    for page in [page for page in OBJECT_PAGES if page.applies(state, key)]:
        refusal = page.refusal(state, key, rights)
        reason = sentence(refusal, names)
        item = MenuItem(
            name=page.name,
            dom_id=f"act-{page.name}",
            label=str(page.label),
            icon=page.icon,
            href="" if reason else page.url(slug, key),
            post=page.posts,
            reason=reason,
            letter=page.letter.upper(),
            danger=page.is_dangerous,
            code=refusal.code,
            remark=short_reason(refusal.code, reason),
        )
        lines.append(Line(page.group, page.place, page.submenu, item))
    return lines


def menu_item(
    entry: OfferedAction,
    keys: Sequence[Key],
    slug: str,
    names: dict[str, str],
    list_filter: str = "",
    note: CommandNote = NO_NOTE,
) -> MenuItem:
    """Return the menu item of an action."""
    action = entry.action
    reason = sentence(entry.refusal, names)
    some = len(entry.accepts)
    accepted = _("%(some)s of %(all)s") % {"some": some, "all": len(keys)} if 0 < some < len(keys) else ""
    has_dialog = action.risk > Risk.HARMLESS or bool(action.questions)
    href = "" if reason else action_url(action, slug, keys, list_filter)
    if href and some + len(entry.refuses) < len(keys):
        href += f"&{ONLY_APPLICABLE}=1"
        if action.applies is is_not_machine:  # machines have an action with the same label
            note = replace(note, text=note.text or _("For the roles that are not virtual machines"))
            accepted = _("Other roles")
    can_lose_data = action.risk is Risk.DESTROYS and action.submenu is POWER and keys[0].kind in (Role.kind, "vm")
    warning = _("Can lose data") if can_lose_data else ""
    return MenuItem(
        name=action.name,
        dom_id=f"act-{action.name}",
        label=action_label(action.name) + ("…" if has_dialog else ""),
        icon=action.icon,
        href=href,
        post=not has_dialog,
        reason=reason,
        code=entry.refusal.code,
        remark=short_reason(entry.refusal.code, reason) if reason else accepted or warning or note.remark,
        note=NO_NOTE if reason else note,
        letter=action.letter.upper() if action.letter == MOVE_LETTER else "",
        danger=action.risk is Risk.DESTROYS,
    )
