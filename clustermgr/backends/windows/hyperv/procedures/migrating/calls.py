"""Sends `Move-ClusterVirtualMachineRole`. Some clusters accept it only in a session on the machine's owner node."""

from dataclasses import replace
from typing import Any

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check
from clustermgr.backends.windows.acting.endings import Declined
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.win32_reasons import OF_THE_CLUSTER, SECOND_HOP
from clustermgr.backends.windows.procedures.role_moves import MovePlan, has_left
from clusters.domain.items import Node, Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.values.role_statuses import LIVE_STATUSES

CMDLET = "Move-ClusterVirtualMachineRole"
NODE_PAUSED = 70
WRONG_STATE = 5023
WITHOUT_CREDENTIALS = frozenset({5, 1312, 1326})  # access denied, no logon session, logon failure
GONE = frozenset({"WsfcObjectNotFound", "ClusterObjectNotFound"})


async def send_migration(run: Run, plan: MovePlan, kind: str) -> None:
    """`kind`: "Live" or "Quick". Raises Declined."""
    role = plan.before.id
    node = run.original(Node, plan.target).name
    steps = pipeline(WsfcKind.GROUP, role, CMDLET, Node=node, MigrationType=kind, Wait=0)
    await _send(run, "migrate", Call(steps, once=True), role, has_left(plan.before))


async def send_live_migration(run: Run, plan: MovePlan) -> None:
    """Raises Declined. Windows has no error of its own for a missing second hop, so the remedy comes with several."""
    try:
        await send_migration(run, plan, "Live")
    except Declined as refusal:
        is_unexplained = is_about_the_session(refusal) and refusal.message.code.startswith("windows-refused-unknown")
        may_need_second_hop = refusal.win32 in WITHOUT_CREDENTIALS or is_unexplained
        if not may_need_second_hop or refusal.message.code == SECOND_HOP.code:
            raise
        message = say("second-hop-refused", why=to_parameter([refusal.message]))
        raise Declined(message, refusal.error_id, refusal.win32) from refusal


async def send_cancellation(run: Run, role: str) -> None:
    """Raises Declined, with WRONG_STATE if no migration can be cancelled."""
    has_ended = Check(lambda view: view.item(Role, role).status not in LIVE_STATUSES, [role])
    await _send(run, "cancel", Call(pipeline(WsfcKind.GROUP, role, CMDLET, Cancel=True, Wait=0)), role, has_ended)


def is_about_the_session(refusal: Declined) -> bool:
    """Return whether another node, or another cmdlet, may do what was refused."""
    return refusal.win32 not in OF_THE_CLUSTER and refusal.win32 != NODE_PAUSED and refusal.error_id not in GONE


async def _send(run: Run, name: str, call: Call, role: str, begun: Check[Any]) -> None:
    try:
        await run.send(name, call, begun)
    except Declined as refusal:
        if not is_about_the_session(refusal):
            raise
        await run.send(f"{name} on the owner", replace(call, owner_of=role), begun)
