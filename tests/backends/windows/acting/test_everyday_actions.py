"""A live migration and a drain through the Windows lab, for `make test`. The files beside it have all other cases."""

from clusters.domain.commands import PauseNode
from clusters.domain.items import Node, Role
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.lab import Lab
from vms.domain.commands import LiveMigrate


async def test_a_machine_is_live_migrated_and_a_drain_brings_it_back():
    async with controlled(Lab.sized(nodes=2, machines=2)) as console:
        first, second = console.id(Node, "N1"), console.id(Node, "N2")
        [machine] = (role.id for role in console.state.roles_on(first) if role.type == "virtual-machine")
        for command, owner in (LiveMigrate(machine, second), second), (PauseNode(second), first):
            assert (await console.carry_out(command)).phase is Phase.SUCCEEDED
            assert console.state.find(Role, machine).owner == owner
        assert console.state.find(Node, second).paused
