"""Asks whether a user may request the commands of a line, and whether the cluster accepts them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from clustermgr.bulk.domain import planning
from clustermgr.bulk.domain.commands import ways
from clustermgr.bulk.domain.lines import Line
from clustermgr.bulk.domain.planning import Selected
from clusters.access import permissions
from clusters.access.permissions import Audience
from clusters.domain.actions import answer_checks, registry
from clusters.domain.actions.definition import Action, Tier
from clusters.domain.commands import Command
from clusters.domain.commands.definition import WithNode
from clusters.domain.items import GroupSet
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.dialog_commands import joint_move
from clusters.domain.requests.power_order import PowerOrder
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.operations import admitting, services
from vms.domain.shared_settings import PresentValues


class Checks:
    """For one user and one state of a cluster. Without an `action`, the lines change settings."""

    def __init__(
        self, cluster: Cluster, state: State, audience: Audience, action: str, answers: Mapping[str, str]
    ) -> None:
        self.values = PresentValues(state)
        self._cluster = cluster
        self._state = state
        self._audience = audience
        self._action = registry.ACTIONS[action] if action else None
        self._answers = answers
        self._may_operate = audience.may_operate(cluster.pk)

    def commands(self, line: Line) -> tuple[Command, ...]:
        """Return the simplest commands that the user may request; if there are none, the simplest of all."""
        if self._action:
            command = registry.command(self._action, Key("role", line.role), self._answers)
            if line.shown_node and isinstance(command, WithNode):
                command = replace(command, shown_node=line.shown_node)
            return (command,)
        if self._may_operate:
            return next(ways(line, self.values))
        possible = list(ways(line, self.values))
        return next((commands for commands in possible if not self.denial(commands)), possible[0])

    def denial(self, commands: Sequence[Command]) -> Message:
        """Return which permission the user lacks, or NOTHING."""
        if self._may_operate:
            return NOTHING
        reasons = (permissions.command_refusal(self._audience, self._cluster, one, self._state) for one in commands)
        return next(filter(None, reasons), NOTHING)

    def refusal(self, commands: Sequence[Command]) -> Message:
        """Return why one of the commands is not possible in this state, or NOTHING."""
        reasons = (admitting.refusal(self._cluster, command, self._state) for command in commands)
        return self.denial(commands) or next(filter(None, reasons), NOTHING)

    def lines(self, selection: Sequence[Selected]) -> list[Line]:
        """Return the line of each role, as the preview shows it."""
        if self._action:
            lines = self._lines_of_action(self._action, selection)
            order = PowerOrder(self._state.all(GroupSet))  # the lines are sent a few at a time
            lines.sort(key=lambda line: order.position(self.commands(line)[0]))
            if self._action.sends.moves_role and not self._answers.get("target"):
                lines = self._with_best_nodes(self._action, lines)
        else:
            lines = [planning.line_of_settings(self.values, selected) for selected in selection]
        return self.checked(lines)

    def _with_best_nodes(self, action: Action, lines: Sequence[Line]) -> list[Line]:
        keys = [Key("role", line.role) for line in lines if line.is_sent]
        nodes = joint_move(action, self._state, keys).to_best_nodes({}).nodes
        return [replace(line, shown_node=nodes.get(line.role, "")) for line in lines]

    def checked(self, lines: Iterable[Line]) -> list[Line]:
        """Return the lines, and refuse those that are not possible now."""
        unavailable = services.unavailable_reason(self._cluster)
        return list(planning.within_room(self.values, (self._checked(line, unavailable) for line in lines)))

    def _checked(self, line: Line, unavailable: Message) -> Line:
        if line.is_unchanged and unavailable:  # its values may be old
            return replace(line, refusal=unavailable, is_unchanged=False)
        refusal = (unavailable or self.refusal(self.commands(line))) if line.is_sent else NOTHING
        return replace(line, refusal=refusal) if refusal else line

    def _lines_of_action(self, action: Action, selection: Sequence[Selected]) -> list[Line]:
        keys = [Key("role", selected.role) for selected in selection]
        suitable = [key for key in keys if action.applies(self._state, key)]
        reasons = dict.fromkeys(keys, say("not-for-this-role")) | dict.fromkeys(suitable, NOTHING)
        reasons.update(registry.check_action(action, self._state, suitable, Tier.OPERATOR).refuses)
        context = admitting.context_of(self._state)
        lines = []
        for key, selected in zip(keys, selection, strict=True):
            line = planning.plain_line(self.values, selected)
            refusal = (
                line.refusal
                or permissions.action_refusal(self._audience, self._cluster, action.name, self._state, key)
                or reasons[key]
                or answer_checks.refusal(action, context, key, self.commands(line)[0])
            )
            lines.append(replace(line, refusal=refusal) if refusal else line)
        return lines
