"""The screens of Hyper-V, against the lab."""

import asyncio
import logging
from contextlib import asynccontextmanager

import pytest

from clustermgr.backends.windows.hyperv.screens import opening, screen
from clustermgr.backends.windows.hyperv.screens.opening import HyperVScreens
from clusters.contract.backend import Refused
from clusters.domain.commands import StopRole
from clusters.domain.items import Role
from clusters.domain.limits import refuse_all
from clusters.domain.messages import from_parameter, say
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.connecting import PATIENCE_SECONDS, StoredPassword, until
from tests.support.vnc_viewer import Viewer, key, pointer, strokes
from tests.winlab.lab import READER, USER, Lab
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.slow
CLUSTER = "cluster profile=2022 nodes=2 witness=share\ncsv v size=900g\nvm web on=N1 csv=v\nvm db on=N1 csv=v\n----\nok"
CTRL, ALT, SHIFT, DELETE, A, B = 0x1D, 0x38, 0x2A, 0xD3, 0x1E, 0x30
CTRL_ALT_DEL = key(CTRL, True) + key(ALT, True) + strokes(DELETE) + key(ALT, False) + key(CTRL, False)


@pytest.fixture(autouse=True)
def short_pauses(monkeypatch):
    monkeypatch.setattr(screen, "SHORTEST_PAUSE_SECONDS", 0.01)
    monkeypatch.setattr(screen, "LONGEST_PAUSE_SECONDS", 0.05)


class Screens:
    def __init__(self, console, **options):
        self.console, self.lab = console, console.lab
        nodes = {name: {"host": "127.0.0.1"} for name in self.lab.nodes}
        options = {"user": USER, "endpoint": "WsfcConsole", "nodes": nodes} | options
        self.screens = HyperVScreens(StoredPassword(self.lab.password).account(options), self._last_seen)

    async def open(self):
        stream = await self.screens.open(self.console.id(Role, "web"), self.console.state)
        return await Viewer(stream).connect()

    @property
    def guest(self):
        return self.lab.commands.guests["web"]

    def inputs(self):
        return [steps[0][1] for steps in list(self.lab.nodes["N1"].calls) if steps[0][0] == "Send-WsfcInput"]

    async def _last_seen(self):
        return self.console.state


@asynccontextmanager
async def screens(**options):
    async with controlled(Lab.scenario(CLUSTER)) as console, asyncio.timeout(PATIENCE_SECONDS):
        opened = Screens(console, **options)
        try:
            yield opened
        finally:
            await opened.screens.close()


async def end_of(viewer):
    """Return the codes of the reasons why the screen ends."""
    try:
        while True:
            await viewer.update()
    except Refused as refused:
        causes = from_parameter(str(dict(refused.message.params).get("why", "[]")))
        return [message.code for message in (*causes, refused.message)]


async def test_ctrl_alt_del_changes_the_picture():
    async with screens() as lab:
        viewer = await lab.open()
        await viewer.stream.write(CTRL_ALT_DEL)
        await viewer.update()
        assert lab.guest.lines[-1] == "Password of Administrator: _"
        assert 0 < viewer.rows < 50
        await until(lambda: not lab.guest.keyboard.held)


async def test_a_long_text_arrives_once_and_in_order_and_is_in_no_log(caplog):
    caplog.set_level(logging.DEBUG, "clustermgr")
    caplog.set_level(logging.DEBUG, "clusters")
    async with screens() as lab:
        viewer = await lab.open()
        caplog.clear()
        await viewer.stream.write((strokes(A, 0xC8) + key(SHIFT, True) + strokes(B) + key(SHIFT, False)) * 200)
        await until(lambda: len(lab.guest.typed) >= 400)
        assert lab.guest.typed == "aB" * 200
        assert max(len(sent["ScanCode"]) for sent in lab.inputs()) <= 64
        assert not [record for record in caplog.records if record.name.startswith(("vms", "clusters", "clustermgr"))]


@pytest.mark.parametrize(("moment", "typed"), [("before", ""), ("after", "A")])
async def test_after_a_lost_call_nothing_more_is_typed_and_keys_are_released(moment, typed):
    async with screens() as lab:
        viewer = await lab.open()
        await viewer.stream.write(key(SHIFT, True))
        await until(lambda: lab.guest.keyboard.held)

        def lose(now, node, steps):
            if now == moment and A in steps[0][1].get("ScanCode", b""):
                raise ConnectionError

        lab.console.wire = lose
        await viewer.stream.write(strokes(A) + key(SHIFT, False) + pointer(0, 1, 1) + strokes(B))
        assert await end_of(viewer) == ["windows-connection-lost", "screen-input-lost"]
        await until(lambda: not lab.guest.keyboard.held)
    assert lab.guest.typed == typed


@pytest.mark.parametrize("closes", ["viewer", "backend"])
async def test_the_end_releases_keys_and_buttons(closes):
    async with screens() as lab:
        viewer = await lab.open()
        await viewer.stream.write(key(CTRL, True) + key(0xB8, True) + key(A, True) + pointer(4, 5, 5))
        await until(lambda: lab.guest.buttons)
        assert (lab.guest.keyboard.held, lab.guest.buttons) == ({CTRL, 0xE038}, {2})
        viewer.stream.close() if closes == "viewer" else await lab.screens.close()
        await until(lambda: not lab.guest.keyboard.held and not lab.guest.buttons)
        assert await viewer.stream.read() == b""


