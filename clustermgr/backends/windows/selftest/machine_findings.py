"""Whether the sources for virtual machines are complete. Microsoft does not document this."""

from collections.abc import Iterator

from clustermgr.backends.windows.hyperv.processor_use import by_machine
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.selftest.measurements import Measurements, Visit, plain_id
from clustermgr.backends.windows.state.records import Record, records_of
from clustermgr.backends.windows.tables import Row, incomplete_tables
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import say

RUNNING = 2  # EnabledState
VARYING = frozenset({"ProcessorLoad", "MemoryAvailable", "Heartbeat", "ApplicationHealth", "GuestOperatingSystem"})
"""Columns that can be empty in one read of a running machine, and filled in the next."""
LEAST_LOAD = 5  # percent of a node; with less, any two figures are close
LOAD_FACTOR = 2  # the use can change this much between two reads


def machine_list_finding(measurements: Measurements, main: Visit) -> AccessFinding:
    """Compare root/HyperVCluster/v2 of one node with the cluster, and with what each node says about its machines."""
    call = main.call(Part.MACHINES)
    check = "machine-list"
    expected = {plain_id(row["VmID"]) for row in measurements.rows("parameters") if row.get("VmID")}
    if not expected:
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-no-machines"))
    if call is None or "machines" not in call.tables:
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-nothing-read"))
    if call.tables["machines"].values is None:
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-machine-list-absent"))
    listed = {plain_id(row.get("Name")): row for row in call.tables["machines"].rows()}
    if missing := expected - listed.keys():
        return AccessFinding(
            check, AccessVerdict.WARNING, say("self-test-machines-missing", missing=len(missing), total=len(expected))
        )
    pairs = [
        (listed[plain_id(row.get("Name"))], row)
        for visit in measurements.visits
        for row in visit.rows(Part.LOCAL_MACHINES, "machines")
        if plain_id(row.get("Name")) in listed
    ]
    if columns := _unfilled_columns(pairs):
        return AccessFinding(
            check, AccessVerdict.WARNING, say("self-test-machines-unfilled", columns=", ".join(columns))
        )
    verdict = AccessVerdict.WELL if pairs else AccessVerdict.SKIPPED
    return AccessFinding(check, verdict, say("self-test-machines-complete", total=len(expected), compared=len(pairs)))


def migration_finding(measurements: Measurements) -> AccessFinding:
    """Return whether the resources of machines have the number that says what Windows does with them."""
    resources = measurements.machine_resources()
    check = "migration-status"
    if not resources:
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-no-machines"))
    if not any(str(row.get("ResourceSpecificData1")).isdecimal() for row in resources):
        return AccessFinding(check, AccessVerdict.WARNING, say("self-test-migration-status-missing"))
    if measurements.migrations or (measurements.main and measurements.main.rows(Part.MOVES, "moves")):
        return AccessFinding(check, AccessVerdict.WELL, say("self-test-migration-seen"))
    return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-no-migration"))


def counter_finding(visit: Visit) -> AccessFinding:
    """Return whether the performance counters of a node have the names by which the console finds their machines."""
    if not all((call := visit.call(part)) and not call.error for part in (Part.HOST, Part.LOAD)):
        return AccessFinding("counters", AccessVerdict.SKIPPED, say("self-test-nothing-read"))
    running = {
        plain_id(row.get("Name")) for row in visit.rows(Part.HOST, "machines") if row.get("EnabledState") == RUNNING
    }
    drives, adapters = (
        [row for row in visit.rows(Part.HOST, table) if plain_id(row.get("VMId")) in running]
        for table in ("drives", "adapters")
    )
    wanted = [str(row["Path"]).replace("\\", "-") for row in drives if row.get("Path")]
    wanted += ["_" + str(row.get("Id")).removeprefix("Microsoft:").replace("\\", "--") for row in adapters]
    names = [
        str(row.get("Name")).casefold() for table in ("diskload", "networkload") for row in visit.rows(Part.LOAD, table)
    ]
    found = sum(any(name.endswith(end) for name in names) for end in map(str.casefold, wanted))
    if not wanted:
        return AccessFinding("counters", AccessVerdict.SKIPPED, say("self-test-no-running-machine"))
    if found < len(wanted):
        return AccessFinding(
            "counters", AccessVerdict.WARNING, say("self-test-counters-missing", found=found, total=len(wanted))
        )
    return AccessFinding("counters", AccessVerdict.WELL, say("self-test-counters-found", total=len(wanted)))


