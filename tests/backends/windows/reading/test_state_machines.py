"""Virtual machines, their migrations and their readings, from recorded tables."""

from datetime import timedelta

import pytest

from clustermgr.backends.windows.reads import Part
from clusters.contract.backend import Reading
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.recorded_replies import (
    NOW,
    OLD,
    SQL,
    VOLUME,
    WEB_1,
    WEB_1_UUID,
    WEB_2,
    Observed,
    Recording,
    calm,
    guid,
    small,
)
from vms.domain.hardware import BootDevice, Firmware, SecureBoot
from vms.domain.items import (
    Heartbeat,
    HostOffer,
    MigrationState,
    OfflineAction,
    Power,
    UnclusteredMachine,
    VirtualMachine,
)

RESOURCE = guid("71")


def web(observed):
    return observed.find(VirtualMachine, WEB_1)


def test_a_machine_that_was_not_read_is_unknown():
    observed = Observed()
    observed.take(Part.CLUSTER, calm())
    machine = web(observed)
    assert (machine.power, machine.memory_mb, machine.cpus, machine.is_hardware_known) == ("unknown", None, None, False)
    assert (machine.uuid, machine.offline_action) == (WEB_1_UUID, OfflineAction.SHUT_DOWN)


def test_a_machine_has_its_settings_and_devices():
    machine = web(Observed().take_everything())
    assert (machine.power, machine.heartbeat, machine.cpus) == (Power.RUNNING, Heartbeat.APPLICATIONS_HEALTHY, 4)
    assert (machine.firmware, machine.secure_boot, machine.has_tpm) == (Firmware.UEFI, SecureBoot.WINDOWS, True)
    assert (machine.disk, machine.boot_order, machine.dvd) == (VOLUME, (BootDevice.DISK,), "")
    assert (machine.computer_name, machine.protected_network, machine.guest_shutdown) == (
        "web1.contoso.com",
        "LAN",
        True,
    )
    (disk,), (adapter,), (checkpoint,) = machine.disks, machine.adapters, machine.checkpoints
    assert (disk.volume, disk.size_mb, disk.used_mb) == (VOLUME, 65536, 4)
    assert (adapter.mac, adapter.vlan, adapter.addresses) == ("00:15:5d:00:00:01", 20, ("10.0.0.51", "fe80::1"))
    assert machine.ip_addresses == ("10.0.0.51",)
    assert (checkpoint.id, checkpoint.has_memory, checkpoint.size_mb) == (machine.checkpoint, True, 4100)


def test_the_memory_of_a_checkpoint_is_unknown_until_the_machine_is_read():
    observed = Observed().take_snapshot()
    observed.take(Part.HOST, Recording("machines-of-node"), node="N1")
    assert [(checkpoint.has_memory, checkpoint.size_mb) for checkpoint in web(observed).checkpoints] == [(None, None)]


def test_a_volume_contains_only_paths_inside_its_folder():
    observed = Observed().take_snapshot()
    host = Recording("machines-of-node").change("drives", None, Path="C:\\ClusterStorage\\Volume10\\1.vhdx")
    observed.take(Part.HOST, host.change("hardware", "web 1", Path="c:\\clusterstorage\\VOLUME1"), node="N1")
    assert (web(observed).disk, web(observed).disks[0].volume) == (VOLUME, "")


def test_a_running_machine_with_dynamic_memory_keeps_its_startup_memory_apart():
    observed = Observed().take_everything()
    in_use = web(observed).memory_mb
    host = Recording("machines-of-node").change("hardware", "web 1", DynamicMemoryEnabled=True, MemoryStartup=2**34)
    observed.take(Part.HOST, host, node="N1")
    assert (web(observed).memory_mb, web(observed).startup_mb) == (in_use, 16384)


def test_machines_outside_the_cluster_and_switches_are_listed():
    observed = Observed().take_everything()
    observed.take(Part.MACHINE, Recording("machine-generation-1"), node="N1", machine=guid("b1"))
    (outside,) = observed.state.all(UnclusteredMachine)
    assert (outside.name, outside.node, outside.machine.memory_max_mb) == ("tool", "1", 2048)
    assert (outside.machine.dvd, outside.machine.secure_boot) == ("D:\\iso\\debian.iso", SecureBoot.OFF)
    assert observed.find(HostOffer, "1").switches == ("LAN",)


