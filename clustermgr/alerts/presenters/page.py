"""The content of the page Alerts."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.conf import settings
from django.db.models import Count
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext
from django_stubs_ext import StrPromise

from clustermgr.alerts.models import AlertAddress, AlertMessage
from clustermgr.alerts.services import outbox
from clustermgr.alerts.services.channels import SERVICES, Channel
from clustermgr.alerts.services.faults import is_test_outdated
from clustermgr.alerts.services.report import incident_url
from clustermgr.alerts.services.rules import RuleInEffect, RulesInEffect
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.models import Incident
from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import sentence

LOG_TIME = timedelta(hours=24)
MAX_LOG = 100
COUNTED = timedelta(days=30)


@dataclass(frozen=True, slots=True)
class AddressLine:
    """An address with the result of its last message and of its last test."""

    address: AlertAddress
    service: Channel
    shown: str
    receives: str
    clusters: str
    failure: AlertMessage | None
    failure_text: str
    last_sent_at: datetime | None
    test: str
    test_failed: bool


@dataclass(frozen=True, slots=True)
class RuleLine:
    """A rule with its settings, and how many of its incidents were reported."""

    code: str
    name: StrPromise
    text: StrPromise
    setting: RuleInEffect
    unit: str
    is_critical: bool
    count: int


@dataclass(frozen=True, slots=True)
class LogLine:
    """A message in the delivery log."""

    message: AlertMessage
    href: str  # of the incident
    error: str
    attempts: str
    took: str


RULES: dict[str, tuple[StrPromise, StrPromise]] = {
    RuleCode.QUORUM: (
        lazy("Quorum at risk"),
        lazy("The cluster has lost its quorum, or can lose fewer nodes than this."),
    ),
    RuleCode.WITNESS: (lazy("Witness offline"), lazy("The disk, share or cloud witness does not respond.")),
    RuleCode.NODE_DOWN: (lazy("Node down"), lazy("A node has left the cluster, and its roles fail over.")),
    RuleCode.NODE_ISOLATED: (lazy("Node isolated"), lazy("A node has lost contact with the others.")),
    RuleCode.NODE_QUARANTINED: (lazy("Node in quarantine"), lazy("A node left the cluster too often.")),
    RuleCode.NODE_TO_BE_FENCED: (lazy("Node will be fenced"), lazy("Pacemaker is going to turn a node off.")),
    RuleCode.OUT_OF_SERVICE: (
        lazy("Still out of service"),
        lazy("Something stays stopped, paused or in maintenance mode for longer than planned work takes."),
    ),
    RuleCode.NOT_BACK: (
        lazy("Roles did not come back"),
        lazy("A role that ran before its cluster was shut down fails, or does not run 15 minutes after the start."),
    ),
    RuleCode.NO_FAILOVER: (
        lazy("Cannot lose a node"),
        lazy("For an hour, roles could not have failed over, or fencing has been off."),
    ),
    RuleCode.CORE_RESOURCE: (
        lazy("Core resource failed"),
        lazy("The name or IP address of the cluster has failed, or a fencing device."),
    ),
    RuleCode.ROLE_DEGRADED: (
        lazy("Role degraded"),
        lazy("A role hangs, is stuck, is banned from a node, or has failed three times in 24 hours."),
    ),
    RuleCode.VOLUME_UNREACHABLE: (
        lazy("Node cannot reach a volume"),
        lazy("A node that is in service has no access to a shared volume."),
    ),
    RuleCode.STORAGE_NETWORK: (
        lazy("Storage network interrupted"),
        lazy("Nodes are not connected to a network without cluster use, such as that of iSCSI."),
    ),
    RuleCode.STATE_UNKNOWN: (
        lazy("State unknown"),
        lazy("The cluster responds, but does not tell the state of some objects."),
    ),
    RuleCode.HYPERVISOR_DOWN: (
        lazy("libvirt does not respond"),
        lazy("A node has been unable to take virtual machines for a minute."),
    ),
    RuleCode.NODE_OVERFILLED: (lazy("Node overfilled"), lazy("Its virtual machines have more memory than the node.")),
    RuleCode.ROLES_TOGETHER: (lazy("Roles share a node"), lazy("They should run apart, and another node has room.")),
    RuleCode.ROLE_FAILED: (lazy("Role failed or not restarted"), lazy("A role is not running although it should.")),
    RuleCode.RUNNING_TWICE: (
        lazy("Virtual machine runs twice"),
        lazy("The same virtual machine is running on two nodes."),
    ),
    RuleCode.REPLICATION: (
        lazy("Replication problem"),
        lazy("Hyper-V reports critical replication health, or a replica is too old."),
    ),
    RuleCode.TEST_FORGOTTEN: (lazy("Test failover not stopped"), lazy("A test machine still exists after a day.")),
    RuleCode.DRAIN_STUCK: (lazy("Drain makes no progress"), lazy("No role has left the node for this long.")),
    RuleCode.VOLUME_FAILED: (lazy("Volume failed"), lazy("No node can reach the volume.")),
    RuleCode.VOLUME_REDIRECTED: (
        lazy("Volume in redirected access"),
        lazy("A node has no direct path to the volume."),
    ),
    RuleCode.VOLUME_FULL: (
        lazy("Volume almost full"),
        lazy("The volume is fuller than this. The alert is critical when half of the rest is used, too."),
    ),
    RuleCode.MIRROR_DEGRADED: (
        lazy("Mirror degraded"),
        lazy("A DRBD mirror has lacked an up-to-date copy for 15 minutes."),
    ),
    RuleCode.POOL_FAILED: (lazy("Storage pool failed"), lazy("Also if it is read-only or unhealthy.")),
    RuleCode.POOL_AT_RISK: (
        lazy("Storage pool at risk"),
        lazy("It lacks the space for a repair, or the Health Service reports a fault."),
    ),
    RuleCode.VOLUME_UNHEALTHY: (
        lazy("Virtual disk not healthy"),
        lazy("A volume of a storage pool has lost copies of its data."),
    ),
    RuleCode.DRIVE_FAILED: (
        lazy("Physical disk not healthy"),
        lazy("A disk of a storage pool is lost, or reports a problem."),
    ),
    RuleCode.STORAGE_MAINTENANCE: (
        lazy("Storage maintenance mode"),
        lazy("Disks are left in this mode on a node that is not paused."),
    ),
    RuleCode.NETWORK_FAILED: (
        lazy("Network interrupted"),
        lazy("Nodes are not connected to a network. The alert is critical if they have no other network."),
    ),
    RuleCode.NO_RESPONSE: (lazy("Cluster does not respond"), lazy("The console cannot read the cluster.")),
    RuleCode.UNOBSERVED_FAILURE: (
        lazy("Failure found afterwards"),
        lazy("Nodes or roles failed while the console was not running."),
    ),
    RuleCode.DATA_MISSING: (lazy("Data missing"), lazy("The cluster responds, but vital data cannot be read.")),
    RuleCode.ENDPOINT_OUTDATED: (lazy("JEA endpoint outdated"), lazy("The console refuses actions on the cluster.")),
    RuleCode.ADDRESS_MISSING: (lazy("Node without address"), lazy("The connection has no address for a node.")),
    RuleCode.FORMER_NODE: (lazy("Address of a former node"), lazy("The connection still has a node that has left.")),
    RuleCode.LOGON_REFUSED: (lazy("Logon refused"), lazy("A node refuses the account of the console.")),
    RuleCode.DRIFT: (lazy("Settings changed elsewhere"), lazy("Settings differ from those saved in the console.")),
    RuleCode.OPERATION_FAILED: (lazy("Operation failed"), lazy("An operation failed, or its result is unknown.")),
    RuleCode.PATCHING_WAITS: (
        lazy("Patching run waits"),
        lazy("A patching run continues only when a person confirms or decides something."),
    ),
    RuleCode.PATCHING_LEFT_OFF: (
        lazy("Patching has left a virtual machine off"),
        lazy("A run has shut it down, and could not start it again."),
    ),
    RuleCode.PATCHING_MISSED: (
        lazy("Scheduled patching needs attention"),
        lazy("A schedule has missed a window, has left nodes out, or cannot start its next run."),
    ),
    RuleCode.REHEARSAL_WORSE: (
        lazy("Rehearsal is worse"),
        lazy("A nightly rehearsal has lost more than before. Its run sends a message, also without this rule."),
    ),
}
"""By rule: its name, and when it applies."""


def address_lines() -> tuple[AddressLine, ...]:
    """Return all addresses, those with undelivered messages first."""
    failures = outbox.first_failures()
    last = dict(AlertMessage.objects.exclude(sent_at=None).order_by("sent_at").values_list("address", "sent_at"))
    addresses = AlertAddress.objects.prefetch_related("clusters")
    lines = [_address_line(address, failures.get(address.pk), last.get(address.pk)) for address in addresses]
    return tuple(sorted(lines, key=lambda line: line.failure is None))


def rule_lines(cluster_id: int | None, now: datetime) -> tuple[RuleLine, ...]:
    """Return the rules for a cluster, or for all."""
    reported = Incident.objects.filter(alerts__stage="began", alerts__event="", recorded_at__gte=now - COUNTED)
    if cluster_id:
        reported = reported.filter(cluster=cluster_id)
    counts = dict(reported.values_list("rule").annotate(count=Count("pk", distinct=True)))
    return tuple(
        RuleLine(
            code=code,
            name=RULES[code][0],
            text=RULES[code][1],
            setting=setting,
            unit=_unit(setting),
            is_critical=setting.rule.level is IncidentLevel.CRITICAL,
            count=counts.get(code, 0),
        )
        for code, setting in RulesInEffect().of(cluster_id).items()
    )


def log_lines(now: datetime) -> tuple[LogLine, ...]:
    """Return the messages of the last day, and all undelivered ones, the newest first."""
    visible = AlertMessage.objects.filter(summary=None).select_related("address", "incident__cluster")
    recent = list(visible.filter(created_at__gte=now - LOG_TIME).defer("text", "html")[:MAX_LOG])
    older = outbox.undelivered().select_related("incident__cluster").exclude(pk__in=[message.pk for message in recent])
    return tuple(map(_log_line, (*recent, *older)))


def undelivered_text(lines: Iterable[LogLine]) -> str:
    """Return how many messages are not delivered; "" if there are none."""
    count = sum(bool(line.error) for line in lines)
    text = ngettext("%(count)s message is not delivered.", "%(count)s messages are not delivered.", count)
    return text % {"count": count} if count else ""


def _address_line(address: AlertAddress, failure: AlertMessage | None, last: datetime | None) -> AddressLine:
    service = SERVICES[address.service]
    names = ", ".join(cluster.name for cluster in address.clusters.all())
    return AddressLine(
        address=address,
        service=service,
        shown=address.shown or _("address not shown"),
        receives=_receives(address),
        clusters=_("All clusters") if address.all_clusters else _("Only %(names)s") % {"names": names or "–"},
        failure=failure,
        failure_text=sentence(failure.error) if failure else "",
        last_sent_at=last,
        test="" if is_test_outdated(address, last) else test_result(address),
        test_failed=bool(address.test_error),
    )


def _receives(address: AlertAddress) -> str:
    is_critical_only = address.least_level == AlertAddress.Level.CRITICAL
    if SERVICES[address.service].is_for_events:
        return _("Operations and critical incidents") if is_critical_only else _("Operations and incidents")
    return _("Critical only") if is_critical_only else _("Critical and warning")


def test_result(address: AlertAddress) -> str:
    """Return the result of the last test in one sentence; "" without a test."""
    if address.tested_at is None:
        return ""
    if address.test_error:
        return _("Test not delivered. %(reason)s") % {"reason": sentence(address.test_error)}
    return _("Test delivered after %(time)s.") % {"time": duration(address.test_s or 0)}


def _unit(setting: RuleInEffect) -> str:
    if setting.rule.code is RuleCode.VOLUME_FULL:
        return _("percent")
    return ngettext("more node", "more nodes", setting.threshold or 0) if setting.threshold is not None else ""


def _log_line(message: AlertMessage) -> LogLine:
    attempts = ngettext("%(count)s attempt.", "%(count)s attempts.", message.attempts) % {"count": message.attempts}
    incident = message.incident
    href = incident_url(incident).removeprefix(settings.CONSOLE_URL) if incident else ""
    return LogLine(message, href, sentence(message.error), attempts, duration(message.sent_s or 0))
