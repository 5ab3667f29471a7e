"""Each condition that keeps a replica from a yes, and the nearest case that gets one."""

from dataclasses import replace

import pytest

from clustermgr.replication.domain.pairs import is_read, pairs_of, should_run, without_replica
from clustermgr.replication.domain.readiness import MIN_FREE_MB
from clustermgr.replication.domain.starts import takeovers_of, verdict_on
from clusters.domain.items import GroupSet, Role
from clusters.domain.messages import say
from clusters.domain.states import DiskState, RoleState, RoleType
from clusters.domain.values.replication import FailoverTest, ReplicationMode
from clusters.domain.verdicts.recorded import INCOMPLETE
from tests.clusters.domain.verdicts.small_cluster import GB, NODES, WEB, WINDOWS, node, offer
from tests.replication.test_starts import UNPLUGGED, VOLUME, answers, paired, takeover
from tests.replication.two_sites import WORKING, in_state, primary, replica, site
from vms.domain.hardware import VirtualDisk
from vms.domain.items import Power

SMALL = node("N2", memory_mb=GB), node("N3", memory_mb=GB)
IN_TEST = replace(WORKING, test=FailoverTest("t", "t"))
NO_SWITCH = {name: offer(name, switches=()) for name in NODES}


def start(*replicas, original=None):
    return takeover([original or primary("a")], [replica("a"), *replicas]).starts[0]


def codes(found):
    return [reason.message.code for reason in (*found.verdict.reasons, *found.verdict.missing)]


@pytest.mark.parametrize("state", ["resyncing", "resync-paused", "updating-disks", "update-failed"])
def test_disks_that_are_being_rewritten_are_in_doubt_on_either_side(state):
    assert codes(start(replica("a", replication=in_state(state)))) == ["replica-disks-in-doubt"]
    assert codes(start(original=primary("a", replication=in_state(state)))) == ["replica-disks-in-doubt"]


@pytest.mark.parametrize(("free_mb", "expected"), [(MIN_FREE_MB, []), (MIN_FREE_MB - 1, ["replica-volume-full"])])
def test_the_volume_needs_room_for_the_checkpoint_of_a_failover(free_mb, expected):
    assert codes(start(replace(VOLUME, capacity_mb=9000, used_mb=9000 - free_mb))) == expected


@pytest.mark.parametrize(
    "part",
    [
        replace(VOLUME, capacity_mb=None, used_mb=100),
        replace(VOLUME, capacity_mb=100, used_mb=None),
        replica("a", machine={"disk": "elsewhere"}),
    ],
)
def test_a_volume_without_figures_is_not_called_full(part):
    assert "replica-volume-full" not in codes(start(part))


def test_a_replica_that_no_node_has_described_is_unknown():
    (found,) = takeovers_of({"gro": site(replica("a")[0])})
    assert "machine-hardware-unread" in codes(found.starts[0])
    assert not is_read(site(), Role("a", "a"))


def test_without_the_hardware_of_the_primary_one_connected_adapter_is_needed():
    unread = primary("a", machine={"is_hardware_known": False, "adapters": ()})
    assert codes(start(replica("a", machine=UNPLUGGED), original=unread))[0] == "replica-not-connected"
    assert codes(start(replica("a", machine={"adapters": ()}), original=unread)) == ["primary-disks-unread"]


def test_a_missing_disk_is_a_no_until_somebody_accepts_it():
    """Microsoft, "Excluding virtual disks in Hyper-V Replica": a disk that is added later is not replicated."""
    system = VirtualDisk("1", "System", "vol")
    original = primary("a", machine={"disks": (system, VirtualDisk("2", "Page File", "vol"))})
    (reason,) = start(replica("a", machine={"disks": (system,)}), original=original).verdict.reasons
    assert reason.message == say("replica-lacks-disk", name="Page File", tag="not-replicated-page-file")
    accepted = start(
        replica("a", machine={"disks": (system,), "tags": ("Not-Replicated-Page-File",)}), original=original
    )
    assert (accepted.verdict.answer, accepted.verdict.remarks[0].code) == ("yes", "replica-lacks-accepted-disk")


def test_other_differences_are_remarks():
    found = start(replica("a", 4, {"cpus": 2})).verdict
    assert found.is_yes
    assert [one.code for one in found.remarks] == ["replica-has-other-processors", "replica-has-other-memory"]


def test_an_incomplete_recording_gives_no_yes():
    assert codes(start(replace(WINDOWS, remarks=(INCOMPLETE,)))) == [INCOMPLETE.code]