def test_a_stopped_machine_keeps_its_system_and_has_its_startup_memory():
    observed = Observed().take_everything()
    off = calm().change("groups", WEB_1, State=1).change("resources", RESOURCE, State=3)
    observed.take_groups(
        off.change("machines", "web 1", EnabledState=3, MemoryUsage="0", GuestOperatingSystem=None), "web 1"
    )
    machine = web(observed)
    assert (machine.power, machine.guest_os, machine.memory_mb) == (Power.OFF, "Windows Server 2025", 4096)
    assert machine.ip_addresses == ()
    assert (machine.computer_name, machine.adapters[0].addresses, machine.heartbeat) == ("", (), Heartbeat.NONE)


@pytest.mark.parametrize(
    ("of_group", "of_resource", "should_run"),
    [
        ({}, {}, False),
        ({"StatusInformation": "8"}, {}, True),
        ({"StatusInformation": "4096"}, {}, True),
        ({}, {"ResourceSpecificData1": str(32771 << 32)}, True),
        ({}, {"LastOperationStatusCode": "5038"}, True),
        ({"State": 2}, {"State": 4}, True),
    ],
    ids=["off", "lacks memory", "waits for providers", "waits to start", "has an error", "failed"],
)
def test_a_machine_with_only_its_configuration_online_is_off_unless_it_was_to_start(of_group, of_resource, should_run):
    observed = Observed().take_snapshot(calm())
    read = calm().change("groups", WEB_1, **{"State": 3, "PersistentState": True, **of_group})
    read = read.change("resources", RESOURCE, **{"State": 3, "ResourceSpecificData1": "0", **of_resource})
    observed.take_groups(read.change("machines", "web 1", EnabledState=3), "web 1")
    role = observed.find(Role, WEB_1)
    assert (role.persistent_online, role.state is RoleState.PARTIAL) == (should_run, False)


@pytest.mark.parametrize(("on_node", "here"), [(60, 63), (360, 60), (60, 3600)], ids=["late", "node", "console"])
def test_the_time_of_a_start_stays_while_one_clock_confirms_it(on_node, here):
    observed = Observed().take_snapshot()
    before = observed.state
    observed.take(Part.MACHINES, only_web(small().later(on_node), UpTime="86460000"), seconds=here)
    assert observed.state is before
    assert web(observed).started_at == NOW - timedelta(days=1)


def only_web(recording, **values):
    recording.rows["machines"] = recording.change("machines", "web 1", **values).rows["machines"][:1]
    return recording


def test_a_new_start_is_timed_by_the_clock_of_the_console():
    observed = Observed().take_snapshot()
    observed.take(Part.MACHINES, only_web(small().later(9000), UpTime="20000"), seconds=60)
    assert web(observed).started_at == NOW + timedelta(seconds=40)


def test_a_machine_without_a_row_stays_as_it_was_seen():
    observed = Observed().take_snapshot(calm())
    before = observed.state
    observed.take(Part.MACHINES, calm().remove("machines", "web 1"))
    assert observed.state is before


def test_an_old_row_does_not_contradict_the_resource():
    observed = Observed().take_snapshot(calm())
    stopped = Recording("snapshot-2012r2").change("groups", WEB_1, State=1)
    observed.take_groups(stopped.change("resources", RESOURCE, State=3, ResourceSpecificData1="0"), "web 1")
    assert (web(observed).power, observed.find(Role, WEB_1).status) == (Power.UNKNOWN, "stopped")


@pytest.mark.parametrize(("flags", "power"), [(1, Power.RUNNING), (0, Power.UNKNOWN)], ids=["isolated", "down"])
def test_a_machine_on_a_lost_node_does_not_look_healthy(flags, power):
    observed = Observed().take_snapshot(calm())
    observed.take(Part.CLUSTER, calm().change("nodes", "N1", State=1, StatusInformation=flags))
    assert (web(observed).power, web(observed).heartbeat) == (power, Heartbeat.NONE)
    assert observed.find(Role, WEB_1).status == "unmonitored"
    assert not observed.mirror.snapshot().readings.keys() & {Key("role", WEB_1), Key("node", "1")}
    observed.take_snapshot(calm())
    assert (web(observed).heartbeat, observed.find(Role, WEB_1).status) == (Heartbeat.APPLICATIONS_HEALTHY, "running")


