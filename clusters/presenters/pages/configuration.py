"""The tab Properties of a cluster: its properties, and how many objects are protected."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.actions.cluster_properties import PREFIX
from clusters.domain.state import State
from clusters.domain.versions.properties import can_be_set, changed_properties, has_effect
from clusters.domain.versions.windows_versions import is_windows, windows_version
from clusters.presenters.lists.facts import Note
from clusters.presenters.page_urls import page_url
from clusters.presenters.protections import protected_objects_text
from clusters.presenters.words.cluster_properties.groups import GROUPS, OTHERS
from clusters.presenters.words.cluster_properties.labels import TEXTS, value_text
from clusters.presenters.words.names import names_of
from clusters.presenters.words.references import field_with_names


@dataclass(frozen=True, slots=True)
class PropertyLine:
    """`raw` has the name and the number for scripts. `default` is set only if the value differs from it."""

    label: str
    value: str
    has_effect: bool
    raw: str = ""
    default: str = ""


@dataclass(frozen=True, slots=True)
class PropertyLines:
    """`setting` is the field at which the form opens; "" if nothing in the group can be set."""

    title: str
    icon: str
    lines: tuple[PropertyLine, ...]
    setting: str


@dataclass(frozen=True, slots=True)
class Properties:
    groups: tuple[PropertyLines, ...]
    has_footnote: bool


def protection_note(slug: str, state: State) -> Note | None:
    """Return the line that leads to the protected objects; None without any."""
    text = protected_objects_text(state)
    return Note("", text, "", page_url("protections", slug), _("Show protected objects")) if text else None


def present_properties(state: State) -> Properties:
    """Return the properties of the cluster in groups. Those without a label keep their names in the last one."""
    info = state.cluster
    reported = dict(info.properties)
    labelled = [name for name in TEXTS if name in reported] if is_windows(info) else []
    group_of = {name: group for group in GROUPS for name in (*group.meanings, *group.also) if name in labelled}
    groups = []
    for group in (*GROUPS, OTHERS):
        members = [name for name in dict.fromkeys((*labelled, *reported)) if group_of.get(name, OTHERS) is group]
        settable = [name for name in members if can_be_set(info, name) and name not in group.also]
        lines = tuple(_line(state, name, is_labelled=name in labelled) for name in members)
        if lines:
            groups.append(PropertyLines(str(group.title), group.icon, lines, PREFIX + settable[0] if settable else ""))
    return Properties(tuple(groups), not all(has_effect(info, name) for name in reported))


def _line(state: State, name: str, *, is_labelled: bool) -> PropertyLine:
    info = state.cluster
    reported = dict(info.properties)
    value = reported[name]
    plain = field_with_names(name, value, names_of(state))
    if not is_labelled:
        return PropertyLine(name, plain or "–", has_effect(info, name))
    text = value_text(name, value, reported) or plain or _("None")
    default = ""
    if (version := windows_version(info)) and name in dict(changed_properties(info)):
        defaults = dict(version.properties)
        default = value_text(name, defaults[name], defaults) or defaults[name]
    raw = f"{name} = {value}" if value.isdecimal() else name
    return PropertyLine(str(TEXTS[name].label), text, has_effect(info, name), raw, default)
