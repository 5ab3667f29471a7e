"""Whether the console understands what a cluster reports about its storage pools."""

from collections.abc import Iterator

from clustermgr.backends.windows.reads import OF_POOLS
from clustermgr.backends.windows.remoting.causes import shortened
from clustermgr.backends.windows.selftest.measurements import MeasuredCall, Measurements, Visit
from clustermgr.backends.windows.state.pools.identities import storage_id
from clustermgr.backends.windows.state.pools.meanings import status_of
from clustermgr.backends.windows.state.records import Record, records_of
from clustermgr.backends.windows.tables import Tables, incomplete_tables, rows_of
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.pools.states import StorageStatus


def pool_findings(visit: Visit) -> Iterator[AccessFinding]:
    """Yield nothing without a pool, or if a read has failed: that has its own result."""
    calls = [call for part in OF_POOLS if (call := visit.call(part)) and not call.error]
    if len(calls) == len(OF_POOLS):
        problem = _problem({name: table for call in calls for name, table in call.tables.items()})
        verdict = AccessVerdict.WARNING if problem else AccessVerdict.WELL
        yield AccessFinding("pool-contents", verdict, problem or say("self-test-pools-linked"))


def scale_unit_findings(measurements: Measurements) -> Iterator[AccessFinding]:
    """Yield whether storage maintenance mode would find each node, so that a patching run is not the first to try."""
    if call := measurements.scale_units:
        problem = _scale_unit_problem(call, [str(row.get("Name")) for row in measurements.rows("nodes")])
        verdict = AccessVerdict.WARNING if problem else AccessVerdict.WELL
        yield AccessFinding("scale-units", verdict, problem or say("self-test-scale-units"))


def _scale_unit_problem(call: MeasuredCall, nodes: list[str]) -> Message:
    if call.error:
        return say("self-test-scale-units-not-asked", why=to_parameter((call.error.message,)))
    if reason := incomplete_tables(call.tables).get("units"):
        return say("self-test-scale-units-fail", reason=shortened(reason))
    units = [str(row.get("FriendlyName")).partition(".")[0].casefold() for row in rows_of(call.tables, "units")]
    missing = [node for node in nodes if units.count(node.casefold()) != 1]
    return say("self-test-scale-units-missing", names=shortened(", ".join(missing))) if missing else NOTHING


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
