"""The tests in a session on one node: whether the account may read cluster, machines and logs, and change them."""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.limits import OF_READERS
from clustermgr.backends.windows.checks.completeness import LIMIT_SECONDS, Completeness
from clustermgr.backends.windows.checks.environment import environment
from clustermgr.backends.windows.checks.findings import CLOCK, CLUSTER, IDENTITY, LOGS, MACHINES, POWERSHELL, ROLE
from clustermgr.backends.windows.checks.membership import computer_name, core_group, is_same_computer, membership
from clustermgr.backends.windows.module_code import is_from_older_module
from clustermgr.backends.windows.options import Settings
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.session import Session
from clustermgr.backends.windows.rights import Rights, rights_in
from clustermgr.backends.windows.tables import Tables, rows_of
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import Message, say

MAX_SKEW_SECONDS = 30
EVENT_LOGS = ("System", "Microsoft-Windows-FailoverClustering/Operational")
ROLES = {
    Rights.READER: say("check-role-reader"),
    Rights.OPERATOR: say("check-role-operator"),
    Rights.OPERATOR_WITH_PROGRAMS: say("check-role-programs"),
    Rights.READ_ACCESS: say("check-role-read-access"),
    Rights.FULL_ACCESS: say("check-role-full-access"),
    Rights.UNKNOWN: say("check-role-unknown"),
}


@dataclass(slots=True)
class ReadAccessTest:
    """Tests one node after the other, or several. `snapshot` is the cluster as the first node described it."""

    settings: Settings
    snapshot: Tables | None = None

    async def findings(self, session: Session) -> AsyncIterator[AccessFinding]:
        """Yield the results. They end early if the cluster cannot be read, or the session is lost."""
        node = session.address.name
        began = clock.now()
        try:
            tables = await self._read_cluster(session)
        except RemotingError as error:
            is_of_module = error.message.code in ("windows-module-old", "windows-language-constrained")
            yield AccessFinding(
                POWERSHELL if is_of_module else CLUSTER, AccessVerdict.FAILED, self.cluster_failure(error, node)
            )
            return
        if self.settings.endpoint and is_from_older_module(tables):
            yield AccessFinding(POWERSHELL, AccessVerdict.WARNING, say("windows-endpoint-old", node=node))
        yield _clock(tables, node, began, clock.now())
        yield (identity := self._identity(tables, session))
        if identity.verdict is AccessVerdict.WELL:
            self.snapshot = self.snapshot or tables
        own_cluster = self.snapshot if identity.verdict is AccessVerdict.WELL else None
        completeness = Completeness(self.settings, own_cluster or tables)
        yield (machines := await self._machines(session, completeness))
        for finding in environment(completeness.replies.get(Part.HOST, {}), own_cluster or tables):
            yield finding
        if not session.is_lost:
            yield await self._logs(session)
        if not session.is_lost:
            yield await self._role(session)
        if self.snapshot is tables and not session.is_lost:  # last, because a dead disk can hold it up
            yield await completeness.of_cluster(session, with_machines=machines.verdict is not AccessVerdict.FAILED)
        elif self.snapshot and not session.is_lost:
            yield await completeness.of_pools(session)

    def cluster_failure(self, error: RemotingError, node: str) -> Message:
        """Return why the cluster cannot be read."""
        return self._explained(error, node, say("check-cluster-right-missing", node=node, user=self.settings.user))

    async def _read_cluster(self, session: Session) -> Tables:
        """Read the whole cluster once. That can take long, so the other nodes return only its core group."""
        name = core_group(self.snapshot or {}).get("Name")
        return await session.read(Read(Part.GROUPS, groups=(str(name),)) if name else Read(Part.CLUSTER), LIMIT_SECONDS)

    def _identity(self, tables: Tables, session: Session) -> AccessFinding:
        node = session.address.name
        host = session.address.host
        own = computer_name(tables)
        if not is_same_computer(node, own):
            return AccessFinding(
                IDENTITY, AccessVerdict.FAILED, say("check-other-computer", node=node, host=host, own=own)
            )
        found = membership(tables)
        if found.id and self.settings.cluster_id not in ("", found.id):
            return AccessFinding(
                IDENTITY, AccessVerdict.FAILED, say("check-cluster-differs", node=node, cluster=found.name)
            )
        if self.snapshot and core_group(tables).get("Id") != core_group(self.snapshot).get("Id"):
            return AccessFinding(IDENTITY, AccessVerdict.FAILED, say("check-other-cluster", node=node, host=host))
        return AccessFinding(IDENTITY, AccessVerdict.WELL)

    async def _machines(self, session: Session, completeness: Completeness) -> AccessFinding:
        node = session.address.name
        try:
            return await completeness.of_machines(session)
        except RemotingError as error:
            if error.message.code == "windows-command-missing":
                verdict = AccessVerdict.FAILED if completeness.expected.runs_machines(node) else AccessVerdict.WARNING
                return AccessFinding(MACHINES, verdict, say("check-hyper-v-missing", node=node))
            missing = say("check-hyper-v-right-missing", node=node, user=self.settings.user)
            return AccessFinding(MACHINES, AccessVerdict.FAILED, self._explained(error, node, missing))

    async def _logs(self, session: Session) -> AccessFinding:
        node = session.address.name
        try:
            for log in EVENT_LOGS:
                await session.call(("Get-WsfcLog", {"Log": log, "Max": 1}), limit_s=LIMIT_SECONDS)
        except RemotingError as error:
            missing = say("check-logs-right-missing", node=node, user=self.settings.user)
            return AccessFinding(LOGS, AccessVerdict.FAILED, self._explained(error, node, missing))
        return AccessFinding(LOGS, AccessVerdict.WELL)

    async def _role(self, session: Session) -> AccessFinding:
        """A reader's account is no fault, unless actions are allowed."""
        try:
            rights = await rights_in(session, bool(self.settings.endpoint))
        except RemotingError as error:
            return AccessFinding(ROLE, AccessVerdict.WARNING, error.message)
        if rights in OF_READERS and self.settings.allows_actions:
            return AccessFinding(ROLE, AccessVerdict.WARNING, OF_READERS[rights])
        return AccessFinding(
            ROLE, AccessVerdict.SKIPPED if rights is Rights.UNKNOWN else AccessVerdict.WELL, ROLES[rights]
        )

    def _explained(self, error: RemotingError, node: str, missing_right: Message) -> Message:
        """Return the message of the error, or which right is missing. An endpoint has an account of its own."""
        if error.message.code != "windows-right-missing":
            return error.message
        return say("check-endpoint-right-missing", node=node) if self.settings.endpoint else missing_right


def _clock(tables: Tables, node: str, began: datetime, ended: datetime) -> AccessFinding:
    """Compare the time in the reply with the time during which the console waited for it."""
    try:
        at = datetime.fromisoformat(rows_of(tables, "begin")[0]["Time"])
        ahead_s = (at - ended).total_seconds()
        slow_s = (began - at).total_seconds()
    except LookupError, TypeError, ValueError:
        return AccessFinding(CLOCK, AccessVerdict.SKIPPED)
    if ahead_s > MAX_SKEW_SECONDS:
        return AccessFinding(CLOCK, AccessVerdict.WARNING, say("check-clock-fast", node=node, seconds=round(ahead_s)))
    if slow_s > MAX_SKEW_SECONDS:
        return AccessFinding(CLOCK, AccessVerdict.WARNING, say("check-clock-slow", node=node, seconds=round(slow_s)))
    return AccessFinding(CLOCK, AccessVerdict.WELL)
