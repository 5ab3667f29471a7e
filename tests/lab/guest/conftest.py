"""One Debian guest for all tests of a file, because each boot takes a minute or more."""

import pytest
import pytest_asyncio

from tests.lab.cluster import debian
from tests.lab.cluster.guest_network import BRIDGE
from tests.lab.cluster.plan import PLACE, STATE
from tests.lab.guest.debian_guest import USER, DebianGuest
from tests.lab.machines.test_cloning import PATIENCE
from tests.lab.machines.test_life_of_a_machine import do
from tests.lab.machines.test_machine_actions import is_clean, machine
from tests.lab.test_backend import until
from vms.domain.commands import CreateMachine, DiskSource


@pytest.fixture(scope="module", autouse=True)
def check_configuration(lab, machines):
    """Compare the configuration only after the last test, when the guest is gone."""
    before = lab.cib()
    yield
    assert not lab.changes_since(before)


@pytest.fixture(scope="module")
def creation(lab, machines):
    """The command that creates the guest. It takes the parameters for the lab's storage from the other machines."""
    image = debian.build()
    lab.run("add-network")
    lab.run("add-volume", "first")
    lab.run("add-debian", "first")
    yield CreateMachine("web", memory_mb=512, cpus=1, source=DiskSource.TEMPLATE, volume="first", switch=BRIDGE,
                        image=f"{PLACE}/first/templates/{image.name}", user=USER,
                        ssh_key=(STATE / "ssh/id.pub").read_text())  # fmt: skip
    lab.run("rm-vm", "web")
    lab.run("rm-volume", "first")
    lab.run("rm-network")


@pytest.fixture
def act(lab, connect):
    """Return a function that carries out commands, and returns the machine `web`."""

    async def carry_out(*commands):
        for command in commands:
            web = await do(connect, command, PATIENCE)
        backend = connect()
        await until(backend, is_clean(lab))
        await backend.close()
        return web

    return carry_out


@pytest.fixture
def find_guest(connect):
    async def find(name):
        backend = connect()
        seen = await until(backend, lambda seen: bool(machine(seen, name).adapters))
        await backend.close()
        return DebianGuest(machine(seen[-1], name).adapters[0].mac)

    return find


@pytest_asyncio.fixture
async def guest(lab, creation, act, find_guest):
    """The guest of the machine `web`."""
    if '<primitive id="web"' not in lab.cib():
        await act(creation)
        (await find_guest("web")).run("systemctl start cloud-init.target")
    return await find_guest("web")
