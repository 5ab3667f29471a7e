"""What a bulk edit does to each cluster as a whole, and the harms that the user must accept."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from hashlib import blake2s

from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.bulk.domain import harms
from clustermgr.bulk.domain.afterwards import frees_memory_later, state_after
from clustermgr.bulk.domain.notices import EXPORT_UNKNOWN
from clustermgr.bulk.domain.planning import is_outdated
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.parts import Part
from clustermgr.bulk.presenters.routes import Route, expected_routes
from clustermgr.bulk.services.checks import Checks
from clusters.access.permissions import Audience
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import NAMES, Assessment
from clusters.domain.commands import Command, RestartOfRole
from clusters.domain.items import GroupSet
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.requests.confirmed import beyond
from clusters.domain.requests.power_order import PowerOrder
from clusters.domain.state import State
from clusters.domain.values.impact import Impact
from clusters.domain.verdicts.margin import Margin, margin
from clusters.domain.verdicts.of_commands import STOPS
from clusters.domain.verdicts.verdict import YES, Limit, VerdictAnswer
from clusters.incidents.margins import margin_now
from clusters.operations import approvals
from clusters.operations.verdicts import verdict_now
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.impacts import present_impact
from clusters.presenters.lists.margins import margin_words
from clusters.presenters.words.verdicts import MARKS

MAX_EFFECTS = 8
TOO_LARGE = {
    "memory_mb": lazy("No node of %(cluster)s has enough memory to start %(names)s. Memory without a unit is in GB."),
    "cpus": lazy("No node of %(cluster)s has enough processors to start %(names)s."),
}


@dataclass(frozen=True, slots=True)
class Harm:
    """`kind` and `roles` are digests."""

    kind: str
    roles: str
    text: str

    @property
    def name(self) -> str:
        """The value of its check box."""
        return self.kind + self.roles

    def is_accepted(self, ticked: Sequence[str], *, has_impact: bool) -> bool:
        """With an impact, further roles are left out. Without one, each new role must be accepted."""
        return any(name.startswith(self.kind) for name in ticked) if has_impact else self.name in ticked


class Consequences:
    """For one part, in the present state of its cluster."""

    def __init__(self, part: Part, audience: Audience) -> None:
        row = part.row
        self.part = part
        self.state = state = state_with_age(row.cluster)
        checks = Checks(row.cluster, part.state, audience, row.action, row.answers)
        self._names = {line.role: line.name for line in part.lines if line.is_sent}
        by_role = {line.role: checks.commands(line) for line in part.lines if line.is_sent}
        self.count = len(by_role)
        self._commands = [command for commands in by_role.values() for command in commands]
        self._assessed = assessed = Assessment(self._commands, part.state)
        self._meetings = assessed.meetings if row.action else ()
        self._action = action = registry.ACTIONS.get(row.action)
        self._keys = [Key("role", role) for role in self._names]
        self._joint_effects = action.joint_effects(part.state, self._keys) if action else ()
        self.impact = present_impact(assessed.harms, part.state)
        self._effects = {}
        if assessed.side_effects:
            outdated = {line.role for line in part.lines if is_outdated(checks.values, line)}
            self._effects = harms.roles_by_harmful_effect(
                {role: by_role[role] for role in by_role if role not in outdated}, part.state
            )
        before = margin_now(row.cluster_id, state)
        self.now = margin_text(before, state)
        self._verdict = YES
        if row.action and self._commands:
            self._verdict = verdict_now(row.cluster_id, state, self._commands, timezone.now())
        self.afterwards, self._margin_warning = (self._of_action(), "") if row.action else self._of_settings(before)

    @property
    def has_warning(self) -> bool:
        return bool(self._margin_warning or self._verdict.reasons)

    @property
    def limits(self) -> list[Limit]:
        """The limits that the edit would exceed. Each is one of the `harms`."""
        return sorted({reason.limit for reason in self._verdict.reasons})

    @property
    def harms(self) -> list[Harm]:
        found = [self._harm(self._margin_warning, "")] if self._margin_warning else []
        for limit in self.limits:
            why = next(reason.message for reason in self._verdict.reasons if reason.limit is limit)
            found.append(self._harm(f"{self.part.cluster_name}: {self.part.sentence(why)}", "", limit))
        if self.count and EXPORT_UNKNOWN in self.part.notices:
            found.append(
                self._harm(f"{self.part.cluster_name}: {self.part.sentence(EXPORT_UNKNOWN)}", "", EXPORT_UNKNOWN)
            )
        for effect, roles in self._effects.items():
            names = texts.first_names([self._names[role] for role in roles])
            text = self.part.sentence(replace(effect, params=(*effect.params, (NAMES, names))))
            found.append(self._harm(text, " ".join(roles), effect))
        return found

    @property
    def warnings(self) -> list[str]:
        """What needs no acceptance."""
        found = [self.part.sentence(meeting) for meeting in self._meetings[:MAX_EFFECTS]]
        for setting, wording in TOO_LARGE.items():
            if names := harms.oversized_machines(self.part.lines, self.state, setting):
                found.append(wording % {"cluster": self.part.cluster_name, "names": texts.first_names(names)})
        found += map(self.part.sentence, self._joint_effects)
        return found

    def routes(self) -> list[Route]:
        return expected_routes(self.part, self._commands, self._names)

    @property
    def needs_approval(self) -> bool:
        return approvals.is_needed_for(self.part.row.cluster, self._commands)

    def difference_from(self, shown: Impact) -> str:
        """Return what the edit would do beyond an earlier preview, or ""."""
        return self.part.sentence(beyond(shown, self._assessed))

    def usual_effects(self) -> Iterator[str]:
        """Yield what the dialog of the action says, as far as it is the same for many roles."""
        if self._action:
            for effect in registry.consequences(self._action, self.part.state, self._keys):
                # The impact shows the offline action, with names.
                if effect.code != "offline-action-runs" and effect not in self._joint_effects:
                    yield self.part.sentence(effect)
            if PowerOrder(self.state.all(GroupSet)).orders_any(self._commands):
                yield _(
                    "They follow the start order: a role starts after those that it needs, and stops before them. "
                    "If one fails, the next one still goes ahead."
                )

    def _harm(self, text: str, roles: str, kind: Message | Limit | None = None) -> Harm:
        return Harm(_digest(f"{self.part.row.cluster_id} {kind}"), _digest(roles), text)

    def _of_settings(self, before: Margin) -> tuple[str, str]:
        """Return the margin afterwards, or "" if it is the same, and a warning."""
        state = state_after(self._commands, self.state)
        if state is None:
            return "", ""
        after = margin(state)
        text = margin_text(after, state)
        warning = ""
        if harms.loses_spare_node(before, after):
            wording = (
                _("Afterwards, it is unknown whether %(cluster)s can lose a node.")
                if after.nodes
                else _("Afterwards, %(cluster)s cannot lose a node.")
            )
            warning = wording % {"cluster": self.part.cluster_name}
        if text != self.now:
            return text, warning
        is_later = frees_memory_later(self._commands, self.state)
        return _("The same until the machines start again.") if is_later else "", warning

    def _of_action(self) -> str:
        """Return whether all commands together are safe."""
        commands: list[Command] = self._commands
        if not commands:
            return ""
        verdict = self._verdict
        # A yes only says that the cluster can do it. Beside a stop, it would read as "harmless".
        if verdict.answer is VerdictAnswer.YES and any(
            one.name in STOPS or isinstance(one, RestartOfRole) for one in commands
        ):
            return texts.NONE
        text = _("Safe: %(answer)s") % {"answer": MARKS[verdict.answer][2]}
        why = next((self.part.sentence(one.message) for one in (*verdict.reasons, *verdict.missing)), "")
        return f"{text}. {why}".strip()


def _digest(text: str) -> str:
    return blake2s(text.encode(), digest_size=8).hexdigest()


def margin_text(found: Margin, state: State) -> str:
    return f"{margin_words(found, state).sentence}."
