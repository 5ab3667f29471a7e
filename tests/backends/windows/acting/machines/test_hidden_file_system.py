"""An endpoint that hides the file system from the cmdlets that the console calls."""

import pytest

from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import DISK, creation, lab_with
from vms.domain.items import VirtualMachine

pytestmark = pytest.mark.slow


async def test_a_machine_is_created_although_the_endpoint_hides_the_file_system():
    lab = lab_with()
    lab.set(hides_file_system=True)
    async with controlled(lab) as console:
        assert (await console.carry_out(creation(console, start=False))).phase is Phase.SUCCEEDED
        assert console.find(VirtualMachine, "shop").disks[0].path == DISK
