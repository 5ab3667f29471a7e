"""A Debian guest keeps its files, its address and the right time, whatever the console does with its machine."""

import time
from contextlib import contextmanager
from dataclasses import astuple, replace

import pytest

from clustermgr.backends.pacemaker.libvirt.readings import guest_addresses
from clusters.contract.backend import Refused
from clusters.domain.commands import MoveRole, StartRole
from clusters.domain.operations import Phase
from tests.lab import test_backend
from tests.lab.cluster.plan import HOSTS, number
from tests.lab.conftest import owner_node
from tests.lab.guest.debian_guest import MAX_SECONDS
from tests.lab.machines.test_cloning import PATIENCE
from tests.lab.machines.test_machine_actions import is_clean, machine
from tests.lab.test_backend import ended, until
from vms.domain import commands
from vms.domain.items import OfflineAction
from vms.screens.thumbnails import thumbnail

pytestmark = [pytest.mark.lab, pytest.mark.timeout(2400)]  # the first test may build the image

MAX_CLOCK_ERROR_SECONDS = 4  # libvirt and the hardware clock have whole seconds, and the guest is slow
MAX_LOST_PINGS = 3
MAX_START_SECONDS = 60  # of the whole operation, with the start of a console
LOSE_TIME = "date --set='-2 minutes'"  # as if the guest stood still for that long


def other_node(lab):
    """Return the id of a node on which the machine is not."""
    return str(number(owner_node(lab, "web")) % len(HOSTS) + 1)


@contextmanager
def stays_well(guest, *, boots):
    """Ping the guest and let it write during the block, and then check it from inside."""
    before = guest.look()
    with guest.pinged() as answered:
        yield answered
        after = guest.look()
    assert any(answered[-2:])
    assert after.identity == before.identity
    assert after.files > before.files
    assert (after.boot != before.boot) is boots
    assert guest.clock_error() < MAX_CLOCK_ERROR_SECONDS


@pytest.fixture
def clones(lab):
    yield
    for name in ("twin", "unused", "first-born"):
        lab.run("rm-vm", name)


async def test_a_live_migration_keeps_the_guest_on_the_network(lab, act, guest):
    target = other_node(lab)
    with stays_well(guest, boots=False) as answered:
        assert (await act(commands.LiveMigrate("web", target))).owner == target
    assert answered.count(False) <= MAX_LOST_PINGS


async def test_the_screen_has_a_picture_until_the_guest_has_shut_down(lab, connect, act, guest, tmp_path, monkeypatch):
    async def read(name):
        pixels = await backend.read_screen("web", (await backend.observe("")).state)
        (tmp_path / f"{name}.png").write_bytes(thumbnail(pixels))
        assert len(set(pixels.data[0::4])) > 1, "the screen has no text"

    monkeypatch.setattr(test_backend, "MAX_OBSERVATIONS", PATIENCE)
    backend, source, target = connect(), owner_node(lab, "web"), other_node(lab)
    with stays_well(guest, boots=True):
        await read("running")
        lab.limit_migrations("web", source, "1")
        await backend.submit("migrate", commands.LiveMigrate("web", target))
        await until(backend, lambda seen: bool(machine(seen, "web").migration_progress))
        await read("migrating")
        await backend.cancel("migrate")  # a slow migration that ends can damage this guest: see `limit_migrations`
        assert (await until(backend, ended("migrate")))[-1].tasks["migrate"].phase is Phase.CANCELLED
        await until(backend, is_clean(lab))
        await act(commands.ShutDownMachine("web"))
        with pytest.raises(Refused, match=r"screen-(not-on-node|machine-unknown)"):
            await read("off")
        await act(StartRole("web"))
    await backend.close()


async def test_the_address_stays_while_the_guest_agent_is_late(connect, guest, monkeypatch):
    async def ask(*arguments):
        replies.append(await ask_agent(*arguments))
        return replies[-1]

    monkeypatch.setattr(test_backend, "MAX_OBSERVATIONS", PATIENCE)
    replies, ask_agent = [], guest_addresses._ask
    monkeypatch.setattr(guest_addresses, "_ask", ask)
    backend = connect()
    await until(backend, lambda seen: machine(seen, "web").ip_addresses == (guest.address,))
    guest.run("systemctl kill --signal=STOP qemu-guest-agent")
    replies.clear()
    try:
        seen = await until(backend, lambda seen: None in replies)
        seen.append(await backend.observe(""))
    finally:
        guest.run("systemctl kill --signal=CONT qemu-guest-agent")
    assert {machine(one, "web").ip_addresses for one in seen} == {(guest.address,)}
    await backend.close()


