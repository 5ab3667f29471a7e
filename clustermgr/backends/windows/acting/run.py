"""The steps that a procedure can take. Each has a name, which is unique within its command."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Any, cast

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.checks import Check, View, existing
from clustermgr.backends.windows.acting.endings import Declined, Ended, Failed, Unknown, Unread
from clustermgr.backends.windows.acting.inspector import MAX_FAILURES, Inspector
from clustermgr.backends.windows.acting.job import Job
from clustermgr.backends.windows.acting.refusals import explain
from clustermgr.backends.windows.acting.sender import Sender, Unanswered
from clustermgr.backends.windows.acting.temporary import TemporaryChange, TemporaryChanges, entry_name
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.reads import Read
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost
from clustermgr.backends.windows.remoting.file_parts import FilePart
from clustermgr.backends.windows.state.records import guid
from clusters.contract.access_checks import Secrets
from clusters.domain.items import Item, Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.requests.harm_gate import FRESH_FOR
from clusters.domain.requests.last_comparison import unconfirmed_refusal
from clusters.domain.state import State
from clusters.domain.values.impact import Impact

MAX_TRIES = 3  # of a call that may be repeated, and gets no answer
QUEUED = 5959  # Win32: the cluster has accepted the call, and carries it out later


class _OldProof(Exception):
    """A call has waited so long for its turn that it must pass its gate again."""


class Run:
    """One command in progress. What a step returns is stored: plain values, times, items, messages, and tuples and
    dictionaries of these."""

    def __init__(
        self,
        job: Job,
        jobs: Collection[Job],
        inspector: Inspector,
        sender: Sender,
        timing: Timing,
        guest_password: Secrets,
        temporary: TemporaryChanges,
    ) -> None:
        self.guest_password = guest_password  # never return it from a step
        self.report = job.report
        self.save_report = job.save_report
        self.cleaning_up = job.cleaning_up
        self.was_interrupted = job.was_interrupted  # by a restart of the console, after its first call
        self.own_moves = inspector.own_moves
        self.log_reads = inspector.log_reads
        self.read_log = inspector.read_log
        self.updating = inspector.updating
        self._job = job
        self._journal = job.journal
        self._jobs = jobs
        self._inspector = inspector
        self._sender = sender
        self._timing = timing
        self._temporary = temporary
        self._temporary_by_call: dict[str, TemporaryChange] = {}
        self._called_at = clock.monotonic()

    @property
    def state(self) -> State:
        """The latest state. After a restart it may already show the effects of later steps."""
        return self._inspector.state

    @property
    def timing(self) -> Timing:
        return self._timing

    @property
    def is_cancel_requested(self) -> bool:
        return self._journal.is_cancel_requested

    @property
    def has_begun(self) -> bool:
        """Whether a call may have changed the cluster."""
        return self._job.has_begun

    @property
    def confirmed(self) -> Impact | None:
        return self._journal.confirmed

    def require_confirmed(self) -> None:
        """Raise Failed if the command would now do more than was confirmed. Every first call checks this itself."""
        if difference := unconfirmed_refusal(self.confirmed, self._job.command, self.state):
            raise Failed(difference)

    def steps_of_others(self, name: str, *, until: str) -> list[Any]:
        """Return the results of a step in the other commands in progress that have not ended the step `until`."""
        journals = (job.journal for job in self._jobs if job is not self._job and not job.journal.end)
        return [other.get(name) for other in journals if name in other.values and until not in other.values]

    def has_sent(self, name: str) -> bool:
        """Return whether the call with this name has left already."""
        return name in self._journal.sent or name in self._journal.values

    def remembers(self, name: str) -> bool:
        """Return whether the step with this name has a result."""
        return name in self._journal.values

    def original[Found: Item](self, kind: type[Found], identity: str) -> Found:
        """Return an item as it was at the first call of this method. Raises Failed if there was none."""
        return self.remember(f"{kind.kind} {identity}", lambda: existing(self.state, kind, identity))

    def remember[T](self, name: str, decide: Callable[[], T]) -> T:
        """Return what `decide` returned the first time."""
        journal = self._journal
        return cast(T, journal.get(name) if name in journal.values else journal.put(name, decide()))

    async def step[T](self, name: str, find: Callable[[], Awaitable[T]]) -> T:
        """Return what `find` returned the first time. Use it for reads and checks that later steps would change."""
        journal = self._journal
        return cast(T, journal.get(name) if name in journal.values else journal.put(name, await find()))

    def forget(self, *names: str) -> None:
        """Let these steps be taken again. Their calls must have ended."""
        for name in names:
            self._journal.values.pop(name, None)

    async def save(self) -> None:
        """Store the steps now. Otherwise they are stored with the next call."""
        await self._job.save()

    def mark_temporary(self, change: TemporaryChange, *calls: str) -> None:
        """Store the change before a call with one of these names leaves. It is then restored however the run ends."""
        self._temporary_by_call.update(dict.fromkeys(calls, change))

    @asynccontextmanager
    async def restoring(self, change: TemporaryChange) -> AsyncIterator[None]:
        """Let the block restore a change, also if the operation is overdue. If it fails, the `Restorer` continues."""
        with self.cleaning_up():
            yield
        await self._temporary.remove(entry_name(self._job.key, change))

    async def adopt(self, name: str) -> None:
        """Store that the command follows work that somebody else has begun, as if it had sent the call itself."""
        if name not in self._journal.sent:
            await self._job.note_sending(name, True)

    async def group_name(self, group: str) -> str:
        """Return the name of a group as Windows has it, for parameters. Items have a form that is safe to show."""
        return await self._inspector.group_name(group)

    async def show_monitored(self, role: str, services: tuple[str, ...]) -> None:
        """Put what the guest has answered into the state."""
        await self._inspector.show_monitored(role, services)

    async def read(self, *reads: Read, roles: tuple[str, ...] = ()) -> View:
        """Read the groups with these ids, then the rest. Not stored. Raises Unread."""
        return await self._look(Check(bool, roles, reads))

    async def search(self) -> View:
        """Read the cluster, also if no node returns it. Not stored."""
        return await self._look(Check(bool, without_cluster=True))

    async def query(self, call: Call) -> list[dict[str, Any]]:
        """Run a pipeline that changes nothing, and return the properties of its objects. Not stored."""
        try:
            return [_properties(output) for output in await self._sender.send(call, self.state, _ignore)]
        except CallRefused as error:
            raise Declined(explain(error, self._job.command, self.state), error.error_id, error.win32) from error
        except (Lost, Unanswered) as error:
            raise Unread(error.message) from error

    async def pause(self, seconds: float) -> None:
        """Wait between two reads of a procedure's own, after one has shown that the cluster is still at work."""
        self._job.has_looked.set()
        await asyncio.sleep(seconds)

    async def pause_after_search(self, view: View, took_s: float) -> None:
        """Wait until the next search for a change of a node: longer in a large cluster, while nothing happens."""
        pace = self._inspector.pace(view.state, took_s)
        await self.pause(max(self._timing.longest_check_s, took_s))
        while pace.may_rest():
            await self._inspector.wait_for_change(self._timing.check_s)

    async def receive(self, name: str, call: Call, received: Callable[[FilePart], Awaitable[None]]) -> None:
        """Run a function that returns files, and pass on their parts. Not stored: after a restart it runs again."""
        if self._journal.sent.get(name, 0) >= MAX_TRIES:
            raise Failed(say("report-interrupted-too-often"))
        await self._job.note_sending(name, True)
        try:
            await self._sender.receive(call, self.state, received)
        except CallRefused as error:
            raise Declined(explain(error, self._job.command, self.state), error.error_id, error.win32) from error
        except Lost as error:
            raise Unread(error.message) from error

    async def wait[T](self, name: str, check: Check[T | None]) -> T:
        """Read until the check has a result, and return that. Raises Unknown if it cannot be read."""
        return await self.step(name, lambda: self.watch(check))

    async def watch[T](self, check: Check[T | None]) -> T:
        """Like `wait`, but not stored."""
        try:
            return cast(T, await self._until(check))
        except Unread as error:
            if self._journal.has_changed_cluster:
                raise Unknown(say("windows-result-unread", why=to_parameter([error.message]))) from error
            raise

    async def send(self, name: str, call: Call, begun: Check[Any] | None = None) -> str:
        """Have a call carried out, and return the id of the object that it returns, or "". Raises Declined or Failed.

        If its answer is lost, `begun` decides whether it has arrived; a text as result is the id. If not, the call is
        sent again, unless it is `once`. Without `begun`, such a call raises Unknown.
        """
        identity, refusal = await self.step(name, partial(self._deliver, name, call, begun))
        self._journal.has_changed_cluster |= not refusal
        if self._journal.sent.pop(name, None):
            await self._job.save()
        if refusal:
            raise Declined(*refusal)
        return identity

    @asynccontextmanager
    async def cancellable(self, cancel: Callable[[], Awaitable[object]] | None = None) -> AsyncIterator[None]:
        """Let users cancel the operation during the block. `cancel` then runs beside it; its failures do not end the
        block. The block must notice the effect, or `is_cancel_requested`, and raise Cancelled."""

        async def cancel_when_requested() -> None:
            await self._job.cancel_requested.wait()
            if cancel:
                await cancel()

        with self._job.allowing_cancellation():
            async with _beside(cancel_when_requested):
                yield

    @asynccontextmanager
    async def following(self, check: Check[Any]) -> AsyncIterator[None]:
        """Repeat a check during the block, until it has a result: it reports the progress of a long call."""
        async with _beside(partial(self._until, check)):
            yield

    async def _deliver(self, name: str, call: Call, begun: Check[Any] | None) -> tuple[str, Any]:
        """Return the id of the call's object, and the arguments of Declined if Windows refused it."""
        failures = 0
        while True:
            tries = self._journal.sent.get(name, 0)
            if tries and (result := await self._has_begun(begun, is_last=call.once or tries >= MAX_TRIES)):
                return result if isinstance(result, str) else "", None
            try:
                return await self._try(name, call, begun if tries else None)
            except _OldProof:
                continue
            except Unanswered:
                self._called_at = clock.monotonic()
            except Lost as error:
                failures += 1
                self._give_up_if_unreachable(error.message, failures, may_have_arrived=bool(tries))
                await self._inspector.pause_after(failures)
            except Failed as error:
                if tries:  # the earlier try may still take effect
                    raise Unknown(say("windows-result-unread", why=to_parameter([error.message]))) from error
                raise

    def _give_up_if_unreachable(self, reason: Message, failures: int, *, may_have_arrived: bool) -> None:
        """Before the first call, an error is quicker for users. Later, it would leave the work half done."""
        if (may_have_arrived or self._journal.has_changed_cluster) and failures < MAX_FAILURES:
            return
        raise Unknown(say("windows-result-unread", why=to_parameter([reason]))) if may_have_arrived else Failed(reason)

    async def _try(self, name: str, call: Call, begun_before: Check[Any] | None) -> tuple[str, Any]:
        async def note(is_sent: bool) -> None:
            if is_sent and proven_at and clock.now() - proven_at > FRESH_FOR:
                raise _OldProof
            if is_sent and not self.has_begun:  # later, the state shows the command's own work
                self.require_confirmed()
            await self._job.note_sending(name, is_sent)
            if is_sent and (change := self._temporary_by_call.get(name)):
                await self._temporary.add(entry_name(self._job.key, change), change)

        proven_at = await call.gate() if call.gate else None
        state = self.state
        output = []
        try:
            if self._sender.is_queued(call, state):
                self._job.wait_for_turn(say("windows-call-queued"))
            output = await self._sender.send(call, state, note)
        except CallRefused as error:
            if error.error_id == "WsfcNotOnThisNode" and await self._has_moved(call.owner_of, state):
                await self._job.note_sending(name, False)
                return await self._try(name, call, begun_before)
            # A refusal can be the effect of an earlier try: "exists already".
            if begun_before and (result := begun_before.result(await self._look(begun_before))):
                return result if isinstance(result, str) else "", None
            if error.win32 != QUEUED:
                return "", (explain(error, self._job.command, self.state), error.error_id, error.win32)
        finally:
            self._called_at = clock.monotonic()
        identity = str(_properties(output[0]).get("Id") or "") if output else ""
        return guid(identity) or identity, None

    async def _has_moved(self, role: str, before: State) -> bool:
        if not role:
            return False
        return (await self.read(roles=(role,))).item(Role, role).owner != existing(before, Role, role).owner

    async def _has_begun(self, begun: Check[Any] | None, *, is_last: bool) -> Any:
        """Return the result of `begun` for a call without an answer. If there is no further try, wait for it."""
        if begun is None and is_last:
            raise Unknown(say("outcome-unknown"))
        limit_s = max(self._timing.unanswered_s, self._timing.no_effect_s) if is_last else 0
        try:
            result = begun and await self._until(begun, limit_s)
        except Unread as error:
            raise Unknown(say("windows-result-unread", why=to_parameter([error.message]))) from error
        if is_last and not result:
            raise Failed(say("windows-call-lost"))
        return result

    async def _until[T](self, check: Check[T], limit_s: float = float("inf")) -> T:
        """Return the first true result; after the limit any result. Changes of the state are checked immediately."""
        end = clock.monotonic() + limit_s
        pause_s = self._timing.check_s
        while True:
            began = clock.monotonic()
            view = await self._look(check)
            took_s = clock.monotonic() - began
            next_read = clock.monotonic() + max(pause_s, took_s)
            pace = self._inspector.pace(view.state, took_s) if check.without_cluster and view.is_late else None
            while not (result := check.result(view)) and began < end:
                left_s = next_read - clock.monotonic()
                if left_s <= 0 and not (pace and pace.may_rest()):
                    break
                self._job.has_looked.set()
                await self._inspector.wait_for_change(left_s if left_s > 0 else self._timing.check_s)
                view = View(self.state, view.answers, errors=view.errors)
            if result or began >= end:
                return result
            pause_s = min(1.5 * pause_s, self._timing.longest_check_s)

    async def _look(self, check: Check[Any]) -> View:
        waited_s = clock.monotonic() - self._called_at
        is_late = waited_s >= self._timing.begin_s
        is_overdue = is_late and waited_s >= self._timing.no_effect_s
        if check.without_cluster:
            errors = await self._inspector.search()
            return View(self.state, (), is_late, waited_s, errors, is_overdue)
        answers = await self._inspector.answers(check)
        return View(self.state, answers, is_late, waited_s, is_overdue=is_overdue)


@asynccontextmanager
async def _beside(work: Callable[[], Awaitable[object]]) -> AsyncIterator[None]:
    """Run work during the block. Faults of the console in it are raised at the end."""

    async def ignoring_endings() -> None:
        with suppress(Ended):
            await work()

    task = asyncio.create_task(ignoring_endings())
    try:
        yield
    finally:
        task.cancel()
        await asyncio.wait([task])
    if not task.cancelled():
        task.result()


async def _ignore(is_sent: bool) -> None:
    """A query may be lost."""


def _properties(output: Any) -> dict[str, Any]:
    """Return the properties of an object of PowerShell. A plain value is the property "Value"."""
    if not hasattr(output, "adapted_properties"):
        return {"Value": output}
    return {**output.adapted_properties, **output.extended_properties}
