"""Which files on the shared volumes of a Windows cluster are offered to new machines."""

from functools import partial

import pytest

from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.reads import Part, Read
from tests.backends.windows import following
from tests.backends.windows.acting.lab_with_files import DISK, FOLDER, MARK, MEDIUM, TEMPLATE, VOLUME, lab_with
from vms.domain.items import FileType, StoredFile

USUAL = {TEMPLATE: FileType.TEMPLATE, MEDIUM: FileType.ISO}
UNUSED, CLOUD = f"{VOLUME}\\old\\Virtual Hard Disks\\old.vhdx", f"{VOLUME}\\IMAGES\\Ubuntu-Cloud.vhd"


@pytest.fixture
def follow(monkeypatch):
    monkeypatch.setattr(following, "HyperVMirror", partial(HyperVMirror, lists_files=True))
    return following.Follower


def types(follower):
    return {file.id: file.type for file in follower.state.all(StoredFile)}


def test_files_have_the_type_that_their_folder_and_name_show(follow):
    others = (f"{VOLUME}\\iso\\download.iso.part", f"{VOLUME}\\web1\\console-seed.iso")
    follower = follow(lab_with(UNUSED, CLOUD, MARK, f"{DISK}.part", *others))
    unfinished = dict.fromkeys((MARK, f"{DISK}.part"), FileType.INCOMPLETE)
    assert types(follower) == USUAL | unfinished | {UNUSED: FileType.DISK, CLOUD: FileType.TEMPLATE}
    assert [file.id for file in follower.state.all(StoredFile) if file.cloud_init] == [CLOUD]


def test_no_disk_is_offered_beside_one_with_checkpoints(follow):
    lab = lab_with(f"{VOLUME}\\web1\\detached.vhdx", f"{FOLDER}\\detached.vhdx")
    lab.run("checkpoint web1 name=first\nsettle")
    lab.view.applied["web1"] = "12345678-1234-4234-8234-123456789abc"
    assert types(follow(lab)) == USUAL | {f"{FOLDER}\\detached.vhdx": FileType.DISK}


def test_no_disk_is_offered_while_those_of_a_machine_are_unknown(follow):
    lab = lab_with(UNUSED)
    lab.nodes["N2"].failing = {"drives"}
    assert types(follow(lab)) == USUAL


def test_files_are_listed_again_every_five_minutes_and_for_the_page(follow):
    follower = follow(lab := lab_with())
    lab.engine.put(StoredFile(UNUSED, "old.vhdx", FileType.DISK, "CSV1"))
    follower.catch_up()
    assert types(follower) == USUAL
    lab.advance(301)
    follower.catch_up()
    assert UNUSED in types(follower)
    assert HyperVMirror(follower.state, lists_files=True).details("") == (Read(Part.FILES),)


def test_files_are_not_listed_without_the_right_to_do_so():
    assert types(following.Follower(lab_with())) == {}
