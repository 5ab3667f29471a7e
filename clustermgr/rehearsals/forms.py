"""The forms that copy a cluster, and that load one from a file."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django import forms
from django.utils.translation import gettext as _

from clustermgr.rehearsals.services import copies
from clusters.domain.times.moments import parse_moment
from clusters.forms.host_addresses import parse_name
from clusters.forms.time_zones import is_zone
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.words.sentences import sentence

EARLIER = "earlier"
REPLACE = "replace"


class CopyName(forms.CharField):
    """A name that no cluster has."""

    def __init__(self, required: bool = True) -> None:
        super().__init__(max_length=255, required=required)

    def clean(self, value: object) -> str:
        """Return the name. The error has the code of its message."""
        name = parse_name(super().clean(value))
        try:
            if name or self.required:
                copies.require_free_name(name)
        except Refused as refused:
            raise forms.ValidationError(sentence(refused.message), refused.message.code) from refused
        return name


class ChoicesForm(forms.Form):
    """The moment and the names of a copy. A moment without an offset is in `zone`, or else in that of the cluster."""

    state = forms.CharField(required=False)
    moment = forms.CharField(required=False, max_length=64)
    incident = forms.IntegerField(required=False)
    names = forms.ChoiceField(choices=[("keep", "keep"), (REPLACE, REPLACE)], required=False)

    def __init__(self, original: Cluster, data: Mapping[str, Any]) -> None:
        super().__init__(data)
        self._zone = ZoneInfo(data["zone"] if is_zone(data.get("zone", "")) else original.time_zone)

    def clean_moment(self) -> datetime | None:
        """Return None for the present."""
        if self.cleaned_data.get("state") != EARLIER:
            return None
        at = parse_moment(self.cleaned_data["moment"], self._zone)
        if at is None:
            raise forms.ValidationError(_("Enter the date and time of the earlier moment."))
        # The field has no offset, but one hour occurs twice in autumn. The address of the page says which is meant.
        opened = parse_moment(self.data.get("opened_at", ""))
        return opened if opened and self._reading(opened) == self._reading(at) else at

    @property
    def replaces_names(self) -> bool:
        return bool(self.cleaned_data["names"] == REPLACE)

    def _reading(self, at: datetime) -> datetime:
        return at.astimezone(self._zone).replace(tzinfo=None)


class CopyForm(ChoicesForm):
    """The same, with the name of the new cluster."""

    name = CopyName()


class FileForm(forms.Form):
    """A file with a set-up, and the name of the new cluster if it should not come from the file."""

    file = forms.FileField()
    name = CopyName(required=False)
