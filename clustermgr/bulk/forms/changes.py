"""The form "Change settings". Each setting has a list of ways to change it, and most have a field for a value."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from clustermgr.bulk.domain.wishes import How, Wish
from clustermgr.bulk.forms.typed_values import typed_value
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.form import Now, Selection, present, sections
from clusters.domain.commands.role_settings import POSSIBLE_OWNERS, ROLE_SETTINGS
from clusters.domain.commands.setting_values import Megabytes, Names, Nodes, Number, Text, ValueKind, WrongValue
from clusters.domain.items import Network
from clusters.domain.state import State
from clusters.presenters.words import values
from clusters.presenters.words.sentences import sentence
from vms.domain.shared_settings import OF_ONE_CLUSTER, SHARED, SWITCH
from vms.domain.windows.windows_settings import is_real_windows
from vms.forms.new_machine import choices_of

HOW = "how-"
VALUE = "value-"
REPLACEMENT = "replacement-"
CHOSEN = "="
"""Begins an option that is a value itself."""
HINTS = {
    "memory_max_mb": lambda: _("A maximum turns dynamic memory on."),
    "offline_action": lambda: _("Used by Move and Take offline only."),
}


@dataclass(frozen=True, slots=True)
class Option:
    value: str
    label: str
    needs_value: bool = False


@dataclass(frozen=True, slots=True)
class SettingLine:
    """Without `options`, the setting needs roles of one cluster. `suggestions` are offered while a value is typed."""

    name: str
    label: str
    now: Now
    options: Sequence[Option]
    how: str
    value: str
    replacement: str | None
    error: str
    unit: str
    hint: str
    is_short: bool
    suggestions: Sequence[str]


class ChangesForm:
    """`sent` are the posted fields, or those of an earlier preview."""

    def __init__(self, kind: str, selection: Selection, sent: Mapping[str, str]) -> None:
        self._settings = list(SHARED if kind == "vm" else ROLE_SETTINGS)
        self._selection = selection
        self._sent = sent
        self._state = selection[0][0].state if len(selection) == 1 else None
        self._nodes = {node.id: node.name for node in self._state.nodes()} if self._state else {}
        self.errors: dict[str, str] = {}
        self.wishes: list[Wish] = []
        for setting in (setting for setting in self._settings if sent.get(HOW + setting)):
            try:
                self.wishes.append(self._wish(setting))
            except WrongValue as wrong:
                self.errors[setting] = sentence(wrong.refusal)
            except ValueError as missing:
                self.errors[setting] = str(missing)

    def sections(self) -> Iterator[tuple[str, bool, list[SettingLine]]]:
        """Yield each title, whether the section is open, and its lines."""
        now = {setting: found for setting in self._settings if (found := present(setting, self._selection))}
        for title, is_open, settings in sections(list(now)):
            lines = [self._line(setting, now[setting]) for setting in settings]
            yield title, is_open or any(line.how for line in lines), lines

    def _line(self, setting: str, now: Now) -> SettingLine:
        kind = SHARED[setting].kind
        if setting in HINTS:
            hint = HINTS[setting]()
        elif _is_list(setting):
            hint = _("Separated by commas.")
        else:
            hint = ""
        return SettingLine(
            name=setting,
            label=texts.label(setting),
            now=now,
            options=self._options(setting),
            how=self._sent.get(HOW + setting, ""),
            value=self._sent.get(VALUE + setting, ""),
            replacement=self._sent.get(REPLACEMENT + setting, "") if _is_list(setting) else None,
            error=self.errors.get(setting, ""),
            unit="GB" if isinstance(kind, Megabytes) else "",
            hint=hint,
            is_short=isinstance(kind, Number),
            suggestions=list(self._nodes.values()) if isinstance(kind, Nodes) else (),
        )

    def _options(self, setting: str) -> list[Option]:
        if setting in OF_ONE_CLUSTER and self._state is None:
            return []
        if choices := texts.choices(setting) or (self._state and objects_of(setting, self._state)):
            return [Option(CHOSEN + value, capfirst(label)) for value, label in choices.items()]
        return [Option(how, label, how is not How.CLEAR) for how, label in _ways(setting, SHARED[setting].kind)]

    def _wish(self, setting: str) -> Wish:
        """Raises WrongValue, or ValueError with a text for the user."""
        how, text = self._sent[HOW + setting], self._sent.get(VALUE + setting, "").strip()
        if how not in {option.value for option in self._options(setting)}:
            raise ValueError(_("Select an option."))
        if how.startswith(CHOSEN):
            return Wish(setting, How.SET, how.removeprefix(CHOSEN))
        if how == How.CLEAR:
            return Wish(setting, How.CLEAR)
        typed = (text, self._sent.get(REPLACEMENT + setting, "").strip()) if how == How.REPLACE else (text,)
        return Wish(setting, How(how), "\n".join(self._value(setting, how, one) for one in typed))

    def _value(self, setting: str, how: str, text: str) -> str:
        kind = SHARED[setting].kind
        if isinstance(kind, Number) and how != How.SET:
            text = text and replace(kind, least=1).typed(text)
        elif text:
            text = typed_value(setting, text, self._nodes)
        if not text:
            raise ValueError(_("Enter a value, or choose “Leave unchanged”."))
        return text


def fields_of(wishes: Sequence[Wish], nodes: Mapping[str, str]) -> dict[str, str]:
    """Return the fields with which the form shows these wishes."""
    fields: dict[str, str] = {}
    for wish in wishes:
        kind = SHARED[wish.setting].kind
        is_chosen = texts.choices(wish.setting) or (wish.setting in OF_ONE_CLUSTER and not isinstance(kind, Nodes))
        fields[HOW + wish.setting] = CHOSEN + wish.text if is_chosen else wish.how.value
        if wish.how is How.REPLACE:
            fields[VALUE + wish.setting], fields[REPLACEMENT + wish.setting] = texts.old_and_new(wish, nodes)
        elif wish.text and isinstance(kind, Megabytes):
            fields[VALUE + wish.setting] = values.gigabytes(int(wish.text))
        elif wish.text and not is_chosen:
            fields[VALUE + wish.setting] = texts.value_text(wish.setting, wish.text, nodes)
    return fields


def _is_list(setting: str) -> bool:
    return isinstance(SHARED[setting].kind, Names) and not texts.choices(setting)


def _ways(setting: str, kind: ValueKind) -> Iterator[tuple[How, str]]:
    if isinstance(kind, Number):
        yield from ((How.SET, _("Set to")), (How.INCREASE, _("Increase by")), (How.DECREASE, _("Decrease by")))
        if kind.may_be_empty or setting == "memory_max_mb":
            yield How.CLEAR, _("Use static memory") if setting == "memory_max_mb" else _("Remove the value")
    elif isinstance(kind, Text):
        yield from ((How.ADD, _("Add a line")), (How.SET, _("Replace with")), (How.CLEAR, _("Remove the text")))
    else:
        yield from ((How.ADD, _("Add")), (How.REMOVE, _("Remove")), (How.REPLACE, _("Replace")))
        yield How.SET, _("Replace all with")
        if setting != POSSIBLE_OWNERS:
            yield How.CLEAR, _("Remove all")


def objects_of(setting: str, state: State) -> dict[str, str]:
    """Return the objects of the cluster that the setting can name."""
    if setting == "dvd":
        return {**dict(choices_of(state)["medium"]), "": _("Empty")}
    if setting == SWITCH.name:
        return dict(choices_of(state)["switch"])
    if setting != "protected_network":
        return {}
    # Hyper-V protects the adapters on a virtual switch.
    names = dict(choices_of(state)["switch"]) if is_real_windows(state) else [one.name for one in state.all(Network)]
    return {**{name: name for name in names}, "": _("None")}
