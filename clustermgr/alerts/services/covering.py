"""Decides which incidents send no message of their own, because the message about another incident covers them."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime

from clustermgr.alerts.domain.stages import MAX_WAIT
from clustermgr.alerts.services.rules import RuleInEffect
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.times import pauses
from clusters.models import Incident

Rules = Mapping[int, Mapping[str, RuleInEffect]]
"""The rules by cluster and code."""


class Covering:
    """The incidents whose messages cover others, by cluster."""

    def __init__(self, incidents: Iterable[Incident], rules: Rules) -> None:
        self._lost_nodes: dict[int, list[Incident]] = defaultdict(list)
        self._quorum_losses: dict[int, list[Incident]] = defaultdict(list)
        self._at_risk: set[int] = set()
        for incident in incidents:
            rule = rules[incident.cluster_id].get(incident.rule)
            is_enabled = rule is not None and rule.enabled
            if incident.kind == "node" and is_enabled:
                self._lost_nodes[incident.cluster_id].append(incident)
            elif incident.rule == RuleCode.QUORUM:
                if incident.highest_level == IncidentLevel.CRITICAL and is_enabled:
                    self._quorum_losses[incident.cluster_id].append(incident)
                if incident.ended_at is None and incident.summary.get("code") == "incident-no-margin":
                    self._at_risk.add(incident.cluster_id)

    def covers(self, incident: Incident, now: datetime) -> bool:
        """Return whether the message about another incident also reports this one."""
        if incident.rule != RuleCode.QUORUM:
            return any(_explains(loss, incident, now) for loss in self._quorum_losses[incident.cluster_id])
        # A message about a lost node also says how many more nodes the cluster can lose.
        is_small_margin = incident.highest_level == IncidentLevel.WARNING
        return is_small_margin and any(_overlap(incident, node) for node in self._lost_nodes[incident.cluster_id])

    def may_spread(self, incident: Incident) -> bool:
        """Return whether the next failure may stop the cluster, so that its message would cover this one."""
        return incident.rule != RuleCode.QUORUM and incident.cluster_id in self._at_risk


def _explains(loss: Incident, incident: Incident, now: datetime) -> bool:
    """Return whether the loss of the quorum explains the incident: while it lasts, and until the nodes had time to
    return."""
    if not _overlap(loss, incident):
        return False
    if loss.cause_ended_at is None and loss.level == IncidentLevel.CRITICAL:
        return True
    if incident.ended_at:
        return incident.changed_at - loss.changed_at < MAX_WAIT
    return not pauses.is_over(MAX_WAIT, loss.changed_at, now)


def _overlap(one: Incident, other: Incident) -> bool:
    """Return whether there was a moment at which both were open."""
    pairs = ((one, other), (other, one))
    return all(first.recorded_at <= second.changed_at or second.ended_at is None for first, second in pairs)
