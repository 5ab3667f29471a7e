"""The questions of the page "Forecast"."""

from collections.abc import Mapping
from typing import Any

from django import forms

from clusters.domain.commands.setting_values import GB
from clusters.domain.items import Node
from clusters.domain.state import State
from clusters.domain.states import NodeState
from vms.domain import capacity
from vms.domain.capacity import CapacityOutlook
from vms.domain.setting_specs import MAX_MEMORY_GB, MIN_MEMORY_MB
from vms.forms.fields import GigabytesField

MAX_MACHINES = 1000
DEFAULT_MEMORY_MB = 8 * GB


class CapacityForm(forms.Form):
    """How many machines are added, and which nodes fail. Every field may be empty."""

    count = forms.IntegerField(min_value=0, max_value=MAX_MACHINES, required=False)
    memory = GigabytesField(least_mb=MIN_MEMORY_MB, most_gb=MAX_MEMORY_GB, required=False)
    lost = forms.MultipleChoiceField(required=False, widget=forms.CheckboxSelectMultiple)

    def __init__(self, state: State, data: Mapping[str, Any]) -> None:
        self.state = state
        super().__init__(data)
        field = self.fields["lost"]
        assert isinstance(field, forms.MultipleChoiceField)
        nodes = [node for node in state.nodes() if node.state in (NodeState.UP, NodeState.PAUSED)]
        field.choices = [(node.id, node.name) for node in nodes]
        for name in ("count", "memory"):
            self.fields[name].widget.attrs |= {"class": "input number", "aria-describedby": f"wrong-{name}"}

    @property
    def wanted(self) -> int:
        """Return the number of new machines: one if only their memory is entered. Call `is_valid` first."""
        count = self.cleaned_data.get("count")
        return int(bool(self.cleaned_data.get("memory"))) if count is None else int(count)

    @property
    def only_lost_node(self) -> Node | None:
        """The node whose failure is the whole question, which the cluster's own planner can answer."""
        lost = self.cleaned_data["lost"] if self.is_valid() else []
        return self.state.find(Node, lost[0]) if len(lost) == 1 and not self.wanted else None

    def plan(self) -> CapacityOutlook:
        """Return the result for the fields that are valid. Call `is_valid` first."""
        entered = self.cleaned_data
        lost = entered.get("lost") or ()
        return capacity.plan(self.state, self.wanted, entered.get("memory") or DEFAULT_MEMORY_MB, lost)
