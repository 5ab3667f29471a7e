"""Housekeeping with real files: from the nodes, through the worker, to the findings that a user gets."""

import pytest
from asgiref.sync import sync_to_async
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.housekeeping.services.survey import survey_for
from clustermgr.housekeeping.worker import FileCheckWorker
from clusters.ledger import lease
from clusters.operations import connections, services
from clusters.operations.controller import Controller
from tests.lab.machines.test_foreign_machines import observed
from tests.lab.machines.test_life_of_a_machine import FOLDER, volumes  # noqa: F401 a fixture

pytestmark = [pytest.mark.lab, pytest.mark.usefixtures("volumes"), pytest.mark.django_db(transaction=True)]

DISKS = f"{FOLDER}/first/disks"
CREATE = f"""
mkdir {DISKS} && cd {DISKS}
for name in forgotten base far-base pooled; do qemu-img create -f qcow2 $name.qcow2 1G; done
qemu-io -c 'write 0 3M' forgotten.qcow2
qemu-img create -f qcow2 -F qcow2 -b base.qcow2 clone.qcow2
qemu-img create -f qcow2 -F qcow2 -b {DISKS}/far-base.qcow2 /var/lib/far-clone.qcow2
touch --date='40 days ago' *
qemu-img create -f qcow2 new.qcow2 1G
virsh pool-define-as disks dir --target {DISKS}
echo "$1" | virsh define /dev/stdin
"""
REMOVE = f"virsh undefine clones; virsh pool-undefine disks; rm -r {DISKS} /var/lib/far-clone.qcow2"
MACHINE = f"""<domain type='qemu'><name>clones</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='file'><driver type='qcow2'/><source file='{DISKS}/clone.qcow2'/><target dev='vda'/></disk>
<disk type='file'><driver type='qcow2'/><source file='/var/lib/far-clone.qcow2'/><target dev='vdb'/></disk>
<disk type='volume'><driver type='qcow2'/><source pool='disks' volume='pooled.qcow2'/><target dev='vdc'/></disk>
</devices></domain>"""


@pytest.fixture
def disks(lab):
    """Only the harm gate finds the user of far-base.qcow2, because its clone is on a local disk of one node."""
    lab.run("exec", "node3", "sh", "-ec", CREATE, "create", MACHINE)
    yield
    lab.run("exec", "node3", "sh", "-c", REMOVE)


async def test_only_the_file_that_no_machine_needs_is_listed(lab, backend, disks, monkeypatch):
    cluster = await sync_to_async(services.add_cluster)("lab", "Lab", "pacemaker", options=lab.options())
    term = await sync_to_async(lease.acquire)(cluster.pk, "a-test", timezone.now())
    await observed(backend)
    await Controller(cluster.pk, backend, term).step()
    monkeypatch.setitem(connections.CONTROLLED, cluster.pk, backend)
    administrator = User(is_superuser=True)
    assert not (await sync_to_async(survey_for)(administrator)).found

    await FileCheckWorker().step()

    survey = await sync_to_async(survey_for)(administrator)
    (waste,) = (found.waste for found in survey.found)
    assert (waste.path, waste.frees_mb, (waste.until - waste.since).days) == (f"{DISKS}/forgotten.qcow2", 4, 40)
    assert waste.caution.code == "housekeeping-file-shared"
    assert [gap.code for _, gap in survey.gaps] == ["housekeeping-files-recent", "housekeeping-week-incomplete"]
    assert len(lab.run("exec", "node1", "ls", DISKS).split()) == 6
