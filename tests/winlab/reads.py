"""The functions of the module WsfcConsole that read, with the order of their tables and the ways in which they fail."""

import json
from collections.abc import Collection, Iterator, Mapping
from typing import TYPE_CHECKING, Any

from tests.winlab import errors, ids, parts
from tests.winlab.server.output import Error, Pause, net_object
from tests.winlab.shutdowns import shutdown_rows
from tests.winlab.tables.columns import ROW, Rows, texts_of, time_text
from tests.winlab.tables.gaps import VIRTUALIZATION, with_gaps
from tests.winlab.tables.machines import machines_on, summaries
from tests.winlab.tables.pools import disk_tables, pool_tables, unit_tables
from tests.winlab.tables.replication import replications
from tests.winlab.versions import W2016
from tests.winlab.win32 import text_of

if TYPE_CHECKING:
    from tests.winlab.node import LabNode

Results = Mapping[str, Rows | Error]
"""For each table its rows, or why it cannot be read."""

REQUIRED = frozenset({"cluster", "nodes", "networks", "interfaces", "groups", "resources", "parameters", "members"})
"""An error in these ends the call. One in another table becomes a row of the table `problems`."""
OF_THE_CLUSTER = ("Cluster", "Roles", "Storage", "Machines", "Moves")
OF_HYPERV = ("Machines", "LocalMachines", "Jobs")
HANGING_SECONDS = 0.05


