"""Whether the console understands what a cluster reports about its storage pools."""

from collections.abc import Iterator

from clustermgr.backends.windows.reads import OF_POOLS
from clustermgr.backends.windows.selftest.measurements import Visit
from clustermgr.backends.windows.state.pools.identities import storage_id
from clustermgr.backends.windows.state.pools.meanings import status_of
from clustermgr.backends.windows.state.records import Record, records_of
from clustermgr.backends.windows.tables import Tables
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.states import StorageStatus


def pool_findings(visit: Visit) -> Iterator[AccessFinding]:
    """Yield nothing without a pool, or if a read has failed: that has its own result."""
    calls = [call for part in OF_POOLS if (call := visit.call(part)) and not call.error]
    if len(calls) == len(OF_POOLS):
        problem = _problem({name: table for call in calls for name, table in call.tables.items()})
        verdict = AccessVerdict.WARNING if problem else AccessVerdict.WELL
        yield AccessFinding("pool-contents", verdict, problem or say("self-test-pools-linked"))


def _problem(tables: Tables) -> Message:
    def rows(*names: str) -> list[Record]:
        return [row for name in names if name in tables for row in records_of(tables[name])]

    if not all(map(rows, ("pools", "spaces", "physical"))):
        return say("windows-pool-not-listed")
    working = (row for row in rows("physical") if status_of(row) == (StorageStatus.OK,))
    linked = {*map(storage_id, rows("pooled"))} & {*map(storage_id, rows("spaces"))}
    if not linked or not all(row.texts("Nodes") for row in working):
        return say("self-test-pools-unlinked")
    statuses = {status for row in rows("pools", "spaces", "physical") for status in status_of(row)}
    return say("self-test-pool-status-unknown") if statuses.difference(StorageStatus) else NOTHING
