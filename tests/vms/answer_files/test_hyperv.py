"""Which medium with an answer file is deleted on Hyper-V, and that none stays unreported."""

from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import SECOND_VOLUME, VOLUME, all_files, lab_with
from vms.domain.commands import DeleteMachine, RemoveAnswerFile, SetMachine
from vms.domain.items import VirtualMachine

pytestmark = pytest.mark.slow
MEDIUM = f"{VOLUME}\\db1\\console-answers.iso"


async def carry_out(lab, command, *inserted_in, medium=MEDIUM):
    """Return how the command for `db1` has ended, and whether the medium still exists."""
    for name in inserted_in:
        lab.engine.put(replace(lab.engine.facts.find(VirtualMachine, name), dvd=medium))
    lab.publish()
    async with controlled(lab) as console:
        for name in inserted_in:  # this reads its drives
            await console.carry_out(SetMachine(console.id(Role, name), (("notes", "seen"),)))
        task = await console.carry_out(command(console.id(Role, "db1")))
    return task.phase, medium in all_files(lab.engine.facts)


async def test_an_ejected_medium_is_deleted_with_its_machine():
    assert await carry_out(lab_with(MEDIUM), DeleteMachine) == (Phase.SUCCEEDED, False)


@pytest.mark.parametrize(("command", "phase"), [(RemoveAnswerFile, Phase.FAILED), (DeleteMachine, Phase.SUCCEEDED)])
async def test_a_medium_that_was_seen_in_another_machine_stays(command, phase):
    assert await carry_out(lab_with(MEDIUM), command, "db1", "web1") == (phase, True)


async def test_the_disk_of_another_machine_in_the_folder_does_not_hide_the_medium():
    lab = lab_with(MEDIUM, data_disks=[("web1", f"{VOLUME}\\db1\\data.vhdx")])
    assert await carry_out(lab, RemoveAnswerFile, "db1") == (Phase.SUCCEEDED, False)


async def test_a_medium_on_an_offline_volume_does_not_count_as_removed():
    lab = lab_with(medium := MEDIUM.replace(VOLUME, SECOND_VOLUME))
    lab.run("take-offline CSV2\nsettle")
    assert await carry_out(lab, RemoveAnswerFile, "db1", medium=medium) == (Phase.FAILED, True)
