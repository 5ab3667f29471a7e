import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Refused
from clusters.domain.commands import SetRole
from clusters.domain.items import Role
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, has_output, is_clean, names
from tests.lab.test_backend import ended, until
from vms.domain.commands import LiveMigrate

pytestmark = pytest.mark.lab

OTHERS = '<rsc_colocation id="theirs" rsc="vm1" with-rsc="vm2" score="-5"/>'


async def owners(backend: Libvirt) -> tuple[str, str]:
    state = (await backend.observe("")).state
    found = [state.find(Role, name) for name in ("vm1", "vm2")]
    assert all(found)
    return found[0].owner if found[0] else "", found[1].owner if found[1] else ""


async def test_anti_affinity_live_migrates_one_of_two_machines(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids, guest = await names(backend), Guest(lab, "vm2")
    await do(backend, "together", LiveMigrate("vm2", ids["node1"]))
    for role in ("vm1", "vm2"):
        seen = await do(backend, f"apart-{role}", SetRole(role, (("anti_affinity", "pair"),)))
        found = seen.state.find(Role, role)
        assert found
        assert found.anti_affinity == ("pair",)
    lab.settle()
    here, there = await owners(backend)
    assert here != there
    for role in ("vm1", "vm2"):
        await do(backend, f"free-{role}", SetRole(role, (("anti_affinity", ""),)))
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    await until(backend, is_clean(lab))


async def test_a_constraint_of_an_administrator_is_shown_and_not_changed(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    lab.run("exec", "node1", "cibadmin", "--create", "-o", "constraints", "--xml-text", OTHERS)
    try:
        role = (await backend.observe("")).state.find(Role, "vm1")
        assert role
        assert role.anti_affinity == ("theirs",)
        with pytest.raises(Refused) as caught:
            await backend.submit("theirs", SetRole("vm1", (("anti_affinity", ""),)))
        assert caught.value.message.code == "colocation-of-others"
        assert ended("theirs")(await backend.observe("")) is False
    finally:
        lab.run("exec", "node1", "cibadmin", "--delete", "-o", "constraints", "--xml-text", OTHERS)
    lab.settle()
