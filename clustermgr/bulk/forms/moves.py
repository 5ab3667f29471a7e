"""The form "Move": the kind of move, and the target."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from clusters.domain.state import State
from clusters.presenters.words.actions import action_hint, action_label

KINDS = {"vm": ("live-migrate", "quick-migrate", "move-machine"), "role": ("move-role",)}
BEST = "-best"


class MoveForm(forms.Form):
    """`state` is None for roles of several clusters. These can only go to the best node."""

    def __init__(self, kind: str, state: State | None, sent: Mapping[str, Any] | None) -> None:
        super().__init__(sent, label_suffix="")
        labels = {name: action_label(name) for name in KINDS[kind]}
        self.hints = {name: action_hint(name) for name in labels}
        self.fields["way"] = forms.ChoiceField(
            label=_("Kind of move"),
            choices=[(name, f"{label}: {self.hints[name]}".rstrip(": ")) for name, label in labels.items()],
            initial=KINDS[kind][0],
            widget=forms.RadioSelect,
        )
        nodes = [(node.id, node.name) for node in state.nodes()] if state else []
        self.fields["target"] = forms.ChoiceField(
            label=_("Target node"),
            choices=[("", _("Best node for each")), *nodes],
            required=False,
            help_text="" if state else _("To choose a node, select roles of one cluster."),
        )

    def action(self) -> tuple[str, dict[str, str]]:
        """Return the name of the action and its answers. Only for a valid form."""
        way, target = self.cleaned_data["way"], self.cleaned_data["target"]
        return (way, {"target": target}) if target else (way + BEST, {})