def snapshot(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    wanted, names = _list(parameters.get("Part", ["Cluster", "Storage", "Machines"])), _list(parameters.get("Group"))
    yield from obstacles(node, "Get-WsfcSnapshot")
    results: dict[str, Rows | Error] = {}
    with node.lab.present():
        begin = _begin(node)
        if names and "Moves" not in wanted:
            results |= (
                {"groups": error} if (error := _refusal(node, "Cluster")) else parts.tables_of_groups(node, names)
            )
            results |= {"machines": error} if (error := _refusal(node, "Machines")) else {}
        else:
            for part in (part for part in parts.PARTS if part in wanted):
                error = _refusal(node, part)
                results |= dict.fromkeys(parts.PARTS[part], error) if error else parts.part_tables(node, part, names)
    yield from begin
    yield from _answer(node, with_gaps(node, results, is_local="LocalMachines" in wanted))


def machine(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    yield from obstacles(node, "Get-WsfcMachine")
    if "hyperv" in node.denied or VIRTUALIZATION in node.denied_namespaces:
        raise errors.hyperv_denied(node.lab.is_german)
    identity, results = parameters.get("Id", ""), None
    with node.lab.present():
        begin = _begin(node)
        if not identity:
            results = parts.parent_tables(node) if parameters.get("Files") else parts.tables_of_host(node)
        for vm in machines_on(node.lab.view, node.id) if identity else ():
            if ids.machine_id(vm) == ids.plain(identity):
                results = parts.tables_of_machine(node, vm, bool(parameters.get("Files")))
                if parameters.get("Monitored"):
                    results = parts.monitored_tables(vm)
    yield from begin
    if results is None:
        raise errors.of_module("WsfcNotOnThisNode", f"This node has no Machine with the id '{identity}'.", identity)
    yield from _answer(node, with_gaps(node, results, is_local=True))


def replication(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    yield from obstacles(node, "Get-WsfcReplication")
    identity, view = ids.plain(parameters.get("Id", "")), node.lab.view
    with node.lab.present():
        found = [vm for vm in machines_on(view, node.id) if identity in ("", ids.machine_id(vm))]
        begin, error = _begin(node), _refusal(node, "LocalMachines")
        results = {"machines": error or summaries(view, found), "replication": error or replications(view, found)}
    yield from begin
    if identity and not found:
        raise errors.of_module("WsfcNotOnThisNode", f"This node has no Machine with the id '{identity}'.", identity)
    yield from _answer(node, with_gaps(node, results, is_local=True))


def pool(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    yield from obstacles(node, "Get-WsfcPool")
    with node.lab.present():
        if error := _refusal(node, "Cluster"):
            raise error
        tables = unit_tables if parameters.get("Units") else disk_tables if parameters.get("Disks") else pool_tables
        begin, results = _begin(node), tables(node.lab.view)
    yield from begin
    yield from _answer(node, with_gaps(node, results, is_local=False))


def log(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    name, limits = parameters["Log"], {"After": 0, "Max": 1000, "Hours": 24}
    yield from obstacles(node, "Get-WsfcLog")
    if "logs" in node.denied:
        yield from texts_of("log", [])
        raise errors.log_denied(node.lab.is_german, name)
    with node.lab.present():
        rows = node.logs[name].read(node.now(), *(int(parameters.get(key, usual)) for key, usual in limits.items()))
    yield from texts_of("log", rows)


def shutdowns(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    yield from obstacles(node, "Get-WsfcShutdown")
    if "logs" in node.denied:
        raise errors.log_denied(node.lab.is_german, "System")
    with node.lab.present():
        answer = tables(node, {"shutdowns": list(shutdown_rows(node, int(parameters["Hours"])))})
    yield from answer


def error_texts(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    yield from obstacles(node, "Get-WsfcErrorText")
    rows = [[code, text_of(code, node.lab.is_german)] for code in parameters["Code"]]
    yield json.dumps({"table": "texts", "columns": ["Code", "Text"], "rows": rows})


def volume_states(node: LabNode, parameters: Mapping[str, Any]) -> Iterator[Any]:
    if error := _refusal(node, "Storage"):
        raise error
    with node.lab.present():
        rows = parts.part_tables(node, "Storage", [])["access"] or ()
    for row in rows:
        yield net_object("Microsoft.FailoverClusters.PowerShell.ClusterSharedVolumeStateInfo", row.Name)


READS = {
    "Get-WsfcSnapshot": snapshot, "Get-WsfcMachine": machine, "Get-WsfcLog": log, "Get-WsfcErrorText": error_texts,
    "Get-ClusterSharedVolumeState": volume_states, "Get-WsfcPool": pool, "Get-WsfcReplication": replication,
    "Get-WsfcShutdown": shutdowns,
}  # fmt: skip


def tables(node: LabNode, results: Results) -> list[str]:
    """Return a whole answer at once. Tests can let its tables fail, but not hang."""
    return [*_begin(node), *_answer(node, results)]


def obstacles(node: LabNode, name: str) -> Iterator[Pause]:
    """Wait while a test lets this table or function hang. Raises Error if a test lets it fail."""
    while name in node.hanging:
        yield Pause(HANGING_SECONDS)
    if name in node.failing:
        raise errors.wmi_failed(node.lab.is_german)


def _refusal(node: LabNode, part: str) -> Error | None:
    german = node.lab.is_german
    if part == "Machines" and node.lab.view.build < W2016:  # there is no such class
        return None
    if part in OF_THE_CLUSTER and not node.is_member:
        return errors.service_stopped(german)
    if part in OF_THE_CLUSTER and "cluster" in node.denied:
        return errors.cluster_denied(german)
    return errors.wmi_denied(german) if part in OF_HYPERV and "hyperv" in node.denied else None


def _begin(node: LabNode) -> Iterator[str]:
    row = ROW["begin"](time_text(node.now()), node.name.upper(), node.powershell, node.module_version)
    return texts_of("begin", [row])


def _answer(node: LabNode, results: Results) -> Iterator[Any]:
    problems = []
    for table, rows in results.items():
        try:
            yield from obstacles(node, table)
            if isinstance(rows, Error):
                raise rows
        except Error as error:
            if table in REQUIRED or error.error_id == "PipelineStopped":
                raise
            problems.append(ROW["problems"](table, error.error_id, error.text))
        else:
            yield from texts_of(table, rows)
    yield from texts_of("problems", problems)
    yield from texts_of("end", [ROW["end"](time_text(node.now()))])


def _list(value: str | Collection[str] | None) -> list[str]:
    return [value] if isinstance(value, str) else list(value or ())
