"""For each open assumption of the product's table, under its name: what makes the opposite true in a lab."""

from collections.abc import Callable
from typing import Any

from tests.winlab.disagreeing import distortions
from tests.winlab.disagreeing.distortions import Distortion, blank, rows_changed
from tests.winlab.environment import manage_with_vmm
from tests.winlab.lab import Lab
from tests.winlab.server.server import ENDPOINT
from tests.winlab.tables.own_groups import POOL_GROUP

Switch = Callable[[Lab], object]
WRONG_STATE = 5023


def disagree(lab: Lab, *names: str) -> None:
    """Make these assumptions false, until the lab ends. Raises ValueError."""
    if unknown := [name for name in names if name not in SWITCHES]:
        raise ValueError(f"there is no switch {unknown[0]}; there are {', '.join(SWITCHES)}")
    with lab.present():
        for name in names:
            SWITCHES[name](lab)


def _set(**faults: Any) -> Switch:
    return lambda lab: lab.set(**faults)


def _adding(fault: str, *values: object) -> Switch:
    """Keeps what other switches have put into the list."""

    def switch(lab: Lab) -> None:
        for node in lab.nodes.values():
            setattr(node, fault, (*getattr(node, fault), *values))

    return switch


def _distorting(*changes: Distortion) -> Switch:
    return _adding("distortions", *changes)


def _refuse_without_codes(lab: Lab) -> None:
    lab.commands.omits_codes = True
    lab.commands.refused = {**lab.commands.refused, "Move-ClusterGroup": WRONG_STATE}


def _ignore_settings(lab: Lab) -> None:
    lab.commands.ignored = (*lab.commands.ignored, "Priority", "FailbackWindowStart", "FailbackWindowEnd")


def _refuse_logons(lab: Lab) -> None:
    """The second node always refuses, and each node for a minute after its start."""
    lab.set(refuses_after_boot_s=60)
    for node in list(lab.nodes.values())[1:2]:
        node.refuses_logons = True


def _end_sessions(lab: Lab) -> None:
    """Acts once, on the sessions that are open now."""
    for node in lab.nodes.values():
        node.lose_sessions()


def _speak_german(lab: Lab) -> None:
    if not lab.is_german:
        raise ValueError("the language cannot change in a running lab; start it with --disagree language")


def _only_own(node: Any, row: dict[str, Any]) -> dict[str, Any] | None:
    return {} if row["HostComputerSystemName"].lower() == node.name.lower() else None


def _other_statuses(_node: Any, row: dict[str, Any]) -> dict[str, Any]:
    """The documented values come as words, and the others with other numbers."""
    words = {"2": "OK", "3": "Degraded", "11": "In Service", "13": "Lost Communication"}
    return {
        "HealthStatus": {0: "Healthy", 1: "Warning", 2: "Unhealthy", 5: "Unknown"}[row["HealthStatus"]],
        "OperationalStatus": [words.get(status) or str(int(status) + 100) for status in row["OperationalStatus"]],
    }


SWITCHES: dict[str, Switch] = {
    "second-hop": _adding("needs_second_hop", "Move-ClusterVirtualMachineRole"),
    "starting-nodes": _adding("needs_second_hop", "Start-ClusterNode"),
    "subscription": _adding("failing", "Watch-WsfcCluster"),
    "notifications": _set(raises_events=False),
    "prompt-start": lambda lab: _distorting(distortions.late_moves())(lab),
    "error-codes": _refuse_without_codes,
    "stored-settings": _ignore_settings,
    "endpoint": _adding("denied_endpoints", ENDPOINT),
    "logons": _refuse_logons,
    "file-system": _set(hides_file_system=True),
    "full-language": _set(is_constrained=True),
    "quotas": _set(quota_fault=0x803381E4),
    "idle-sessions": _end_sessions,
    "namespaces": _adding("denied_namespaces", "root/cimv2"),
    "summaries": _set(has_summaries=False),
    "machine-rows": _adding("empty", "machines"),
    "role-names": manage_with_vmm,
    "domain": _set(is_in_workgroup=True),
    "edition": _set(is_azure_local=True),
    "fast-reads": _distorting(distortions.slow_reads),
    "machine-list": _distorting(rows_changed("machines", _only_own)),
    "event-ids": _distorting(rows_changed("log", lambda _node, row: {"Id": row["Id"] + 30_000})),
    "migration-status": _distorting(*(blank(table, "ResourceSpecificData1") for table in ("resources", "moves"))),
    "uptime": lambda lab: _distorting(distortions.uptime_per_host())(lab),
    "backup-status": _distorting(
        rows_changed(
            "machines",
            lambda _node, row: {"OperationalStatus": ["2"]} if "32776" in (row["OperationalStatus"] or ()) else {},
        )
    ),
    "checkpoint-types": _distorting(rows_changed("checkpoints", lambda _node, _row: {"SnapshotType": 1})),
    "counters": _distorting(
        *(rows_changed(table, lambda _node, row: {"Name": row["Name"][::-1]}) for table in ("diskload", "networkload"))
    ),
    "processor-load": _distorting(
        rows_changed("processorload", lambda node, row: {"LoadPercentage": row["LoadPercentage"] // node.item.cpus})
    ),
    "tpm": _distorting(blank("protectors", "Thumbprints")),
    "memory-demand": _distorting(rows_changed("machines", lambda _node, _row: {"MemoryAvailable": 2**31 - 1})),
    "listed-volumes": _distorting(
        rows_changed("resources", lambda _node, row: None if row["IsClusterSharedVolume"] else {})
    ),
    "newer-columns": _distorting(
        blank("nodes", "DrainErrorCode", "NodeFailbackStatus"), blank("rules", "SoftAntiAffinity")
    ),
    "language": _speak_german,
    "pool-rights": _adding("empty", "pools", "spaces", "physical"),
    "pool-statuses": _distorting(*(rows_changed(table, _other_statuses) for table in ("pools", "spaces", "physical"))),
    "pool-links": _distorting(blank("pooled", "Id"), blank("physical", "Nodes")),
    "pool-groups": _distorting(
        rows_changed("groups", lambda _node, row: None if row["GroupType"] == POOL_GROUP else {})
    ),
    "storage-maintenance": _adding("failing", "Set-WsfcStorageMaintenance", "units"),
    "disk-conversion": _adding("failing", "Convert-WsfcDisk"),
    "replica-times": _distorting(blank("replication", "LastReplicationTime", "TestTime")),
    "replica-actions": _adding("failing", "Set-WsfcReplication", "Start-WsfcTestFailover", "Stop-WsfcTestFailover"),
    "test-roles": lambda lab: setattr(lab.replicas, "adds_roles", False),
    "test-links": lambda lab: setattr(lab.replicas, "finds_tests_again", False),
    "update-task": _adding("failing", "Start-ScheduledTask"),
    "lasting-pause": _distorting(distortions.resuming_after_restart),
    "updating": _adding("failing", "Get-CauRun", "Get-CauReport", "Set-CauClusterRole"),
    "volume-state": _distorting(distortions.denied("Get-ClusterSharedVolumeState")),
    "reports": _adding("failing", "Get-WsfcScreen", "Get-WsfcClusterLog", "Test-WsfcCluster"),
}
