"""The connection, the console or the node fails at each call of a command: nothing is sent twice, and the operation
ends with its real result."""

import asyncio

import pytest

from clustermgr.backends.windows.acting.sender import Sender
from clusters.domain.operations import Phase
from tests.backends.windows.acting.case import all_cases
from tests.backends.windows.acting.loop_workers import hold_until

CASES = [
    pytest.param(case, id=case.name, marks=pytest.mark.slow if case.is_typical else pytest.mark.thorough)
    for case in all_cases()
]
NO_WAITING = {"join_s": 2, "restart_s": 2}


def changes(steps):
    return not all(name.startswith(("Get-", "Watch-", "Measure-", "Select-", "Out-")) for name, _ in steps)


class Interruption:
    """Breaks the connection "before" or "after" the changing call with this number. `lost` is what fails with it."""

    def __init__(self, console, number, moment, lost):
        self.console, self.number, self.moment, self.lost = console, number, moment, lost
        self.node, self._calls, self._is_pending = "", 0, False
        self._released = asyncio.Event()
        console.wire, console.between_observations = self._wire, self._fail

    def _wire(self, moment, node, steps):
        if not self.node and changes(steps) and moment == self.moment:
            self._calls += 1
            if self._calls == self.number:
                self.node, self._is_pending = node.name, True
                hold_until(self._released.is_set)
                raise ConnectionResetError

    async def _fail(self):
        if not self._is_pending:
            return
        self._is_pending = False
        if "node" in self.lost:
            self.console.lab.run(f'fail power "{self.node}"')
        if "console" in self.lost:
            asyncio.get_running_loop().call_soon(self._released.set)  # when the procedure has been stopped
            await self.console.restart(**(NO_WAITING if "node" in self.lost else {}))
        self._released.set()


@pytest.fixture
def once(monkeypatch):
    """The cmdlets of the calls that must not be sent twice."""
    found, send = set(), Sender.send

    async def recording(self, call, *arguments):
        found.update(name for name, _ in call.steps if call.once and changes([(name, {})]))
        return await send(self, call, *arguments)

    monkeypatch.setattr(Sender, "send", recording)
    return found


async def interrupted(case, moment, lost, once):
    """Yield console and task for each call of the command, and check that nothing was sent twice."""
    async with case.console() as console:
        await console.carry_out(case.command(console))
        usual = console.lab.commands
    for number in range(case.refused_calls + 1, len(usual.calls) + 1):
        # A node without power never returns, so nothing has to wait for it.
        async with case.console(**(NO_WAITING if lost == "node" else {})) as console:
            interruption = Interruption(console, number, moment, lost)
            task = await console.carry_out(case.command(console))
        where = f"at call {number}: {task}, {console.lab.commands.calls}"
        assert interruption.node, where
        assert task.message.code != "windows-procedure-failed", where
        assert [name for name in once if console.lab.commands.count(name) > usual.count(name)] == [], where
        if not (task.phase is Phase.UNKNOWN and case.leaves_no_trace):
            yield console, task, where


@pytest.mark.thorough_variants
@pytest.mark.parametrize("lost", [pytest.param("connection", marks=pytest.mark.thorough), "console"])
@pytest.mark.parametrize("case", CASES)
async def test_a_command_succeeds_although_an_answer_is_lost(case, lost, once):
    async for console, task, where in interrupted(case, "after", lost, once):
        assert task.phase is Phase.SUCCEEDED, where
        assert case.effect(console.lab.engine.facts), where
        assert case.shown(console), where


@pytest.mark.thorough_variants
@pytest.mark.parametrize("lost", [pytest.param("connection", marks=pytest.mark.thorough), "console"])
@pytest.mark.parametrize("case", CASES)
async def test_a_call_that_never_arrives_is_repeated_or_reported(case, lost, once):
    async for console, task, where in interrupted(case, "before", lost, once):
        assert task.phase in (Phase.SUCCEEDED, *([Phase.FAILED] if once else [])), where
        assert bool(case.effect(console.lab.engine.facts)) == (task.phase is Phase.SUCCEEDED), where


@pytest.mark.thorough_variants
@pytest.mark.parametrize("case", CASES)
async def test_a_command_ends_truthfully_if_its_node_loses_power(case, once):
    async for console, task, where in interrupted(
        case, "after", "node and console" if case.restarts_node else "node", once
    ):
        assert case.shown(console) if task.phase is Phase.SUCCEEDED else task.message, where
