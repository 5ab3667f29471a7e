"""Finds the incidents that must be reported to a receiver."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import datetime, timedelta

from django.db.models import Q

from clustermgr.alerts.domain.stages import FORGOTTEN, MAX_WAIT, AlertStage, Course, SentMessage, due_stage, is_settled
from clustermgr.alerts.models import AlertAddress, AlertMessage, Silence
from clustermgr.alerts.services import silences
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.alerts.services.covering import Covering
from clustermgr.alerts.services.grouping import Due, store
from clustermgr.alerts.services.rules import RuleInEffect, RulesInEffect
from clusters.domain.incidents.downtimes import BLIND
from clusters.domain.incidents.incident import IncidentOutcome
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.times import pauses
from clusters.incidents import records
from clusters.incidents.node_evidence import absences_of
from clusters.models import Incident

LOOK_BACK = timedelta(days=7)  # incidents that ended before are no longer reported


def compose(process: str, now: datetime) -> int:
    """Store the messages that are due about the clusters that this process controls. Return their number."""
    receivers = list(AlertAddress.objects.prefetch_related("clusters"))
    _correct_times(receivers, now)
    receivers = [receiver for receiver in receivers if not SERVICES[receiver.service].is_for_events]
    if not receivers or not (incidents := _incidents(process, now)):
        return 0
    circumstances = _Circumstances(incidents, now)
    due = (
        (receiver, messages) for receiver in receivers for messages in circumstances.due_by_cluster(receiver).values()
    )
    return sum(store(receiver, messages, now) for receiver, messages in due)


def _correct_times(receivers: list[AlertAddress], now: datetime) -> None:
    """Correct receivers that were added while the clock was ahead: all incidents would be older than they are."""
    for receiver in receivers:
        if receiver.created_at > now:
            receiver.created_at = now
            receiver.save(update_fields=["created_at"])


class _Circumstances:
    """The incidents with everything that decides whether they are reported."""

    def __init__(self, incidents: list[Incident], now: datetime) -> None:
        self._incidents = incidents
        self._now = now
        self._earlier = _earlier_messages(incidents)
        self._silences: list[Silence] = silences.find(now)
        settings = RulesInEffect()
        self._rules = {cluster: settings.of(cluster) for cluster in {incident.cluster_id for incident in incidents}}
        self._covering = Covering(incidents, self._rules)

    def due_by_cluster(self, receiver: AlertAddress) -> Mapping[int, list[Due]]:
        """Return the messages that are due to this receiver."""
        due = defaultdict(list)
        for incident in self._incidents:
            earlier = self._earlier.get((receiver.pk, incident.pk), ())
            if (earlier or _is_meant_for(receiver, incident)) and (stage := self._stage(incident, earlier)):
                due[incident.cluster_id].append(Due(incident, stage, earlier))
        return due

    def _stage(self, incident: Incident, earlier: tuple[SentMessage, ...]) -> AlertStage | None:
        rule = self._rules[incident.cluster_id].get(incident.rule)
        is_reported = self._is_reported(incident, rule)
        if not earlier and not (is_reported and not self._covering.covers(incident, self._now)):
            return None
        only_after = rule.only_after if rule else timedelta()
        if not earlier and (severe := self._more_severe_rule(incident)):
            only_after = min(only_after, severe.only_after)
        stage = due_stage(self._course(incident, earlier), earlier, only_after, self._now)
        if stage is AlertStage.OVER and _awaits_facts(incident, self._now):
            return None
        # The end of what was reported is reported, too, whatever was changed meanwhile.
        is_end = stage is AlertStage.OVER and not _is_reported_as_over(earlier)
        return stage if is_reported or is_end else None

    def _more_severe_rule(self, incident: Incident) -> RuleInEffect | None:
        """Return the rule whose delay applies, because the incident has turned out to be no short glitch."""
        if incident.ended_at and self._now - incident.changed_at >= FORGOTTEN:
            return None
        rules = self._rules[incident.cluster_id]
        found = None
        if incident.rule == RuleCode.NODE_ISOLATED and _has_interrupted_roles(incident):
            found = rules.get(RuleCode.NODE_DOWN)
        elif incident.rule == RuleCode.NO_RESPONSE and (_has_lacked_nodes(incident) or _has_hidden_failure(incident)):
            found = rules.get(RuleCode.QUORUM)
        return found if found and found.enabled else None

    def _is_reported(self, incident: Incident, rule: RuleInEffect | None) -> bool:
        return not ((rule and not rule.enabled) or silences.is_silenced(incident, self._silences, self._now))

    def _course(self, incident: Incident, earlier: tuple[SentMessage, ...]) -> Course:
        is_over = incident.ended_at is not None
        # Only the first message waits for the roles, which are read here.
        settled = is_over or bool(earlier) or is_settled(records.affected_roles(incident))
        may_spread = self._covering.may_spread(incident)
        has_returned = is_over and _is_reported_as_over(earlier) and incident.recorded_at > earlier[-1].at
        interrupted = has_returned and _has_interrupted_roles(incident)
        return Course(
            incident.level, incident.recorded_at, incident.changed_at, is_over, settled, may_spread, interrupted
        )


def _is_reported_as_over(earlier: tuple[SentMessage, ...]) -> bool:
    return bool(earlier) and earlier[-1].stage is AlertStage.OVER


def _has_lacked_nodes(incident: Incident) -> bool:
    return bool(absences_of(incident.cluster_id, records.without_roles(incident)))


def _has_hidden_failure(incident: Incident) -> bool:
    """Return whether roles were interrupted while the cluster did not respond."""
    gap = records.without_roles(incident).gap
    return gap is not None and gap.until is not None and _has_interrupted_roles(incident)


def _awaits_facts(incident: Incident, now: datetime) -> bool:
    """The only message about the end should say what happened while the console could not see the cluster."""
    if incident.rule not in BLIND or pauses.is_over(MAX_WAIT, incident.changed_at, now):
        return False
    gap = records.without_roles(incident).gap
    return gap is not None and (gap.is_reading or gap.still_down > 0)


def _has_interrupted_roles(incident: Incident) -> bool:
    return any(role["state"] != IncidentOutcome.UNKNOWN for role in incident.roles)


def _incidents(process: str, now: datetime) -> list[Incident]:
    """Return the incidents that are open or ended lately."""
    controlled = Incident.objects.filter(cluster__ledger__lease_holder=process, cluster__enabled=True)
    recent = controlled.filter(Q(ended_at=None) | Q(changed_at__gte=now - LOOK_BACK))
    # The roles, of which there may be thousands, are read only when they matter.
    # Sorted here, because SQLite would otherwise read all incidents instead of two indexes.
    return sorted(recent.select_related("cluster").defer("roles").order_by(), key=lambda incident: incident.pk)


def _earlier_messages(incidents: list[Incident]) -> Mapping[tuple[int, int], tuple[SentMessage, ...]]:
    """Return by receiver and incident what was reported, the oldest first."""
    messages: dict[tuple[int, int], tuple[SentMessage, ...]] = defaultdict(tuple)
    rows = AlertMessage.objects.filter(incident__in=[incident.pk for incident in incidents], event="").order_by("id")
    for receiver, incident, stage, level, at in rows.values_list("address", "incident", "stage", "level", "created_at"):
        if incident is not None:
            messages[receiver, incident] += (SentMessage(AlertStage(stage), level, at),)
    return messages


def _is_meant_for(receiver: AlertAddress, incident: Incident) -> bool:
    """Return whether the receiver receives alerts of this level and cluster, and is older than the incident."""
    level = incident.highest_level if incident.ended_at else incident.level
    return (
        level >= receiver.least_level
        and receiver.receives_since(incident.cluster) <= incident.recorded_at
        and receiver.receives(incident.cluster)
    )
