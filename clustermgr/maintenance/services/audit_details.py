"""What the entries of a patching run or a validation say: its plan at the start, and its result at the end."""

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.validation.definition import Result
from clustermgr.maintenance.domain.validation.run import Validation
from clustermgr.maintenance.models import StoredRun
from clusters.domain import codec
from clusters.domain.audit.entry import time_text
from clusters.models import Node


def of_run(row: StoredRun, *, is_new: bool) -> dict[str, object]:
    """Return the details for a run that was just stored or has ended."""
    try:
        run = codec.decode(row.run)
    except codec.Unreadable:  # of another version
        return {"result": "unknown"}
    if isinstance(run, Run):
        names = dict(Node.objects.filter(cluster=row.cluster_id).values_list("key", "name"))
        return _plan(run, names) if is_new else _patched(run, names)
    if isinstance(run, Validation):
        return {"count": run.total, "disk": run.failover.name if run.failover else ""} if is_new else _validated(run)
    return {}


def _plan(run: Run, names: dict[str, str]) -> dict[str, object]:
    return {
        "nodes": [names.get(work.node, work.node) for work in run.nodes],
        "method": "command" if run.runs_command else "restart" if run.restarts else "wait",
        "values": [
            f"begins_at: {time_text(run.begins_at)}",
            f"at_once: {run.at_once}",
            f"unattended: {'yes' if run.unattended else 'no'}",
            f"fails_back: {'yes' if run.fails_back else 'no'}",
        ],
    }


def _patched(run: Run, names: dict[str, str]) -> dict[str, object]:
    results = [_result(work) for work in run.nodes]
    return {
        "result": "failed" if "failed" in results else "succeeded" if set(results) == {"patched"} else "incomplete",
        "nodes": [f"{names.get(work.node, work.node)}: {_result(work)}" for work in run.nodes],
    }


def _result(work: NodeWork) -> str:
    return "failed" if work.has_failed else "patched" if work.was_patched else "not patched"


def _validated(run: Validation) -> dict[str, object]:
    counts = {result.name.lower().replace("_", " "): run.count(result) for result in Result}
    worst = next((name for name in ("failed", "warning", "not run", "passed") if counts.get(name)), "unknown")
    return {
        "result": "cancelled" if run.cancelled else worst,
        "values": [f"{name}: {count}" for name, count in counts.items() if count],
    }
