"""The results of single reads, and what they say about the rights of the account."""

from collections.abc import Sequence

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.remoting.causes import DENIED_ID, shortened
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.selftest.measurements import LOGS, MeasuredCall
from clustermgr.backends.windows.tables import incomplete_tables, rows_of
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import say

FRAME = frozenset({"begin", "problems", "end"})
SLOW_SECONDS = {
    Part.GROUPS: 1.5,
    Part.MOVES: 2.0,
    Part.JOBS: 2.0,
    Part.LOAD: 5.0,
    Part.ROLES: 30.0,
    Part.POOL_DISKS: 60.0,
}
DEFAULT_SLOW_SECONDS = 10.0
HYPER_V_PARTS = frozenset({Part.MACHINES, Part.HOST, Part.LOCAL_MACHINES, Part.JOBS, Part.LOAD})


def read_finding(call: MeasuredCall, has_machines: bool) -> AccessFinding:
    """Return the result of a read. A cluster without virtual machines does not need Hyper-V."""
    read = call.read
    problems = incomplete_tables(call.tables)
    check = LOGS[read.log] if read.log else f"read-{read.part.name.lower().replace('_', '-')}"
    needs_hyper_v = read.part in HYPER_V_PARTS or "Hyper-V" in read.log
    if needs_hyper_v and not has_machines and (problems or isinstance(call.error, CallRefused)):
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-no-hyper-v"))
    if call.error:
        return AccessFinding(check, AccessVerdict.FAILED, call.error.message)
    if problems:
        tables = shortened(", ".join(problems))
        reason = shortened(next(iter(problems.values())))
        message = say("self-test-incomplete", seconds=call.seconds, tables=tables, reason=reason)
        return AccessFinding(check, AccessVerdict.WARNING, message)
    count = call.omitted + sum(len(table.values or ()) for name, table in call.tables.items() if name not in FRAME)
    if call.seconds > SLOW_SECONDS.get(read.part, DEFAULT_SLOW_SECONDS):
        return AccessFinding(
            check, AccessVerdict.WARNING, say("self-test-read-slow", count=count, seconds=call.seconds)
        )
    return AccessFinding(check, AccessVerdict.WELL, say("self-test-read", count=count, seconds=call.seconds))


def rights_finding(calls: Sequence[MeasuredCall], user: str, has_endpoint: bool) -> AccessFinding:
    """Return whether Windows has refused one of these reads, or a table in it, for lack of a right."""
    refused = sum(call.error is not None and call.error.message.code == "windows-right-missing" for call in calls)
    incomplete = sum(map(_lacks_right_for_table, calls))
    if refused or incomplete:
        message = say("self-test-endpoint-lacks-rights" if has_endpoint else "self-test-lacks-rights", user=user)
        return AccessFinding("rights", AccessVerdict.FAILED if refused else AccessVerdict.WARNING, message)
    if all(call.error for call in calls):
        return AccessFinding("rights", AccessVerdict.SKIPPED, say("self-test-nothing-read"))
    return AccessFinding("rights", AccessVerdict.WELL, say("self-test-has-rights", user=user))


def _lacks_right_for_table(call: MeasuredCall) -> bool:
    return any(DENIED_ID.search(str(row.get("ErrorId"))) for row in rows_of(call.tables, "problems"))
