"""The small picture of a real guest's screen."""

import pytest

from clusters.contract.backend import Refused
from clusters.domain.operations import Phase
from tests.lab.conftest import UNLIMITED
from tests.lab.machines.test_life_of_a_machine import TEMPLATE, screen
from tests.lab.machines.test_life_of_a_machine import volumes as volumes
from tests.lab.machines.test_machine_actions import do, is_clean, names
from tests.lab.test_backend import ended, until
from tests.support.vnc_viewer import Viewer, key, strokes
from vms.domain.commands import CreateMachine, DeleteMachine, DiskSource, LiveMigrate, TurnOffMachine
from vms.domain.items import VirtualMachine
from vms.screens.thumbnails import thumbnail

pytestmark = pytest.mark.lab

SHIFT, Q = 0x2A, 0x10


async def test_a_picture_is_read_beside_a_viewer_and_during_a_migration_but_not_after_a_stop(
    lab, backend, volumes, tmp_path
):
    async def read(name):
        pixels = await backend.read_screen("web", seen.state)
        (tmp_path / f"{name}.png").write_bytes(thumbnail(pixels))
        assert len(set(pixels.data[0::4])) > 1, "the screen has no text"

    def is_migrating(seen):
        return bool(seen.state.find(VirtualMachine, "web").migration_progress)

    ids = await names(backend)
    await backend._offers.finish()
    await backend.observe("")
    create = CreateMachine("web", memory_mb=128, cpus=1, source=DiskSource.TEMPLATE, image=TEMPLATE, volume="first",
                           size_mb=40, node=ids["node2"])  # fmt: skip
    seen = await do(backend, "create", create)
    lab.wait_until(lambda: "login:" in screen(lab, "web"))
    await read("alone")

    # The viewer stays connected, but QEMU releases its Shift key: the reason for `picture_disturbs_viewers`.
    viewer = await Viewer(await backend.open_screen("web", seen.state)).connect(encodings=(6, 0, -223, -258))
    await viewer.stream.write(key(SHIFT, True) + strokes(Q))
    await viewer.update(is_incremental=False)
    lab.wait_until(lambda: "login: Q" in screen(lab, "web"))
    await read("beside-a-viewer")
    await viewer.update(is_incremental=False)
    await viewer.stream.write(strokes(Q))
    await viewer.update(is_incremental=False)
    lab.wait_until(lambda: "login: qq" in screen(lab, "web").lower())
    assert "login: Qq" in screen(lab, "web")
    viewer.stream.close()

    lab.limit_migrations("web", "node2", "1")
    await backend.submit("migrate", LiveMigrate("web", ids["node3"]))
    seen = (await until(backend, is_migrating))[-1]
    await read("migrating")
    assert is_migrating(await backend.observe(""))
    lab.limit_migrations("web", "node2", UNLIMITED)
    assert (await until(backend, ended("migrate")))[-1].tasks["migrate"].phase is Phase.SUCCEEDED
    seen = (await until(backend, is_clean(lab)))[-1]
    assert seen.state.find(VirtualMachine, "web").owner == ids["node3"]
    await read("migrated")

    await do(backend, "off", TurnOffMachine("web"))
    with pytest.raises(Refused, match="screen-not-on-node"):
        await read("off")
    await do(backend, "delete", DeleteMachine("web"))
