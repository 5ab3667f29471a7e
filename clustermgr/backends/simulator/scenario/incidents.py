"""Follows the incidents of a simulated cluster, for `expect incident`."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime

from clusters.domain.incidents.conditions.drains import stuck_drains
from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.incident import Identity, Incident, IncidentOutcome, ObjectProblem
from clusters.domain.incidents.maintenance import STATE_FIELDS
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.incidents.step_incidents import RETURNS_WITHIN
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.log import Transition
from clusters.domain.state import State

FIGURES = frozenset({"level", "times", *IncidentOutcome})
"""What an expectation can compare."""
NOT_IN_SCENARIOS = frozenset({
    RuleCode.OUT_OF_SERVICE, RuleCode.NO_FAILOVER, RuleCode.CORE_RESOURCE, RuleCode.ROLE_DEGRADED,
    RuleCode.VOLUME_UNREACHABLE, RuleCode.STORAGE_NETWORK, RuleCode.STATE_UNKNOWN,
})  # fmt: skip
"""Scenarios cannot expect these. Most of them need the console's records and timers."""


class Incidents:
    """The incidents of a scenario since its beginning."""

    def __init__(self, state: State) -> None:
        self._known: dict[Identity, Incident] = {}
        self._state = state
        self._last: dict[Key, Transition] = {}
        self._progress: dict[str, datetime] = {}  # of drains, by node

    @property
    def open(self) -> tuple[Incident, ...]:
        return tuple(one for one in self._known.values() if one.is_open and one.rule not in NOT_IN_SCENARIOS)

    def follow(
        self, state: State, transitions: Sequence[Transition], at: datetime, reported: Iterable[ObjectProblem] = ()
    ) -> None:
        """Continue the incidents to this state. It does not contain the `reported` problems."""
        for transition in transitions:
            if transition.what in STATE_FIELDS:
                self._last[transition.key] = transition
            if transition.key.kind == Node.kind and transition.what == "drain":
                self._progress[transition.key.id] = transition.at
            elif transition.key.kind == Role.kind and transition.what == "owner":
                self._progress[transition.before] = transition.at
        minutes = RULES[RuleCode.DRAIN_STUCK].only_after_min
        step = ObservedStep(self._state, state, at, (*stuck_drains(state, self._progress, minutes, at), *reported))
        incidents = self._known.values()
        since = at - RETURNS_WITHIN
        recent = [incident for incident in incidents if incident.is_open or (incident.ended_at or at) >= since]
        for incident in continue_incidents(recent, step, {}, self._latest):
            self._known[incident.identity] = incident
        self._state = state

    def check(self, rule: str, name: str, figures: Mapping[str, str]) -> str:
        """Return why there is no such open incident, or ""."""
        found = [line for line in self.open if line.rule == rule and name.lower() in ("", line.subject.id.lower())]
        if not found:
            return f"no open incident {rule} {name}; open are: {self.listed()}"
        shown = {"level": found[0].level.name.lower(), "times": str(found[0].times)}
        shown |= {outcome: str(sum(role.state is outcome for role in found[0].roles)) for outcome in IncidentOutcome}
        wrong = [f"{name}={shown.get(name)}" for name, text in figures.items() if shown.get(name) != text]
        return f"the incident {rule} has {' '.join(wrong)}" if wrong else ""

    def listed(self) -> str:
        """Return all open incidents as text."""
        return ", ".join(f"{line.rule} {line.subject.id}" for line in self.open) or "none"

    def _latest(self, keys: Collection[Key]) -> Mapping[Key, Transition]:
        return {key: self._last[key] for key in keys if key in self._last}
