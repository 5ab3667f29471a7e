"""Form fields that read and check their text as the spec of a setting says."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from clusters.domain.commands.setting_values import GB, Megabytes, Number, ValueKind, WrongValue
from clusters.presenters.words.sentences import sentence


class SettingField(forms.Field):
    """Its value is the text that commands contain. Unless it `is_checked`, it may be beyond the limits."""

    def __init__(self, kind: ValueKind, **options: Any) -> None:
        super().__init__(**options)
        self._kind = kind
        self.is_checked = True

    def to_python(self, value: Any) -> Any:
        text = "" if value is None else str(value).strip()
        if not text:
            return ""
        try:
            return self._kind.typed(text) if self.is_checked else self._kind.understood(text)
        except WrongValue as wrong:
            if not self.is_checked:
                return text
            raise ValidationError(sentence(wrong.refusal), "invalid") from None


class NumberField(SettingField):
    """Its value is a number, or None for an empty field."""

    def __init__(self, kind: ValueKind, **options: Any) -> None:
        assert isinstance(kind, Number)
        super().__init__(kind, **options)

    def to_python(self, value: Any) -> int | None:
        text = super().to_python(value)
        return int(text) if text.isdecimal() else None


class GigabytesField(NumberField):
    """An amount such as "8", "8 GB", "512 MB" or "1.5 TB". A number without a unit is in GB; the value is in MB."""

    def __init__(self, *, least_mb: int = 1, most_gb: int, **options: Any) -> None:
        super().__init__(Megabytes(least_mb, most_gb * GB), **options)


def field_for(kind: ValueKind, *, required: bool = False) -> SettingField:
    """Return the field for a setting that people type."""
    if isinstance(kind, Megabytes):  # an empty field stands for "none", so 0 is never right
        return GigabytesField(least_mb=kind.least, most_gb=kind.most // GB, required=required)
    return (NumberField if isinstance(kind, Number) else SettingField)(kind, required=required)
