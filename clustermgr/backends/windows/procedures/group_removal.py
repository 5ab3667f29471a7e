"""Removes a group with its resources."""

from clustermgr.backends.windows.acting.calls import Call, Gate, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import achieve_removal
from clusters.domain.items import Role

REMOVAL_SECONDS = 300.0  # Windows first takes offline what is still online


async def remove_group(run: Run, role: str, gate: Gate | None = None) -> None:
    """Remove a role from the cluster, unless it is gone already. A virtual machine stays on its node."""
    steps = pipeline(WsfcKind.GROUP, role, "Remove-ClusterGroup", RemoveResources=True, Force=True, Confirm=False)
    is_gone = Check(lambda view: view.state.find(Role, role) is None, [role])
    await achieve_removal(run, f"removal of {role}", Call(steps, limit_s=REMOVAL_SECONDS, gate=gate), is_gone)
