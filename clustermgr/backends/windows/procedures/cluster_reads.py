"""The complete read, which is the only one with nodes, networks and the quorum, and the checks that follow from it."""

from collections.abc import Callable

from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.actions import conditions, definition
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State

COMPLETE = (Read(Part.CLUSTER),)


def unmet(state: State, key: Key, *checks: definition.Check) -> Message:
    """Return the first of these conditions of actions that the object does not meet, or NOTHING."""
    return definition.first(*checks)(definition.ActionContext(state), key)


async def require(run: Run, refusal: Callable[[State], Message] = lambda state: NOTHING) -> str:
    """Read the cluster before the first call, and return its id. Raises Failed without quorum, or with the refusal."""

    async def find() -> tuple[Message, str]:
        view = await run.read(*COMPLETE)
        ids = (row.guid("Value") for row in view.records("cluster") if row.text("Name") == "Id")
        return unmet(view.state, CLUSTER, conditions.has_quorum) or refusal(view.state), next(ids, "")

    reason, identity = await run.step("refusal", find)
    if reason:
        raise Failed(reason)
    return identity


async def confirm(run: Run, is_reached: Callable[[View], bool]) -> None:
    """Read the cluster until it shows a changed setting. Raises Failed without quorum, or NoEffect."""

    def has_ended(view: View) -> bool:
        if not is_reached(view) and view.is_late and (reason := unmet(view.state, CLUSTER, conditions.has_quorum)):
            raise Failed(reason)
        return view.expect(is_reached(view))

    await run.wait("end", Check(has_ended, reads=COMPLETE))


async def set_and_read(run: Run, call: Call) -> None:
    """Send properties, which the module checks itself. If Windows refuses one, it has stored the others."""
    try:
        await run.send("set", call)
    except Declined:
        await run.read(*COMPLETE)
        raise
    await run.read(*COMPLETE)
