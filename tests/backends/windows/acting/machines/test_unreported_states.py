"""A state that Hyper-V has not just reported proves nothing."""

import pytest

from clusters.domain.items import Role
from clusters.domain.operations import Phase
from tests.backends.harmful_commands import CLUSTER, stop
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.machines.test_stop_gate import console_after
from tests.winlab.lab import Lab
from vms.domain.commands.membership import DeleteMachine
from vms.domain.commands.power import PauseMachine

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "empty", [{"machines"}, {"hardware"}, {"machines", "hardware"}], ids=["states", "list", "both"]
)
async def test_empty_tables_are_no_empty_node(empty):
    async with console_after("") as console:
        console.lab.set(empty=empty)
        task = await console.carry_out(stop(console.ids))
        assert (task.message.code, console.lab.commands.calls) == ("no-proof-of-empty-node", [])


@pytest.mark.thorough
async def test_a_machine_that_was_only_last_seen_off_is_not_deleted():
    async with console_after("turn-off web") as console:
        console.lab.set(empty={"machines"})
        task = await console.carry_out(DeleteMachine(console.find(Role, "web").id))
        sent = [steps[1][0] for _node, steps in console.lab.commands.calls]
        assert (task.message.code, sent) == ("state-unknown", ["Start-ClusterResource"])  # of its configuration


async def test_a_machine_with_an_inferred_state_is_not_paused():
    lab = Lab.scenario(f"{CLUSTER}\n----\nok")
    lab.set(empty={"machines"})
    async with controlled(lab) as console:
        task = await console.carry_out(PauseMachine(console.find(Role, "web").id))
        assert (task.phase, task.message.code, lab.commands.calls) == (Phase.FAILED, "hyperv-state-inferred", [])