def test_a_migration_shows_the_progress_of_the_newest_read():
    observed = Observed().take_snapshot()
    observed.take(Part.MOVES, Recording("moves").change("moves", "web 1", MigrationState=3, MigrationProgress=91))
    assert (web(observed).migration, observed.find(Role, WEB_1).progress) == (MigrationState.MOVE, 91)


def test_a_role_migrates_until_its_resource_is_online_again():
    observed, shown = Observed().take_snapshot(), []
    for owner, group, resource in (("N1", 4, 130), ("N1", 1, 3), ("N2", 4, 129), ("N2", 0, 2)):
        step = (
            calm().change("groups", WEB_1, OwnerNode=owner, State=group).change("resources", RESOURCE, State=resource)
        )
        observed.take_groups(step, "web 1")
        shown.append((observed.find(Role, WEB_1).status, observed.find(Role, WEB_1).state, web(observed).power))
    assert shown == [(status, RoleState.ONLINE, Power.RUNNING) for status in (*["live-migrating"] * 3, "running")]


@pytest.mark.parametrize("change", [("groups", WEB_1, {"PersistentState": False}), ("nodes", "N1", {"State": 1})])
def test_a_migration_ends_with_a_stop_or_with_its_source(change):
    observed = Observed().take_snapshot()
    ended = calm().change("groups", WEB_1, State=1, OwnerNode="N2").change("resources", RESOURCE, State=3)
    observed.take(Part.CLUSTER, ended.change(change[0], change[1], **change[2]))
    assert (observed.find(Role, WEB_1).status, web(observed).migration) == ("stopped", MigrationState.NONE)


def test_a_failed_migration_is_shown_until_the_machine_moves():
    observed = Observed().take_snapshot()
    observed.take_groups(calm(), "web 1")
    failed = Recording("moves").change("moves", "web 1", MigrationState=5, MigrationFailureReason=2147942570)
    observed.take(Part.MOVES, failed.change("moves", "web 1", ResourceSpecificData1="0"), groups=("web 1",))
    observed.take_snapshot(calm())
    assert (web(observed).migration, web(observed).migration_failure) == (5, say("hyperv-another-migration"))
    assert observed.find(Role, WEB_1).information.code == "live-migration-failed"
    observed.take_groups(calm().change("groups", WEB_1, OwnerNode="N2"), "web 1")
    assert not observed.find(Role, WEB_1).information


def test_jobs_are_shown_while_the_node_lists_them():
    observed = Observed().take_snapshot(calm())
    observed.take(Part.JOBS, Recording("jobs"), node="N1")
    assert observed.find(Role, OLD).information == say("hyperv-job-merging", percent=12)
    assert web(observed).remarks == (say("hyperv-job-moving-disks", percent=45),)
    assert web(observed).warnings == (say("hyperv-job-export-failed", reason="There is not enough space on the disk."),)
    observed.take(Part.JOBS, Recording("jobs").remove("jobs", WEB_1_UUID.upper()), node="N1")
    assert (web(observed).remarks, web(observed).warnings) == ((), ())


def test_critical_replication_is_a_warning():
    machine = (
        Observed().take_snapshot(small().change("machines", "web 2", ReplicationHealth=3)).find(VirtualMachine, WEB_2)
    )
    assert [remark.code for remark in machine.remarks] == ["hyperv-replica-primary"]
    assert machine.warnings == (say("hyperv-replica-critical"),)


@pytest.mark.parametrize(
    ("mode", "state", "health", "note"),
    [
        (1, 3, 1, "to another server. Replication is enabled. The replication health is normal."),
        (2, 7, 2, "on another server. Replication is paused."),
        (1, 8, 3, "to another server. Replication has stopped after an error."),
        (1, None, None, "to another server. The replication state is unknown."),
    ],
)
def test_the_note_about_replication_has_mode_state_and_health(mode, state, health, note):
    rows = small().change("machines", "web 2", ReplicationMode=mode, ReplicationState=state, ReplicationHealth=health)
    (remark,) = Observed().take_snapshot(rows).find(VirtualMachine, WEB_2).remarks
    assert sentence(remark).endswith(note)


