"""Starts Cluster-Aware Updating in its clustered role. The operation ends when the run has begun."""

from functools import partial

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed, Unknown
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import require
from clustermgr.backends.windows.state.editions import windows_update_refusal
from clusters.domain.commands import StartUpdating
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.updating import HAS_ROLE

# Not Invoke-CauRun: it would lead the run from the console's session, and reach all nodes as its account.
START = Call((step("Set-CauClusterRole", UpdateNow=True, Force=True, Confirm=False), NO_OUTPUT), once=True, limit_s=300)
BEGUN = say("updating-has-begun")
UNREAD = say("updating-begin-unread")


def without_role(state: State) -> Message:
    return NOTHING if HAS_ROLE in state.cluster.remarks else say("updating-needs-role")


@handles(StartUpdating, limit=lambda state: windows_update_refusal(state) or without_role(state))
async def start_updating(run: Run, command: StartUpdating) -> Message:
    await require(run, without_role)
    was_running, last_report = await run.step("before", partial(_before, run))
    if was_running:
        raise Failed(say("updating-already-runs"))

    def has_arrived(view: View) -> bool:
        if (seen := _seen(view, last_report)) == UNREAD and view.waited_s >= run.timing.unanswered_s:
            raise Unknown(say("outcome-unknown"))
        return seen == BEGUN

    def result(view: View) -> Message:
        seen = _seen(view, last_report)
        if not seen and view.waited_s >= run.timing.join_s:
            raise Failed(say("updating-has-not-begun"))
        return NOTHING if seen == UNREAD and view.waited_s < run.timing.unanswered_s else seen

    with run.updating.following():
        await run.send("start", START, Check(has_arrived))
        return await run.wait("end", Check(result))


async def _before(run: Run) -> tuple[bool, str | None]:
    """Return whether a run is in progress, and the start of the last one: "" for none, None if that is unknown."""
    with run.updating.following():
        found = await run.updating.check()
    if found.report_error:
        return found.is_running, None
    return found.is_running, str(found.report.started_at) if found.report else ""


def _seen(view: View, last_report: str | None) -> Message:
    """Return BEGUN, UNREAD, or NOTHING for no run. A run without updates may end between two checks."""
    found = view.state.cluster.updating
    if found is None or found.error:
        return UNREAD
    has_new_report = found.report is not None and last_report not in (None, str(found.report.started_at))
    return BEGUN if found.is_running or has_new_report else NOTHING
