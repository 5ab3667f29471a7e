"""Results that the lab cannot produce, from tables that the module has written in a real PowerShell."""

import json
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.selftest.machine_findings import (
    counter_finding,
    machine_list_finding,
    migration_finding,
    processor_load_finding,
)
from clustermgr.backends.windows.selftest.measurements import MeasuredCall, Measurements, Visit
from clustermgr.backends.windows.selftest.node_reader import _with_short_log
from clustermgr.backends.windows.selftest.read_findings import read_finding
from clustermgr.backends.windows.tables import Table, parse_tables
from clusters.contract.access_checks import AccessVerdict
from clusters.domain.messages import say
from clusters.presenters.words.sentences import sentence

FILES = {
    Part.CLUSTER: "snapshot-small", Part.MACHINES: "snapshot-small", Part.LOCAL_MACHINES: "snapshot-small",
    Part.MOVES: "moves", Part.HOST: "machines-of-node", Part.LOAD: "load", Part.GROUPS: "groups",
}  # fmt: skip


def call_of(part, seconds=0.25):
    tables = json.loads((Path(__file__).parent.parent / "rows" / f"{FILES[part]}.json").read_text(encoding="utf-8"))
    return MeasuredCall(Read(part), datetime.now(UTC), seconds, parse_tables(map(json.dumps, tables)))


@pytest.fixture
def seen():
    visit = Visit("N1", calls=[call_of(part) for part in FILES])
    return Measurements(parse_options({"user": "a", "nodes": {"N1": {}}}), [visit], main=visit)


def empty(visit, part, table, column):
    fill(visit, part, table, column, None)


def fill(visit, part, table, column, value):
    found = visit.call(part).tables[table]
    for values in found.values:
        values[found.columns.index(column)] = value


def test_slow_read_is_a_warning():
    assert sentence(read_finding(call_of(Part.LOAD), has_machines=True).message) == "8 rows in 250 ms."
    assert read_finding(call_of(Part.CLUSTER, 3), has_machines=True).verdict is AccessVerdict.WELL
    assert read_finding(call_of(Part.GROUPS, 3), has_machines=True).verdict is AccessVerdict.WARNING


def test_rows_of_a_log_are_counted_also_if_they_are_not_kept():
    log = Table("log", ("RecordId",), [[number] for number in range(1000)])
    call = _with_short_log(MeasuredCall(Read(Part.LOG, log="System"), datetime.now(UTC), 2, {"log": log}))
    assert call.tables["log"].values == log.values[-100:]
    assert sentence(read_finding(call, has_machines=True).message) == "1000 rows in 2 s."


def test_hyper_v_is_only_needed_for_virtual_machines():
    error = CallRefused(say("windows-command-missing", node="N1", command="Get-VMHost"), "CommandNotFoundException")
    call = replace(call_of(Part.HOST), tables={}, error=error)
    assert read_finding(call, has_machines=False).verdict is AccessVerdict.SKIPPED
    assert read_finding(call, has_machines=True).verdict is AccessVerdict.FAILED


def test_machines_that_the_list_of_the_cluster_lacks_are_counted(seen):
    assert machine_list_finding(seen, seen.main).message == say("self-test-machines-complete", total=5, compared=5)
    del seen.main.call(Part.MACHINES).tables["machines"].values[:2]
    assert machine_list_finding(seen, seen.main).message == say("self-test-machines-missing", missing=2, total=5)


def test_columns_that_only_the_nodes_fill_are_named(seen):
    for column in ("MemoryUsage", "Heartbeat"):
        empty(seen.main, Part.MACHINES, "machines", column)
    expected = say("self-test-machines-unfilled", columns="Heartbeat, MemoryUsage")
    assert machine_list_finding(seen, seen.main).message == expected


def test_status_of_migrations_must_be_readable(seen):
    assert migration_finding(seen).message == say("self-test-migration-seen")
    empty(seen.main, Part.CLUSTER, "resources", "ResourceSpecificData1")
    assert migration_finding(seen).message == say("self-test-migration-status-missing")


@pytest.mark.parametrize(("of_host", "each", "code", "exact", "verdict"), [
    (6, 100, "agrees", 6, AccessVerdict.WELL),
    (0, 5, "low", 0, AccessVerdict.SKIPPED),
    (100, 100, "differs", 6, AccessVerdict.WARNING),
    (6, None, "missing", "?", AccessVerdict.WARNING),
])  # fmt: skip
def test_both_processor_figures_are_reported(seen, of_host, each, code, exact, verdict):
    """One machine with 4 processors, on a node with 64."""
    del seen.main.call(Part.LOCAL_MACHINES).tables["machines"].values[1:]
    fill(seen.main, Part.LOCAL_MACHINES, "machines", "ProcessorLoad", of_host)
    fill(seen.main, Part.LOAD, "processorload", "LoadPercentage", each)
    finding = processor_load_finding(seen.main)
    assert finding.message == say(f"self-test-processor-load-{code}", coarse=of_host, exact=exact)
    assert finding.verdict is verdict


@pytest.mark.parametrize(("shares", "each", "code"), [
    ([1] * 15, 0, "differs"),
    ([2] * 5 + [1] * 5 + [0] * 30, 0, "differs"),
    ([1] * 40, 33, "agrees"),  # each has 0.52 % of the node, rounded up
    ([1] * 4 + [0] * 96, 1, "low"),
    ([0] * 40, 60, "low"),  # each has 0.94 %, cut off
    ([0] * 40, 100, "differs"),
])  # fmt: skip
def test_only_rounding_excuses_a_difference_of_the_processor_figures(seen, shares, each, code):
    """Machines with one processor, on a node with 64."""
    names = [f"5c0ffee1-1234-4abc-8def-{number:012}" for number in range(len(shares))]
    machines = [[name, 2, share] for name, share in zip(names, shares, strict=True)]
    columns = ("Name", "EnabledState", "ProcessorLoad")
    seen.main.call(Part.LOCAL_MACHINES).tables["machines"] = Table("machines", columns, machines)
    loads = [[name, each] for name in names]
    seen.main.call(Part.LOAD).tables["processorload"] = Table("processorload", ("SystemName", "LoadPercentage"), loads)
    assert processor_load_finding(seen.main).message.code == f"self-test-processor-load-{code}"


def test_half_a_table_of_processors_is_not_compared(seen):
    del seen.main.call(Part.LOCAL_MACHINES).tables["machines"].values[1:]
    seen.main.call(Part.LOAD).tables["problems"] = Table(
        "problems", ("Table", "Message"), [["processorload", "Quota violation"]]
    )
    assert processor_load_finding(seen.main).message.code == "self-test-processor-load-missing"


def test_a_missing_processor_figure_is_shown_as_unknown(seen):
    del seen.main.call(Part.LOAD).tables["processorload"]
    assert "7 % of the node according to ProcessorLoad, and ? %" in sentence(processor_load_finding(seen.main).message)


def test_counters_with_other_names_are_noticed(seen):
    assert counter_finding(seen.main).message == say("self-test-counters-found", total=2)
    empty(seen.main, Part.LOAD, "diskload", "Name")
    assert counter_finding(seen.main).message == say("self-test-counters-missing", found=1, total=2)
