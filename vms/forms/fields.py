"""Form fields for amounts that people type with or without a unit."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.text.amounts import amount

GB = 1024


class GigabytesField(forms.Field):
    """An amount such as "8", "8 GB", "512 MB" or "1.5 TB". A number without a unit is in GB; the value is in MB."""

    default_error_messages = {
        "invalid": lazy("Enter an amount such as 8 GB."),
        "small": lazy("Enter at least %(least)s MB."),
        "large": lazy("Enter at most %(most)s GB."),
    }

    def __init__(self, *, least_mb: int = 1, most_gb: int, **options: Any) -> None:
        super().__init__(**options)
        self._least_mb = least_mb
        self._most_gb = most_gb

    def to_python(self, value: Any) -> Any:
        """Return the amount in MB, or None for an empty field."""
        text = str(value or "").strip()
        if not text:
            return None
        try:
            megabytes = amount(text if any(map(str.isalpha, text)) else f"{text} GB", "mb")
        except ValueError:
            raise ValidationError(self.error_messages["invalid"], "invalid") from None
        if megabytes < self._least_mb:
            raise ValidationError(self.error_messages["small"], "small", {"least": self._least_mb})
        if megabytes > self._most_gb * GB:
            raise ValidationError(self.error_messages["large"], "large", {"most": self._most_gb})
        return megabytes