def processor_load_finding(visit: Visit) -> AccessFinding:
    """Return both figures of Hyper-V for the machines' share of a node's processors, and whether they agree."""
    check = "processor-load"
    hosts = _records(visit, Part.HOST, "host")
    cpus = hosts[0].number("LogicalProcessorCount") if hosts else None
    if not cpus or not all((call := visit.call(part)) and not call.error for part in (Part.LOCAL_MACHINES, Part.LOAD)):
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-nothing-read"))
    running = [row for row in _records(visit, Part.LOCAL_MACHINES, "machines") if row.code("EnabledState") == RUNNING]
    if not running:
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-no-running-machine"))
    shares = [row.number("ProcessorLoad") for row in running]
    percentages = by_machine(_records(visit, Part.LOAD, "processorload"))
    if (call := visit.call(Part.LOAD)) and "processorload" in incomplete_tables(call.tables):
        percentages = {}  # the missing processors may be the busy ones
    loads = [load for row in running for load in percentages.get(row.guid("Name"), [None])]
    coarse = sum(filter(None, shares))
    exact = round(sum(filter(None, loads)) / cpus)
    figures = {"coarse": "?" if None in shares else coarse, "exact": "?" if None in loads else exact}
    if None in shares or None in loads:
        return AccessFinding(check, AccessVerdict.WARNING, say("self-test-processor-load-missing", **figures))
    # Rounding can hide up to 1 % of each machine, but it adds at most 0.5 %, and nothing to a share of 0.
    least = sum(share - 0.5 for share in shares if share)
    if least > LOAD_FACTOR * exact + LEAST_LOAD or exact > LOAD_FACTOR * coarse + len(running) + LEAST_LOAD:
        return AccessFinding(check, AccessVerdict.WARNING, say("self-test-processor-load-differs", **figures))
    if min(coarse, exact) < LEAST_LOAD:
        return AccessFinding(check, AccessVerdict.SKIPPED, say("self-test-processor-load-low", **figures))
    return AccessFinding(check, AccessVerdict.WELL, say("self-test-processor-load-agrees", **figures))


def tpm_findings(visit: Visit) -> Iterator[AccessFinding]:
    """Yield whether a node has the certificates that the TPMs of its own machines name, if there are any."""
    present = {row.get("Thumbprint") for row in visit.rows(Part.HOST, "certificates") if row.get("HasPrivateKey")}
    needed = [row.get("Thumbprints") for row in visit.rows(Part.HOST, "protectors") if row.get("TpmEnabled")]
    found = sum(present.issuperset(thumbprints) for thumbprints in needed if thumbprints)
    if needed:
        verdict = AccessVerdict.WELL if found == len(needed) else AccessVerdict.WARNING
        yield AccessFinding("tpm", verdict, say("self-test-tpm-found", found=found, total=len(needed)))


def _records(visit: Visit, part: Part, table: str) -> list[Record]:
    call = visit.call(part)
    return records_of(call.tables[table]) if call and table in call.tables else []


def _unfilled_columns(pairs: list[tuple[Row, Row]]) -> list[str]:
    """Return the columns that are empty in the cluster's list, although the node of the machine has a value."""
    same_state = [
        (listed, own) for listed, own in pairs if listed.get("EnabledState") in (None, own.get("EnabledState"))
    ]
    empty = {column for listed, own in same_state for column in own if own[column] and listed.get(column) is None}
    sometimes_filled = {column for listed, _own in pairs for column in VARYING if listed.get(column) is not None}
    return sorted(empty - sometimes_filled)
