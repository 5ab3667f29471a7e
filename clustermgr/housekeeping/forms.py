"""The form "Keep on purpose"."""

from datetime import date, timedelta

from django import forms
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.housekeeping.models import MAX_REASON

USUAL = timedelta(days=90)
LONGEST = timedelta(days=5 * 366)


class KeepForm(forms.Form):
    reason = forms.CharField(
        label=lazy("Reason"), max_length=MAX_REASON, widget=forms.TextInput({"class": "input", "autofocus": True})
    )
    until = forms.DateField(
        label=lazy("Keep until"),
        initial=lambda: timezone.now().date() + USUAL,
        widget=forms.DateInput({"class": "input", "type": "date"}, "%Y-%m-%d"),
    )

    def clean_until(self) -> date:
        until: date = self.cleaned_data["until"]
        if not timedelta() <= until - timezone.now().date() <= LONGEST:
            raise forms.ValidationError(_("Enter a day within the next five years."))
        return until
