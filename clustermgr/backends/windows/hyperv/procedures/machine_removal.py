"""Deletes a virtual machine that is not a role. Its disks stay."""

from functools import partial
from itertools import count

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.endings import Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.placed_machines import read_machines
from clustermgr.backends.windows.hyperv.procedures.volume_files import LONG_SECONDS
from clusters.domain.messages import say

MAX_MOVES = 3


async def remove_machine(run: Run, name: str, uuid: str, node: str) -> None:
    """Delete the machine from this node, or from the one to which it has moved."""
    steps = pipeline(WsfcKind.MACHINE, uuid, "Remove-VM", Force=True, Confirm=False)
    for attempt in count(1):
        only = node
        try:
            await run.send(f"{name} {attempt}", Call(steps, node=node, limit_s=LONG_SECONDS))
        except Declined as declined:
            if declined.error_id != "WsfcNotOnThisNode":
                raise
            only = ""
        node = await run.step(f"{name} {attempt}: node", partial(_node_of, run, uuid, only))
        if not node:
            return
        if only or attempt == MAX_MOVES:
            raise Failed(say("windows-call-without-effect"))


async def _node_of(run: Run, uuid: str, only: str) -> str:
    """Return the node that has the machine, or "". One that is down may still have it."""
    return next((machine.node for machine in await read_machines(run, only) if machine.uuid == uuid), "")
