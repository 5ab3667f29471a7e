"""The results of a self-test: first for the cluster, then for each node."""

from collections.abc import Iterator

from clustermgr.backends.windows.options import Authentication, Settings
from clustermgr.backends.windows.remoting.causes import shortened
from clustermgr.backends.windows.remoting.errors import WrongPassword
from clustermgr.backends.windows.selftest.machine_findings import (
    counter_finding,
    machine_list_finding,
    migration_finding,
    processor_load_finding,
    tpm_findings,
)
from clustermgr.backends.windows.selftest.measurements import Measurements, Visit
from clustermgr.backends.windows.selftest.pool_findings import pool_findings, scale_unit_findings
from clustermgr.backends.windows.selftest.read_findings import read_finding, rights_finding
from clustermgr.backends.windows.selftest.replication_findings import replication_findings
from clustermgr.backends.windows.tables import rows_of
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.self_tests import SelfTestSection
from clusters.domain.messages import Message, say
from clusters.domain.versions.windows_versions import version_of_build


def sections(measurements: Measurements) -> tuple[SelfTestSection, ...]:
    """Return all results. A refused password is the only one if it has prevented all others."""
    errors = [visit.error for visit in measurements.visits if isinstance(visit.error, WrongPassword)]
    if errors and measurements.main is None:
        return (SelfTestSection("", (AccessFinding("logon", AccessVerdict.FAILED, errors[0].message),)),)
    nodes = (SelfTestSection(visit.node, tuple(_of_node(measurements, visit))) for visit in measurements.visits)
    return SelfTestSection("", tuple(_of_cluster(measurements))), *nodes


def _of_cluster(measurements: Measurements) -> Iterator[AccessFinding]:
    if (main := measurements.main) is None:
        yield AccessFinding("read-cluster", AccessVerdict.FAILED, say("self-test-cluster-not-read"))
        return
    yield AccessFinding("logon", AccessVerdict.WELL, _logon(measurements.settings))
    yield _members(measurements)
    yield from _notifications(measurements, main.node)
    has_machines = bool(measurements.machine_resources())
    yield from (read_finding(call, has_machines) for call in main.calls if not call.read.node)
    if measurements.last and measurements.last.error:
        yield read_finding(measurements.last, has_machines)
    yield machine_list_finding(measurements, main)
    yield migration_finding(measurements)
    yield from pool_findings(main)
    yield from scale_unit_findings(measurements)


def _logon(settings: Settings) -> Message:
    method = "Kerberos" if settings.authentication is Authentication.KERBEROS else "NTLM"
    route = {"method": method, "transport": "HTTPS" if settings.is_https else "HTTP"}
    if settings.endpoint:
        return say("self-test-logon-to-endpoint", endpoint=settings.endpoint, **route)
    return say("self-test-logon", **route)


def _members(measurements: Measurements) -> AccessFinding:
    names = [str(row.get("Name")) for row in measurements.rows("nodes")]
    if missing := [name for name in names if measurements.settings.address(name) is None]:
        return AccessFinding(
            "members", AccessVerdict.WARNING, say("self-test-members-missing", names=shortened(", ".join(missing)))
        )
    groups = len(measurements.rows("groups"))
    machines = len(measurements.machine_resources())
    return AccessFinding(
        "members", AccessVerdict.WELL, say("self-test-size", count=len(names), groups=groups, machines=machines)
    )


def _notifications(measurements: Measurements, node: str) -> Iterator[AccessFinding]:
    subscription = measurements.subscription
    if subscription.error or subscription.first_beat_s is None:
        error = subscription.error.message if subscription.error else say("self-test-subscription-ended", node=node)
        yield AccessFinding("subscription", AccessVerdict.FAILED, error)
        yield AccessFinding("delivery", AccessVerdict.SKIPPED, say("self-test-no-subscription"))
        return
    yield AccessFinding(
        "subscription", AccessVerdict.WELL, say("self-test-subscribed", node=node, seconds=subscription.first_beat_s)
    )
    if missed := measurements.unannounced_roles():
        yield AccessFinding("delivery", AccessVerdict.FAILED, say("self-test-changes-missed", count=len(missed)))
    elif subscription.count:
        count = subscription.count
        others = subscription.of_other_nodes
        seconds = subscription.listened_s
        yield AccessFinding(
            "delivery", AccessVerdict.WELL, say("self-test-delivered", count=count, others=others, seconds=seconds)
        )
    else:
        yield AccessFinding(
            "delivery", AccessVerdict.SKIPPED, say("self-test-no-notification", seconds=subscription.listened_s)
        )


def _of_node(measurements: Measurements, visit: Visit) -> Iterator[AccessFinding]:
    if visit.error:
        yield AccessFinding("session", AccessVerdict.FAILED, visit.error.message)
    else:
        yield AccessFinding("session", AccessVerdict.WELL, say("self-test-session", seconds=visit.open_s))
    if not visit.calls:
        return
    yield _versions(measurements, visit)
    yield rights_finding(visit.calls, measurements.settings.user, bool(measurements.settings.endpoint))
    has_machines = measurements.main is None or bool(measurements.machine_resources())
    own = [call for call in visit.calls if call.read.node or visit is not measurements.main]
    yield from (read_finding(call, has_machines) for call in own)
    if has_machines:
        yield counter_finding(visit)
        yield processor_load_finding(visit)
        yield from tpm_findings(visit)
        yield from replication_findings(visit)


def _versions(measurements: Measurements, visit: Visit) -> AccessFinding:
    members = (row for row in measurements.rows("nodes") if str(row.get("Name")).casefold() == visit.node.casefold())
    build = next((row.get("BuildNumber") for row in members), None)
    begin = next((row for call in visit.calls for row in rows_of(call.tables, "begin")), None)
    if begin is None or not isinstance(build, int):
        return AccessFinding(
            "versions", AccessVerdict.SKIPPED, say("self-test-version-unknown", powershell=visit.powershell or "?")
        )
    version, remark = version_of_build(build)
    if remark:
        return AccessFinding("versions", AccessVerdict.WARNING, remark)
    numbers = {"build": build, "powershell": shortened(begin.get("PowerShell")), "module": begin.get("Module")}
    return AccessFinding(
        "versions", AccessVerdict.WELL, say("self-test-versions", version=version.replace("R2", " R2"), **numbers)
    )
