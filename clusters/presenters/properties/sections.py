"""The sections of the form "Properties", and their settings."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.presenters.actions.fields import Field
from clusters.presenters.words.property_headings import Heading


@dataclass(frozen=True, slots=True)
class Setting:
    """A field of the form. `reason` says why it cannot be changed now."""

    field: Field
    stored: str  # the text of the stored value, which is shown below a changed one
    initial: str = ""  # what the field contains while it is unchanged
    entered: str | None = None  # the text of the new value, if there is one
    placeholder: str = ""
    unit: str = ""
    caption: str = ""  # beside a check box
    is_mixed: bool = False  # the objects have different values
    can_be_emptied: bool = False  # for different values: an empty field means that they stay
    is_emptied: bool = False
    reason: str = ""
    error: str = ""
    effects: tuple[str, ...] = ()
    forecast_href: str = ""  # of the forecast for this setting and those above it that change with it
    when: str = ""  # when a change takes effect, unless it does so immediately
    part_of: str = ""  # the label of a change that needs several fields, such as a new disk
    is_placed: bool = False  # by the template of its section, instead of having a line of its own

    @property
    def is_list(self) -> bool:
        """Return whether several answers can be selected."""
        return self.field.widget in ("several", "ordered")

    @property
    def has_hints(self) -> bool:
        """Return whether the choices need more than one line each."""
        return self.field.widget == "choice" and any(option.hint for option in self.field.options)

    @property
    def is_changed(self) -> bool:
        return self.entered is not None

    @property
    def is_locked(self) -> bool:
        """Return whether the field is disabled. A changed one never is, because browsers would not send it."""
        return bool(self.reason) and not self.is_changed

    @property
    def summary(self) -> str:
        """Return the value for the list of sections. A check box is named if it is selected."""
        if self.field.widget == "flag":
            return self.field.label if self.field.value == "on" else ""
        return self.entered or self.stored


@dataclass(frozen=True, slots=True)
class Section:
    """Settings with a common heading. Above their lines, `template` shows `content`, such as a table."""

    heading: Heading
    settings: tuple[Setting, ...]
    template: str = ""
    content: object = None
    own_summary: str = ""

    @property
    def notice(self) -> str:
        return common_reason(self.settings)

    @property
    def summary(self) -> str:
        """Return the most important values, as they are entered."""
        texts = (setting.summary for setting in self.settings if setting.field.name in self.heading.summarized)
        return self.own_summary or ", ".join(dict.fromkeys(filter(None, texts)))


def common_reason(settings: Iterable[Setting]) -> str:
    """Return why none of the settings can be changed, if the reason is the same for all."""
    reasons = {setting.reason for setting in settings if setting.field.widget != "unread"}
    return reasons.pop() if len(reasons) == 1 else ""


def with_unit(text: str, unit: str) -> str:
    """Return the content of a field with its unit, unless it has one of its own."""
    if not text:
        return _("empty")
    return f"{text} {unit}" if unit and not any(map(str.isalpha, text)) else text
