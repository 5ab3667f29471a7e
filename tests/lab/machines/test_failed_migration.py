"""A failed live migration on the real cluster: the guest keeps running, and the console shows the cause."""

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.operations import Phase
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_cancelled_migrations import check_unaffected
from tests.lab.machines.test_machine_actions import do, is_clean, machine, names
from tests.lab.test_backend import ended, until
from vms.domain.commands import LiveMigrate

pytestmark = pytest.mark.lab

FILE = "/srv/ClusterStorage/Volume1/twin.xml"


async def test_a_failed_migration_shows_its_cause_and_the_guest_keeps_running(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    """The console cleans up its failure, also after an earlier migration in the other direction (see
    `maintenance.delete_old_migrations`)."""
    ids = await names(backend)
    await do(backend, "there", LiveMigrate("vm1", ids["node2"]))
    await do(backend, "and-back", LiveMigrate("vm1", ids["node1"]))
    await until(backend, is_clean(lab))
    guest = Guest(lab, "vm1")
    # The target node already has another machine with this name.
    lab.run("exec", "node2", "sed", f"s|<uuid>.*</uuid>||;w {FILE}", "/srv/ClusterStorage/Volume1/vm1/vm1.xml")
    lab.run("exec", "node2", "virsh", "define", FILE)
    try:
        await backend.submit("in-the-way", LiveMigrate("vm1", ids["node2"]))
        seen = (await until(backend, ended("in-the-way")))[-1]
        task = seen.tasks["in-the-way"]
        assert (task.phase, task.message.code) == (Phase.FAILED, "live-migration-failed-blocked")
        assert dict(task.message.params)["cause"] == "cause-there-already"
        assert "already" in dict(task.message.params)["reason"]
    finally:
        lab.run("exec", "node2", "virsh", "undefine", "vm1")
        lab.run("exec", "node2", "rm", FILE)
    await until(backend, is_clean(lab))
    await until(
        backend, lambda seen: machine(seen, "vm1").owner == ids["node1"]
    )  # after Pacemaker has checked its state again
    await check_unaffected(lab, backend, guest, ids["node1"])
