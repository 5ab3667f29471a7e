"""The form "Change settings": a line for each setting, with the present values of the selected roles."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.parts import short
from clusters.domain.commands.setting_values import Names, Nodes
from clusters.domain.text.name_lists import split_names
from vms.domain.live_changes import waits_for_start
from vms.domain.setting_specs import Applied, applied
from vms.domain.shared_settings import NOT_READ, SHARED, PresentValues
from vms.domain.windows.windows_settings import is_real_windows, needs_off
from vms.words.settings import MEMORY

FIRST: dict[Promise | str, tuple[str, ...]] = {
    MEMORY.title: ("memory_mb", "memory_min_mb", "memory_max_mb", "cpus", "processor_compatibility"),
    lazy("Availability"): ("offline_action", "priority", "preferred_owners", "possible_owners", "anti_affinity"),
    lazy("Description"): ("tags", "notes"),
}
"""These sections are open. All other settings follow, folded under the headings of the dialog "Settings"."""
VALUES_SHOWN = 3

Selection = Sequence[tuple[PresentValues, Sequence[str]]]
"""For each cluster: its values, and the ids of the selected roles."""


@dataclass(frozen=True, slots=True)
class Now:
    """What the selected roles have. `when` says when a change takes effect."""

    values: str
    when: str


def sections(settings: Sequence[str]) -> Iterator[tuple[str, bool, list[str]]]:
    """Yield the title of each section, whether it is open, and its settings."""
    for title, names in FIRST.items():
        if found := [name for name in names if name in settings]:
            yield str(title), True, found
    first = {name for names in FIRST.values() for name in names}
    others = defaultdict[str, list[str]](list)
    for name in sorted((name for name in settings if name not in first), key=lambda name: texts.heading(name).place):
        others[str(texts.heading(name).title)].append(name)
    yield from ((title, False, names) for title, names in others.items())


def present(setting: str, selection: Selection) -> Now | None:
    """Return None if none of the roles has the setting."""
    kind = SHARED[setting].kind
    is_set = isinstance(kind, Names) and not kind.is_ordered and not isinstance(kind, Nodes)
    counts = Counter[str]()
    for values, roles in selection:
        nodes = {node.id: node.name for node in values.state.nodes()}
        for value, count in Counter(map(values.reader(setting), roles)).items():
            if isinstance(value, str):
                for name in (split_names(value) if is_set else ()) or [texts.value_text(setting, value, nodes)]:
                    counts[short(name)] += count
            elif value == NOT_READ:
                counts[_("unknown")] += count
    if not counts:
        return None
    selected = sum(len(roles) for _values, roles in selection)
    shown = [text if count == selected else f"{text} ({count})" for text, count in counts.most_common()]
    return Now(texts.first_names(shown, VALUES_SHOWN), _when(setting, selection, selected))


def _when(setting: str, selection: Selection, selected: int) -> str:
    later = must_be_off = 0
    for values, roles in selection if applied(setting) is not Applied.IMMEDIATELY else ():
        waits = needs_off if is_real_windows(values.state) else waits_for_start
        count = sum(waits(values.state, machine, setting) for role in roles if (machine := values.machine(role)))
        must_be_off += count if waits is needs_off else 0
        later += 0 if waits is needs_off else count
    if selected in (later, must_be_off):
        return _("At the next start") if later else _("Only while the virtual machine is off")
    parts = (
        _("Immediately") if later + must_be_off < selected else "",
        _("%(count)s at the next start") % {"count": later} if later else "",
        _("%(count)s only while off") % {"count": must_be_off} if must_be_off else "",
    )
    return "; ".join(filter(None, parts))