@pytest.mark.parametrize(("reported", "version"), [("6.3.9600.16384", "6.3.9600.16384"), ("0.0", ""), (None, "")])
def test_integration_services_have_a_version_unless_it_is_zero(reported, version):
    observed = Observed().take_snapshot()
    recording = Recording("machines-of-node").change("hardware", None, IntegrationServicesVersion=reported)
    observed.take(Part.HOST, recording, node="N1")
    assert web(observed).integration_version == version


def load(seconds, read, received):
    time = str(134112672000000000 + seconds * 10_000_000)
    recording = Recording("load").change("diskload", None, ReadBytesPersec=str(read), Timestamp_Sys100NS=time)
    recording.add("diskload", Name="_Total", ReadBytesPersec=str(read), WriteBytesPersec="0", Timestamp_Sys100NS=time)
    return recording.change("networkload", None, BytesReceivedPersec=str(received), Timestamp_Sys100NS=time)


def test_rates_are_the_differences_of_two_reads():
    observed = Observed().take_everything()
    observed.take(Part.LOAD, load(0, 10**9, 10**9), node="N1")
    first = observed.mirror.snapshot().readings
    observed.take(Part.LOAD, load(60, 10**9 + 120_000_000, 10**9 + 30_000_000), node="N1")
    readings = observed.mirror.snapshot().readings
    assert readings[Key("role", WEB_1)] == Reading(70, 3072, 2.0, 0.0, None, 0.5, 0.0)
    assert readings[Key("node", "1")] == Reading(4, 4096, 2.0, 0.0, None, 0.5, 0.0)
    assert Key("role", SQL) not in readings
    observed.take(Part.MACHINES, small().change("machines", "web 1", ProcessorLoad=99))
    assert first[Key("role", WEB_1)] == Reading(70, 3072)  # computed only now


@pytest.mark.parametrize(
    ("available", "demand"), [(0, 4096), (-10, 4506), (100, None), (2**31 - 1, None), (None, None), ("much", None)]
)
def test_the_demand_follows_from_the_available_memory_and_changes_no_item(available, demand):
    observed = Observed().take_everything()
    before = observed.mirror.snapshot().state
    observed.take(Part.MACHINES, small().change("machines", "web 1", MemoryAvailable=available))
    snapshot = observed.mirror.snapshot()
    assert [snapshot.readings[key].memory_mb for key in (Key("role", WEB_1), Key("node", "1"))] == [demand, 4096]
    assert snapshot.state == before


def test_rates_begin_again_after_a_smaller_sum_or_a_failed_read():
    observed = Observed().take_everything()
    observed.take(Part.LOAD, load(0, 10**9, 0), node="N1")
    observed.take(Part.LOAD, load(60, 5, 60_000_000), node="N1")
    assert observed.mirror.snapshot().readings[Key("role", WEB_1)] == Reading(
        70, 3072, received_mb_s=1.0, sent_mb_s=0.0
    )
    observed.miss(Part.LOAD, node="N1")
    assert observed.mirror.snapshot().readings[Key("role", WEB_1)] == Reading(64, 3072, is_cpu_coarse=True)


def test_a_machine_has_its_folder_and_the_types_of_its_disks():
    observed = Observed().take_everything()
    assert (web(observed).folder, web(observed).disks[0].type) == (r"C:\ClusterStorage\Volume1\web", "dynamic")
    path = rf"C:\ClusterStorage\Volume1\web\1_{guid('c1')}.avhdx"
    observed.take(Part.HOST, Recording("machines-of-node").change("drives", None, Path=path), node="N1")
    assert (web(observed).disks[0].path, web(observed).disks[0].type) == (path, "")


@pytest.mark.parametrize(
    ("status", "health", "condition"),
    [(["2"], 5, "normal"), (["2", "32772"], 5, "in-service"), (["2"], 25, "degraded"), (None, 5, "")],
)
def test_a_machine_operates_normally_only_if_its_host_says_so(status, health, condition):
    recording = calm().change("machines", None, OperationalStatus=status, HealthState=health)
    assert web(Observed().take_snapshot(recording)).condition == condition
