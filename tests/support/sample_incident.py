"""The loss of a node with six roles: three run again, one waits for memory, one for an operator, and one has failed."""

from datetime import datetime, timedelta

from django.utils import timezone

from clusters.domain.incidents.incident import AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.incidents.records import columns
from clusters.models import Cluster, Ledger
from clusters.models import Incident as Row
from tests.support.sample_cluster import NOON

BEGAN = NOON - timedelta(minutes=14)
ROLES = (
    ("DC-02", IncidentOutcome.RESTARTED, "ams-hv01", 45, NOTHING),
    ("MON-01", IncidentOutcome.RESTARTED, "ams-hv02", 63, NOTHING),
    ("VDI-02", IncidentOutcome.RESTARTED, "ams-hv02", 149, NOTHING),
    ("SQL-PROD-01", IncidentOutcome.WAITING, "", 20, say("not-enough-memory-anywhere")),
    ("DEV-01", IncidentOutcome.WAITING, "", 20, say("incident-needs-operator")),
    ("CA-01", IncidentOutcome.FAILED, "ams-hv05", 95, say("restarts-used-up", of=2)),
)


def incident(*, ended_at: datetime | None = None) -> Incident:
    """Return the incident as the evaluation does."""
    return Incident(
        RuleCode.NODE_DOWN,
        Key("node", "ams-hv03"),
        "AMS-HV03",
        IncidentLevel.CRITICAL,
        IncidentLevel.CRITICAL,
        BEGAN,
        say("incident-node-down"),
        tuple(_role(*role) for role in ROLES),
        ended_at,
        ended_at,
    )


def _role(name: str, outcome: IncidentOutcome, node: str, seconds: int, reason: Message) -> AffectedRole:
    return AffectedRole(name.lower(), name, outcome, node, BEGAN + timedelta(seconds=seconds), reason)


def store(cluster: Cluster, found: Incident) -> Row:
    """Store an incident."""
    return Row.objects.create(cluster=cluster, recorded_at=BEGAN, seq=1, **columns(found, BEGAN))


def add(
    cluster: Cluster,
    rule: str,
    key: str,
    summary: Message,
    minutes: int = 0,
    acknowledged: bool = False,
    **more: object,
) -> Row:
    """Store an incident as its service does."""
    kind = {"node": "node", "role": "role", "volume": "disk", "no": "cluster"}[rule.partition("-")[0]]
    level = IncidentLevel.WARNING if rule == "volume-redirected" else IncidentLevel.CRITICAL
    began = NOON - timedelta(minutes=minutes)
    incident = Incident(rule, Key(kind, key), key.upper(), level, level, began, summary, **more)
    now = timezone.now()
    Ledger.objects.filter(cluster=cluster).update(seq=Ledger.objects.get(cluster=cluster).seq + 1)
    return Row.objects.create(
        cluster=cluster, seq=0, recorded_at=now, acknowledged_at=now if acknowledged else None, **columns(incident, now)
    )
