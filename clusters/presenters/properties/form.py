"""The form "Properties": all settings of the selected objects, changed together. For machines it is "Settings"."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.submenus import PROPERTIES
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.actions.dialog import dialog, selection_text
from clusters.presenters.actions.links import PAGES, action_url, are_machines, properties_url
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.properties.changes import PendingChanges, pending_changes
from clusters.presenters.properties.edits import Edit
from clusters.presenters.properties.owners import with_owner_table
from clusters.presenters.properties.questions import settings_of
from clusters.presenters.properties.sections import Section, Setting, common_reason
from clusters.presenters.words import states
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import name_of, names_of
from clusters.presenters.words.property_headings import HEADINGS, Heading


@dataclass(frozen=True, slots=True)
class Properties:
    """The content of `clusters/properties/form.html`. `pages` are labels and URLs of settings with a page of
    their own."""

    title: str
    subtitle: str
    href: str  # URL to post to
    command_href: str  # of "Show as command"
    changes_href: str
    waiting_href: str  # returns the form again as soon as all settings are read; "" if they are
    keys: tuple[str, ...]
    token: str
    has_own_fields: bool
    has_groups: bool
    notes: Sequence[str]
    sections: tuple[Section, ...]
    pages: tuple[tuple[str, str], ...]
    pending: PendingChanges
    wants_reason: bool
    reason: str
    error: str

    @property
    def settings(self) -> list[Setting]:
        return [setting for section in self.sections for setting in section.settings]

    @property
    def notice(self) -> str:
        return common_reason(self.settings)

    @property
    def begins_with_search(self) -> bool:
        """Return whether the search has the focus: no field needs attention."""
        return not any(setting.error or setting.field.conflict for setting in self.settings)


def present_properties(cluster: Cluster, edit: Edit, token: str, error: str = "") -> Properties:
    """Return the form with the stored values, and with the changes that the user has entered."""
    state, keys, own = edit.state, edit.keys, edit.own
    sections = _sections(cluster, edit)
    is_cluster = keys[0].kind == "cluster"
    if is_cluster:
        what = cluster.name
    elif len(keys) == 1:
        what = name_of(state, keys[0])
    else:
        what = selection_text(state, keys)
    of_machines = are_machines(state, keys)
    query = urlencode({"kind": keys[0].kind})
    return Properties(
        title=(_("Settings for %(what)s") if of_machines else _("Properties of %(what)s")) % {"what": what},
        subtitle="" if is_cluster else " · ".join((cluster.name, *_whereabouts(state, keys))),
        href=f"{reverse('properties', args=[cluster.slug])}?{query}",
        command_href=f"{reverse('properties-command', args=[cluster.slug])}?{query}",
        changes_href=f"{reverse('properties-changes', args=[cluster.slug])}?{query}",
        waiting_href=f"{properties_url(cluster.slug, keys)}&waiting" if own and own.is_unread else "",
        keys=tuple(key.id for key in keys),
        token=token,
        has_own_fields=own is not None and not own.is_unread,
        has_groups=keys[0].kind in ("role", "vm"),
        notes=own.notes() if own else (),
        sections=sections,
        pages=() if of_machines else _pages(state, keys, cluster.slug),
        pending=pending_changes(edit, sections),
        wants_reason=any(part.action.wants_reason for part in edit.parts),
        reason=edit.posted.get("reason", ""),
        error=error,
    )


def _whereabouts(state: State, keys: Sequence[Key]) -> Iterator[str]:
    """Yield the state and the owner node of a single role."""
    if len(keys) == 1 and keys[0].kind in ("role", "vm") and (role := state.find(Role, keys[0].id)):
        yield states.role_mark(role).word
        if role.owner:
            yield names_of(state).get(role.owner, role.owner)


def _sections(cluster: Cluster, edit: Edit) -> tuple[Section, ...]:
    """Return one section for each title."""
    merged: dict[str, Section] = {}
    for section in (*_asked_sections(cluster, edit), *(edit.own.sections() if edit.own else ())):
        title = str(section.heading.title)
        earlier = merged[title].settings if title in merged else ()
        merged[title] = replace(section, settings=(*earlier, *section.settings))
    ordered = sorted(merged.values(), key=lambda section: section.heading.place)
    return tuple(with_owner_table(section, edit.state, edit.keys) for section in ordered)


def _asked_sections(cluster: Cluster, edit: Edit) -> Iterator[Section]:
    for number, part in enumerate(edit.parts):
        action = part.action
        if part.group:
            heading = Heading(f"{action.name}-{number}", part.group.title, part.group.icon)
        else:
            heading = HEADINGS.get(action.name) or Heading(action.name, action_label(action.name), action.icon)
        yield Section(heading, settings_of(part, dialog(cluster, action, part.keys, edit.rights, ""), edit))


def _pages(state: State, keys: Sequence[Key], slug: str) -> tuple[tuple[str, str], ...]:
    """Return the settings of a single object that have a page, such as the quorum of a cluster."""
    if len(keys) > 1:
        return ()
    key = keys[0]
    actions = [action for action in registry.ACTIONS.values() if action.submenu is PROPERTIES and action.name in PAGES]
    own = [action for action in actions if key.kind in action.kinds and action.applies(state, key)]
    pages = [page for page in OBJECT_PAGES if page.submenu is PROPERTIES and page.applies(state, key)]
    return (
        *((f"{action_label(row.name)}…", action_url(row, slug, keys)) for row in own),
        *((str(page.label), page.url(slug, key)) for page in pages),
    )
