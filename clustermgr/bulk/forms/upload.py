"""The form of an import: the file, and the cluster that it may change."""

from collections.abc import Sequence
from typing import Any, cast

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.bulk.forms.sheet_lines import Destination, OtherClusters
from clustermgr.bulk.forms.table import MAX_BYTES, decoded, not_utf_8, too_large
from clusters.contract.text_files import SavedText
from clusters.models import Cluster
from clusters.presenters.words.copies import marked_name


class FileForm(forms.Form):
    """Scripts can send `text` instead of the file, and no `others`."""

    file = forms.FileField(label=lazy("CSV file"), required=False)
    text = forms.CharField(widget=forms.HiddenInput, required=False, strip=False)
    cluster = forms.ChoiceField(label=lazy("Cluster"), required=False)
    others = forms.ChoiceField(
        label=lazy("Lines of another cluster"),
        choices=[
            (OtherClusters.REFUSE.value, lazy("Refuse them")),
            (OtherClusters.APPLY.value, lazy("Apply them to the chosen cluster, by name")),
        ],
        required=False,
    )

    def __init__(self, clusters: Sequence[Cluster], *sent: Any, **options: Any) -> None:
        super().__init__(*sent, **options)
        self.label_suffix = ""
        self._clusters = {str(cluster.pk): cluster for cluster in clusters}
        self.fields["file"].widget.attrs |= {
            "data-max-bytes": MAX_BYTES,
            "data-too-large": too_large(),
            "required": True,
        }
        cast(forms.ChoiceField, self.fields["cluster"]).choices = [
            ("", _("As in the file")),
            *((number, marked_name(cluster)) for number, cluster in self._clusters.items()),
        ]

    def content(self) -> SavedText:
        """Return the text of the file. Raises ValidationError."""
        if file := self.cleaned_data["file"]:
            return decoded(file.read(MAX_BYTES + 1))
        text, replaced, _rest = self.cleaned_data["text"].partition("\N{REPLACEMENT CHARACTER}")
        if replaced:  # by Django, for bytes that are not UTF-8
            raise not_utf_8(text.count("\n") + 1)
        return SavedText(text)

    def destination(self) -> Destination:
        chosen = self._clusters.get(self.cleaned_data["cluster"])
        others = OtherClusters(self.cleaned_data["others"] or OtherClusters.REFUSE)
        return Destination(list(self._clusters.values()), chosen, others)