def test_a_primary_whose_replica_is_not_seen_is_unknown():
    (found,) = takeovers_of({"ams": site(primary("a"))})
    assert (found.replica, codes(found.starts[0])) == ("", ["replica-not-seen"])


def test_an_unread_machine_does_not_matter_if_the_primaries_are_seen():
    unread = replica("b", machine={"power": Power.UNKNOWN}, replication_mode=ReplicationMode.NONE)
    assert verdict_on(takeover([primary("a")], [replica("a"), unread])).is_yes


def test_only_a_running_test_machine_frees_memory():
    stopped = replica("t", 40, replication_mode=ReplicationMode.TEST_REPLICA)
    found = takeover([primary("a")], [SMALL, replica("a", 60, replication=IN_TEST), stopped])
    assert codes(found.starts[0]) == ["not-enough-memory-anywhere"]


def test_only_a_move_or_a_test_is_remarked():
    assert start().verdict.remarks == ()
    found = takeover([primary("a")], [replica("a", replication=IN_TEST)])
    assert [remark.code for remark in found.starts[0].verdict.remarks] == ["replica-test-must-stop"]
    assert len(verdict_on(found).remarks) == 1


def test_a_replica_without_its_volume_takes_no_memory():
    lost = replace(VOLUME, id="lost", state=DiskState.FAILED), replica("a", 50, machine={"disk": "lost"})
    access = [replace(one, id=f"lost@{one.node}", disk="lost") for one in site().values() if one.id.startswith("vol@")]
    found = answers([primary("a"), primary("b")], [SMALL, *lost, *access, replica("b", 50)])
    assert found == [("a", "no", ""), ("b", "yes", "N1")]


@pytest.mark.parametrize(
    ("parts", "code"),
    [
        ([node(name, paused=True) for name in NODES], "no-node-can-host"),
        ([SMALL, NO_SWITCH["N1"]], "not-enough-memory-where-allowed"),
        ([node("N1", memory_mb=8 * GB), SMALL], "not-enough-memory-anywhere"),
        ([node("N1", memory_mb=16 * GB), SMALL, NO_SWITCH["N1"]], "not-enough-memory-where-allowed"),
        ([node("N1", memory_mb=None), SMALL, NO_SWITCH["N1"]], "not-enough-memory-where-allowed"),
        ([node("N2", cpus=1), node("N3", cpus=1), NO_SWITCH["N1"]], "switch-missing-there"),
        ([replica("a", machine={"tpm_certificates": ("1", "2")}), *NO_SWITCH.values()], "switch-missing-there"),
    ],
)
def test_a_replica_without_a_node_gets_the_nearest_reason(parts, code):
    assert codes(start(*parts))[0] == code


@pytest.mark.parametrize(("needed", "answer"), [(None, "no"), (2, "no"), (1, "yes"), (3, "no")])
def test_a_start_group_may_need_only_some_of_its_members(needed, answer):
    groups = GroupSet("late", "late", ("a",), ("early",)), GroupSet("early", "early", ("b", "c"), startup_count=needed)
    found = answers(map(primary, "abc"), [replica("a"), replica("b"), replica("c", 99), groups])
    assert found[-1][:2] == ("a", answer)


def test_a_running_provider_holds_nothing_back_and_one_of_the_lost_cluster_is_only_a_doubt():
    late = GroupSet("late", "late", ("a",), ("early",))
    assert start(late, GroupSet("early", "early", ("web",))).verdict.is_yes
    found = answers([*map(primary, "ab"), late, GroupSet("early", "early", ("b",))], [replica("a"), replica("b", 99)])
    assert found[-1][:2] == ("a", "unknown")


def test_a_machine_is_not_paired_within_one_cluster_or_by_half_of_the_servers():
    assert [
        len(pair.sides) for pair in pairs_of({"p": site(primary("a"), replica("b", machine={"uuid": "guid-a"}))})
    ] == [1, 1]
    half = replace(WORKING, replica_server="")
    assert paired(p=primary("a", replication=half), q=primary("a"), r=replica("a", replication=half)) == ["p", "q", "r"]


def test_only_machines_without_replication_lack_a_replica():
    state = site(primary("a"), Role("files", "files", RoleType.FILE_SERVER))
    assert without_replica(state) == [WEB]


@pytest.mark.parametrize(
    ("state", "is_wanted", "expected"),
    [(RoleState.OFFLINE, False, False), (RoleState.OFFLINE, True, True), (RoleState.ONLINE, False, True)],
)
def test_a_role_should_run_unless_it_is_off_on_purpose(state, is_wanted, expected):
    assert should_run(replace(WEB, state=state, persistent_online=is_wanted)) is expected
