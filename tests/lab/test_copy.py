"""The real Pacemaker cluster as a simulated one."""

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.server.backend_table import run_scenario
from clusters.domain.items import Node, Role
from tests.backends.simulator.setups.comparing import copy_of, different, is_calm, text_of, unlisted
from tests.lab.test_backend import until
from vms.domain.items import VirtualMachine

pytestmark = pytest.mark.lab


async def test_the_copy_has_the_state_of_the_cluster(backend: Libvirt, reset_machines: dict[str, str]) -> None:
    seen = (await until(backend, lambda seen: is_calm(seen.state)))[-1]
    copy = copy_of(seen.state, seen.at)
    assert {machine.id for machine in copy.all(VirtualMachine) if machine.memory_mb} >= set(reset_machines)
    assert not unlisted(seen.state, copy)
    assert not different(copy, copy_of(copy, seen.at))

    name, node = next(iter(reset_machines.items()))
    after = run_scenario(f"{text_of(seen.state, seen.at)}\nfail power {node}\nrun 5m").state
    role = after.find(Role, name)
    assert (role.status, after.find(Node, role.owner).name != node) == ("running", True)