async def test_a_quick_migration_sets_the_clock(lab, act, guest):
    target = other_node(lab)
    with stays_well(guest, boots=False):
        guest.run(LOSE_TIME)
        assert (await act(commands.QuickMigrate("web", target))).owner == target


async def test_a_checkpoint_brings_back_the_files_but_not_the_time(act, guest):
    with stays_well(guest, boots=False):
        guest.run(LOSE_TIME)
        (checkpoint,) = (await act(commands.CreateCheckpoint("web", "before"))).checkpoints
        assert guest.clock_error() < MAX_CLOCK_ERROR_SECONDS
        guest.run("touch /srv/later; sync")
        await act(commands.ApplyCheckpoint("web", checkpoint.id), commands.DeleteCheckpoint("web", checkpoint.id))
        assert guest.run("ls /srv").split() == ["data"]


async def test_a_clone_has_the_files_of_its_original_but_never_its_address(act, guest, find_guest, clones):
    accounts = guest.run("usermod --password '*' admin; cat /etc/shadow")  # cloud-init would lock it again
    original = guest.look()
    with stays_well(guest, boots=True):
        clone = commands.CloneMachine("web", "twin", connect=True, new_identity=True)
        await act(commands.ShutDownMachine("web"), clone, StartRole("web"), StartRole("twin"))
        twin = await find_guest("twin")
        inside = twin.look()
    assert (original.identity.name, inside.identity.name) == ("web", "twin")
    assert not set(astuple(inside.identity)) & set(astuple(original.identity))
    assert twin.offered_addresses() == {inside.identity.address}
    assert inside.files > original.files
    assert twin.clock_error() < MAX_CLOCK_ERROR_SECONDS
    assert twin.run("cloud-init status --wait --long >&2; cat /etc/shadow") == accounts


async def test_the_clone_of_a_machine_that_has_never_run_gets_its_account(lab, act, creation, find_guest, clones):
    """The clone also starts with a disconnected adapter, as the dialog proposes."""
    clone = commands.CloneMachine("unused", "first-born", start=True, new_identity=True)
    await act(replace(creation, machine="unused", start=False), clone)
    name = ("exec", owner_node(lab, "first-born"), "virsh", "guestinfo", "--hostname", "first-born")
    lab.wait_until(lambda: "first-born" in lab.run(*name, exit_codes=(0, 1)), MAX_SECONDS)
    await act(commands.SetMachine("first-born", switches=(("net0", creation.switch),)))
    assert (await find_guest("first-born")).look().identity.name == "first-born"


@pytest.mark.parametrize("action", OfflineAction, ids=lambda action: action.name)
async def test_a_move_keeps_the_files_with_each_offline_action(lab, act, guest, action):
    target = other_node(lab)
    with stays_well(guest, boots=action is not OfflineAction.SAVE):
        if action is OfflineAction.SAVE:
            guest.run(LOSE_TIME)
        assert (await act(commands.SetOfflineAction("web", action), MoveRole("web", target))).owner == target


async def test_the_guest_returns_with_its_files_after_a_power_cut(lab, act, guest, repaired):
    if owner_node(lab, "web") != "node1":
        await act(commands.LiveMigrate("web", str(number("node1"))))
    with stays_well(guest, boots=True):
        lab.run("power-off", "node1")
    assert len(lab.runs("web", "node2", "node3")) == 1


@pytest.mark.parametrize(
    ("stop", "start"), [(commands.SaveMachine, StartRole), (commands.PauseMachine, commands.ResumeMachine)]
)
async def test_a_guest_that_has_stood_still_gets_the_present_time(act, guest, stop, start):
    with stays_well(guest, boots=False):
        guest.run(LOSE_TIME)
        await act(stop("web"), start("web"))


@pytest.mark.parametrize("fault", ["stop", "kill --signal=STOP"], ids=["missing", "hanging"])
async def test_a_saved_machine_starts_without_its_guest_agent(lab, act, guest, fault):
    with stays_well(guest, boots=False):
        guest.run(f"{LOSE_TIME}; systemctl {fault} qemu-guest-agent")
        await act(commands.SaveMachine("web"))
        began = time.monotonic()
        await act(StartRole("web"))
        assert time.monotonic() - began < MAX_START_SECONDS
        assert "fail-count-web" not in lab.cib()
        assert guest.clock_error() > MAX_CLOCK_ERROR_SECONDS  # nothing else sets the clock in these tests
        guest.run("systemctl restart qemu-guest-agent")
        await act(commands.PauseMachine("web"), commands.ResumeMachine("web"))
