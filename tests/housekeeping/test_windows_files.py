"""Windows confirms unused files with the checks of a deletion, and changes nothing."""

import pytest
from django.utils import timezone

from clustermgr.housekeeping.domain.files import disks_digest, to_examine
from clustermgr.housekeeping.services.file_checks import check_files, last_checks
from clusters.contract.backend import Question
from clusters.domain.messages import say
from clusters.domain.values.unused_files import UNUSED_FILES
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.lab_with_files import TEMPLATE, VOLUME, lab_with
from tests.connections.windows.acting_console import acting_console
from vms.domain.items import FileType, StoredFile

pytestmark = pytest.mark.slow
LEFT, BASE = f"{VOLUME}\\left.vhdx", f"{VOLUME}\\base.vhdx"


async def answer_after(lines, failing=()):
    lab = lab_with()
    volume = lab.engine.facts.find(StoredFile, TEMPLATE).volume
    for path in LEFT, BASE:
        lab.engine.put(StoredFile(path, path, FileType.DISK, volume, 700))
    lab.view.parents[f"{VOLUME}\\web2\\System.vhdx"] = BASE
    lab.run(f"{lines}\nsettle")
    async with controlled(lab) as console:
        await console.until(lambda: {LEFT, BASE} <= set(to_examine(console.state)))
        lab.set(failing=failing)
        answer = await console.backend.ask(Question(UNUSED_FILES, files=(BASE, LEFT, f"{VOLUME}\\gone.vhdx")))
        assert not console.store.journals
        return answer


@pytest.mark.parametrize("lines", ["", "remove web2"])
async def test_the_parent_of_a_differencing_disk_is_in_use(lines):
    answer = await answer_after(lines)
    (file,) = answer.unused
    assert (file.path, file.used_mb, bool(file.written_at), answer.messages) == (LEFT, 700, True, ())


@pytest.mark.parametrize(
    ("lines", "failing", "why"),
    [("shut-down-node N3", (), "hyperv-machines-unread"), ("", ("stored",), "hyperv-files-unread")],
)
async def test_without_a_complete_answer_no_file_is_unused(lines, failing, why):
    answer = await answer_after(lines, failing)
    assert (answer.unused, [message.code for message in answer.messages]) == ((), [why])


async def test_deep_disks_are_listed_or_their_folder_is_named():
    lab = lab_with()
    old, skipped = f"{VOLUME}\\VMs\\old\\Virtual Hard Disks\\old.vhdx", f"{VOLUME}\\1\\2\\3\\4\\5\\6"
    for path in old, f"{skipped}\\deep.vhdx":
        lab.engine.put(StoredFile(path, path, FileType.DISK, lab.engine.facts.find(StoredFile, TEMPLATE).volume, 700))
    lab.run("settle")
    async with controlled(lab) as console:
        await console.until(lambda: old in to_examine(console.state))
        answer = await console.backend.ask(Question(UNUSED_FILES, files=(old,)))
    assert [file.path for file in answer.unused] == [old]
    assert answer.messages == (say("hyperv-folders-not-searched", folders=skipped),)


@pytest.mark.django_db(transaction=True)
def test_a_check_is_stored_with_the_disks_that_the_machines_had():
    lab = lab_with()
    lab.engine.put(StoredFile(LEFT, LEFT, FileType.DISK, lab.engine.facts.find(StoredFile, TEMPLATE).volume, 700))
    lab.run("settle")
    with acting_console(lab) as console:
        cluster_id = console.cluster.pk
        console.until(lambda: LEFT in to_examine(console.state))
        console.with_backend(lambda backend: check_files(cluster_id, backend, (LEFT,), timezone.now()))
        checked = last_checks([cluster_id])[cluster_id]
        assert [file.path for file in checked.unused] == [LEFT]
        assert checked.disks == disks_digest(console.state) != ""