async def test_the_picture_and_the_mouse_follow_the_resolution():
    async with screens() as lab:
        viewer = await lab.open()
        for real, shown in (((800, 600), (800, 600)), ((3840, 480), (1920, 240))):
            lab.guest.size = real
            while viewer.size != shown:
                await viewer.update()
        moves = b"".join(pointer(0, x, 9) for x in range(50))
        await viewer.stream.write(moves + pointer(1, 100, 50) + pointer(0, 100, 50) + pointer(16, 9999, 0))
        await until(lambda: lab.guest.scrolled)
        assert (lab.guest.clicks, lab.guest.buttons) == ([(1, 200, 100)], set())
        assert (lab.guest.pointer, lab.guest.scrolled, len(lab.inputs())) == ((3839, 0), -120, 2)


async def test_the_keyboard_works_without_a_mouse():
    async with screens() as lab:
        viewer = await lab.open()
        lab.guest.has_pointer = False
        await viewer.stream.write(pointer(1, 5, 5) + strokes(A) + pointer(0, 5, 5) + strokes(B))
        await until(lambda: lab.guest.typed == "ab")


async def test_a_screen_that_hangs_holds_up_no_read_and_no_action():
    async with screens() as lab:
        viewer, node = await lab.open(), lab.lab.nodes["N1"]
        node.hanging = ("Send-WsfcInput",)
        await viewer.stream.write(strokes(A))
        await until(lab.inputs)
        task = await lab.console.carry_out(StopRole(lab.console.id(Role, "db")))
        assert (task.phase, lab.guest.typed) == (Phase.SUCCEEDED, "")
        node.hanging = ()


async def test_a_move_is_reported_and_the_next_connection_finds_the_same_guest():
    async with screens() as lab:
        viewer = await lab.open()
        await viewer.stream.write(key(SHIFT, True) + strokes(A))
        await until(lambda: lab.guest.typed)
        lab.lab.run("live-migrate web to=N2\nsettle")
        assert "screen-left-node" in await end_of(viewer)
        await lab.console.until(lambda: lab.console.owner("web") == "N2")
        await (await lab.open()).stream.write(strokes(B))
        await until(lambda: len(lab.guest.typed) == 2)
        assert lab.guest.typed == "Ab"


async def test_a_stop_is_reported():
    async with screens() as lab:
        viewer = await lab.open()
        lab.lab.run("turn-off web\nsettle")
        assert "windows-refused-screen" in await end_of(viewer)
        await lab.console.until(lambda: lab.console.find(VirtualMachine, "web").power is Power.OFF)
        with pytest.raises(Refused, match="screen-machine-stopped"):
            await lab.open()


async def test_a_screen_ends_when_the_cluster_becomes_read_only():
    async with screens() as lab:
        viewer = await lab.open()
        lab.console.state = refuse_all(lab.console.state, say("cluster-read-only"))
        assert "cluster-read-only" in await end_of(viewer)


@pytest.mark.parametrize(
    ("options", "code"),
    [({"user": READER}, "screen-not-in-endpoint"), ({"nodes": {"N2": {}}}, "screen-node-without-address")],
)
async def test_a_screen_that_cannot_open_says_why(options, code):
    async with screens(**options) as lab:
        with pytest.raises(Refused, match=code):
            await lab.open()


async def test_screens_leave_sessions_for_the_console(monkeypatch):
    monkeypatch.setattr(opening, "MAX_PER_NODE", 1)
    async with screens() as lab:
        await lab.open()
        with pytest.raises(Refused, match="screen-too-many"):
            await lab.open()
        await lab.screens.close()
        assert (await lab.open()).size == (1024, 768)


@pytest.mark.parametrize(
    ("fault", "code"),
    [
        ({"failing": ("Get-WsfcScreen",)}, "screen-call-refused"),
        ({"denied": ("hyperv",)}, "windows-refused-hyper-v-access"),
    ],
)
async def test_an_error_of_windows_ends_the_screen_with_its_reason(fault, code):
    async with screens() as lab:
        viewer = await lab.open()
        lab.lab.set(**fault)
        assert await end_of(viewer) == [code]


async def small_picture(lab):
    return await lab.screens.read(lab.console.id(Role, "web"), lab.console.state)


async def test_a_small_picture_sends_no_input_and_leaves_an_open_screen_alone():
    async with screens() as lab:
        viewer = await lab.open()
        picture = await small_picture(lab)
        assert (picture.width, picture.height, len(picture.data)) == (320, 240, 4 * 320 * 240)
        assert len(set(picture.data)) > 1
        assert not lab.inputs()
        await viewer.update(is_incremental=False)
        assert viewer.rows == 768


async def test_a_small_picture_leaves_a_live_migration_alone():
    async with screens() as lab:
        lab.lab.run("live-migrate web to=N2")
        assert (await small_picture(lab)).width == 320
        assert lab.lab.engine.facts.role("web").target == "N2"
        lab.lab.run("settle")
        assert lab.lab.engine.facts.role("web").owner == "N2"
        with pytest.raises(Refused, match="screen-left-node"):
            await small_picture(lab)


async def test_a_small_picture_never_takes_the_last_place(monkeypatch):
    monkeypatch.setattr(opening, "MAX_PER_NODE", 2)
    async with screens() as lab:
        await small_picture(lab)
        await lab.open()
        with pytest.raises(Refused, match="picture-node-busy"):
            await small_picture(lab)
        assert (await lab.open()).size == (1024, 768)


async def test_a_failed_small_picture_frees_its_place(monkeypatch):
    monkeypatch.setattr(opening, "MAX_PER_NODE", 2)
    async with screens() as lab:
        lab.lab.set(failing=("Get-WsfcScreen",))
        for _ in range(2):
            with pytest.raises(Refused, match="screen-call-refused"):
                await small_picture(lab)
