"""How pages count the machines on a volume, and the volumes themselves."""

from dataclasses import replace

from clusters.domain.commands import TakeDiskOffline
from clusters.domain.editing.disk_changes import stopping_roles
from clusters.domain.impacts.of_roles import disk_stopped
from clusters.domain.items import Role
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.impact import Down
from clusters.domain.values.role_statuses import UNKNOWN
from clusters.domain.values.traits import Trait
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.details.details import details
from clusters.presenters.lists.problems import count_unknown_roles
from tests.support import sample_cluster
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine


def test_data_disks_count_and_the_largest_comes_first(cluster):
    def with_data(name, used_mb):
        disks = VirtualDisk("a", "System", "csv-02", 9000, 9000), VirtualDisk("b", "Data", "csv-04", 9000, used_mb)
        return replace(state_of(cluster).find(VirtualMachine, name), disks=disks)

    sample_cluster.store(cluster, instead=(with_data("dc-01", 1024), with_data("mon-01", 2048)))
    cluster = Cluster.objects.get()
    rows = details(cluster, "disk", "csv-04", "machines").body.lines  # the released tab opens Summary
    assert [(row.name, row.share.text) for row in rows] == [("MON-01", "2 GB"), ("DC-01", "1 GB")]
    assert [role.name for role in stopping_roles(state_of(cluster), "csv-04")] == ["DC-01", "MON-01"]


def test_a_volume_is_not_counted_as_a_role(alice, cluster):
    def counts():
        title = alice.get("/clusters/ams/roles/").content.decode().split('id="list-count">')[1].partition("<")[0]
        return title, [count_unknown_roles(Cluster.objects.get(), is_old) for is_old in (False, True)]

    before = counts()
    volume = Role("fs", "fs", RoleType.SHARED_VOLUME, RoleState.ONLINE, severity=UNKNOWN, persistent_online=True)
    sample_cluster.store(cluster, instead=(volume,))
    assert counts() == before


def test_taking_a_data_disk_away_is_announced_as_a_power_cut_and_as_refused(alice, cluster):
    state = state_of(cluster)
    disks = VirtualDisk("a", "System", "csv-02"), VirtualDisk("b", "Data", "csv-04")
    real = replace(state.cluster, traits=(Trait.WINDOWS,))
    sample_cluster.store(cluster, instead=(real, replace(state.find(VirtualMachine, "dc-01"), disks=disks)))
    (interruption,) = disk_stopped(TakeDiskOffline("csv-04"), state_of(Cluster.objects.get()))
    assert interruption.down is Down.POWER_CUT
    dialog = alice.get(f"/clusters/ams/do/{TakeDiskOffline.name}?kind=disk&key=csv-04")
    assert "Stop DC-01 first." in dialog.content.decode()
