"""Pages show the memory and the disks of a machine as they were entered."""

from dataclasses import replace

import pytest
from django.urls import reverse

from clusters.contract.backend import Reading
from clusters.domain.commands.setting_values import Megabytes
from clusters.domain.items import Role
from clusters.presenters.current_state import state_of
from clusters.presenters.details.lanes import lanes
from clusters.presenters.words.values import exact_size
from tests.support import sample_cluster
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine


@pytest.mark.parametrize("entered", ["512 MB", "1.5 GB", "2.25 GB", "2000 MB", "8 GB", "1030 GB", "1.5 TB"])
def test_a_size_is_shown_as_it_was_entered(entered):
    assert exact_size(int(Megabytes(1, 2**30).understood(entered))) == entered


def test_pages_round_neither_memory_nor_disks_nor_pending_values(alice, cluster):
    state = state_of(cluster)
    disks = (VirtualDisk("d1", "System", "csv-02", 10752, 1024),)
    vm = replace(state.find(VirtualMachine, "dc-02"), memory_mb=2560, disks=disks, pending=(("memory_mb", "1536"),))
    sample_cluster.store(cluster, instead=(vm, replace(state.find(Role, "dc-02"), memory_mb=2560)))
    assert "2.5 GB" in alice.get(reverse("roles", args=["ams"])).content.decode()
    page = alice.get(reverse("role", args=["ams", "dc-02"])).content.decode()
    assert ("1 GB of 10.5 GB" in page, "Memory: 1.5 GB" in page) == (True, True)


def test_the_page_of_a_machine_that_is_off_shows_its_processors_and_memory():
    earlier = [Reading(38, 1024)]
    shown = lanes(Role("web", "web", memory_mb=2560), 4, Reading(), earlier, "not running")
    assert [lane.hint for lane in shown] == ["4 processors", "2.5 GB memory"]
