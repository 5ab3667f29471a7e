"""The faults that take data out of an answer: empty tables, refused namespaces, and no summaries of machines."""

from tests.winlab import errors

VIRTUALIZATION = "root/virtualization/v2"
TABLES = {
    "root/MSCluster": (
        "nodes", "networks", "interfaces", "groups", "resources", "sites", "sets", "rules", "preferred", "types",
        "disks", "available", "moves",
    ),
    VIRTUALIZATION: ("guests", "jobs", "replication", "processorload"),
    "root/cimv2": ("computer", "diskload", "networkload", "freememory", "processors"),
    "root/Microsoft/Windows/Storage": ("pools", "repairs", "physical"),
    "root/Microsoft/Windows/SMB": ("shares",),
}  # fmt: skip
NAMESPACES = {table: namespace for namespace, tables in TABLES.items() for table in tables}


def with_gaps(node, results, is_local):
    """`is_local`: the table `machines` is that of the node, not that of the whole cluster."""
    return {
        table: _rows(node, table, rows, is_local) if isinstance(rows, list | tuple) else rows
        for table, rows in results.items()
    }


def _rows(node, table, rows, is_local):
    of_machines = VIRTUALIZATION if is_local else "root/HyperVCluster/v2"
    if (of_machines if table == "machines" else NAMESPACES.get(table)) in node.denied_namespaces:
        return errors.wmi_denied(node.lab.is_german)
    if table in node.empty:
        return []
    if table == "machines" and not node.has_summaries:  # on its own node, the module then asks Get-VM
        return [row._replace(GuestOperatingSystem=None, ReplicationState=None) for row in rows] if is_local else []
    return rows
