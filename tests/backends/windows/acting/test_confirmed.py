"""A command does no more than was confirmed, whatever the backend reads or waits for."""

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import InjectFault, MoveRole, PauseNode, StopNode, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Node
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.test_interruptions import CASES
from tests.backends.windows.acting.two_machines import VM, command, lab_with, sent

pytestmark = pytest.mark.slow


def shown(console, *commands):
    return Assessment(commands, console.state).impact


@pytest.mark.thorough_variants
@pytest.mark.parametrize("kind", [MoveRole, StopRole, StopNode])
async def test_an_offline_action_that_another_tool_has_just_changed_is_not_run(kind):
    async with controlled(lab_with()) as console:
        wanted = StopNode(console.id(Node, "N1")) if kind is StopNode else command(console, kind)
        confirmed = shown(console, wanted)
        console.lab.run(f"set vm {VM} offline=shut-down-forced")
        task = await console.end(await console.begin(wanted, confirmed))
        assert (task.phase, task.message.code, sent(console)) == (Phase.FAILED, "more-than-confirmed", [])
        task = await console.end(await console.begin(wanted, shown(console, wanted)))
        assert task.phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@pytest.mark.parametrize("is_one_request", [True, False])
async def test_a_node_that_waits_for_its_turn_keeps_its_impact_over_a_restart(is_one_request):
    async with controlled(lab_with("preferred=N1,N2", nodes=4)) as console:
        first, second = (StopNode(console.id(Node, name)) for name in ("N1", "N2"))
        confirmed = shown(console, first, second) if is_one_request else shown(console, second)
        await console.begin(first, shown(console, first))
        key = await console.begin(second, confirmed)
        await console.until(lambda: key in console.store.journals and console.lab.commands.calls)
        console.confirmed.clear()
        await console.restart()
        task = await console.end(key)
        assert task.message.code == ("" if is_one_request else "more-than-confirmed")


async def test_a_drain_that_waits_for_a_backup_does_not_pause_a_machine_that_has_arrived():
    async with controlled(lab_with("", "vm test on=N2 priority=low")) as console:
        with console.lab.present():
            console.lab.engine.submit("backup", InjectFault(Fault(FaultType.BACKUP, VM, (("minutes", "5"),))))
        console.lab.advance(10)
        drain = PauseNode(console.id(Node, "N1"))
        key = await console.begin(drain, shown(console, drain))
        await console.carry_out(command(console, MoveRole, "test", to="N1"))
        assert (await console.end(key, step_s=30)).message.code == "more-than-confirmed"
        assert "Suspend-ClusterNode" not in sent(console)


@pytest.mark.thorough
@pytest.mark.parametrize("case", CASES)
async def test_no_command_is_refused_while_nothing_changes(case):
    async with case.console() as console:
        wanted = case.command(console)
        task = await console.end(await console.begin(wanted, shown(console, wanted)))
        assert task.phase is Phase.SUCCEEDED, task
