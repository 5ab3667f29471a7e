"""Each cause of a no, an unknown or a remark, beside the nearest case without it. Cases name the message codes."""

from dataclasses import replace

import pytest

from clusters.domain.items import Disk, Interface, Resource, Role
from clusters.domain.messages import say
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.state import State
from clusters.domain.states import (
    AccessState,
    DiskState,
    DiskUse,
    NodeState,
    RoleState,
    RoleType,
    WitnessKind,
    WitnessState,
)
from clusters.domain.values.backups import Backup
from clusters.domain.values.replication import FailoverTest, Replication, ReplicationState
from clusters.domain.verdicts import recorded
from clusters.domain.verdicts.age import marked_as_old
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import Outage, drain, failure, restart, stop
from tests.clusters.domain.verdicts.small_cluster import (
    MACHINE,
    NODES,
    PACEMAKER,
    WEB,
    WINDOWS,
    WITNESS,
    access,
    cluster,
    node,
    outside,
)  # fmt: skip
from vms.domain.items import Power

ON_VOLUME = "C:\\ClusterStorage\\Volume1\\file"

OFFLINE, CANNOT_LEAVE, IN_DOUBT = "verdict-roles-stay-offline", "verdict-roles-cannot-leave", "verdict-roles-in-doubt"
NO_QUORUM, NO_PATH_LEFT = "quorum-would-be-lost", "verdict-volume-without-path"
VOLUME, WITHOUT_VOLUME = cluster().find(Disk, "vol"), Outage(volumes=("vol",))
OFF = replace(WEB, state=RoleState.OFFLINE)
PINNED = Resource("part", "part", "web", possible_owners=("N1",))
STATIC = replace(WINDOWS, dynamic_quorum=False)
DOWN = node("N3", state=NodeState.DOWN, current_vote=0, assigned_vote=0)
VOTING = replace(WITNESS, vote=1)
DEVICE = replace(WITNESS, type=WitnessKind.DEVICE, vote=1)
CLONE = (
    Role("clone", "clone", state=RoleState.ONLINE),
    Resource("clone", "clone", "clone", possible_owners=("N2", "N3")),
)


def said(state, *outages):
    """Return the codes of what the last outage adds. Missing facts have a question mark, and remarks a plus."""
    found = loses(state, outages[-1], after=outages[:-1])
    codes = [reason.message.code for reason in found.reasons] + [f"{reason.message.code}?" for reason in found.missing]
    return " ".join([*codes, *(f"{remark.code}+" for remark in found.remarks)])


def only_path(**fields):
    """Return that N2 has the only certain path, while the other nodes have this access."""
    return access("N1", **fields), access("N3", **fields)


ONE_PATH = only_path(state=AccessState.BLOCK_REDIRECTED, reason=NO_PATH)


def each(cases):
    return pytest.mark.parametrize(
        ("state", "outages", "expected"), [(state, outages, codes) for state, *outages, codes in cases]
    )


@each([
    (State.of([WINDOWS]), failure("N1"), "verdict-never-observed?"),
    (marked_as_old(cluster()), failure("N1"), f"{marked_as_old(cluster()).cluster.remarks[0].code}?"),
    (cluster(replace(WINDOWS, has_quorum=None)), failure("N1"), "verdict-quorum-unknown?"),
    (cluster(replace(WINDOWS, has_quorum=False)), failure("N1"), "no-quorum"),
    (recorded.marked_as_recorded(cluster(), [say("timed-out")]), failure("N1"), "recording-incomplete?"),
    (recorded.marked_as_recorded(cluster(), []), failure("N1"), ""),
    (cluster(), stop("gone"), "no-such-node?"),
    (cluster(node("N2", state=NodeState.UNKNOWN)), drain("N2"), "verdict-node-unknown?"),
    (cluster(node("N2", state=NodeState.ISOLATED)), drain("N2"), "verdict-node-unknown?"),
    (cluster(node("N2", state=NodeState.UNKNOWN)), failure("N2"), ""),
])  # fmt: skip
def test_missing_data_gives_no_yes(state, outages, expected):
    assert said(state, *outages) == expected


def hosted_share(name, *items):
    return cluster(STATIC, DOWN, replace(VOTING, name=name), *items)


FILES = Role("fs", "fs", RoleType.FILE_SERVER, RoleState.ONLINE, owner="N2")
ACCESS_POINT = Resource("name", "files", "fs", "network-name")
ADAPTER = Interface("nic", "nic", "N2", "lan", address="192.0.2.2")
TWO_AND_DEVICE = replace(PACEMAKER, votes=4, votes_needed=3, votes_present=4), DEVICE


@each([
    (hosted_share("\\\\n2.example.com\\w"), failure("N2"), NO_QUORUM),
    (hosted_share("\\\\n2.example.com\\w"), stop("N2"), ""),
    (hosted_share("\\\\n2.example.com\\w"), restart("N1"), ""),
    (hosted_share("xxn2"), failure("N2"), ""),
    (cluster(STATIC, DOWN, replace(VOTING, name="\\\\n2\\w", type=WitnessKind.CLOUD)), failure("N2"), ""),
    (hosted_share("\\\\192.0.2.2\\w", ADAPTER), failure("N2"), NO_QUORUM),
    (hosted_share("\\\\192.0.2.9\\w", ADAPTER), failure("N2"), ""),
    (hosted_share("\\\\files\\w", FILES, ACCESS_POINT), failure("N2"), NO_QUORUM),
    (hosted_share("\\\\files\\w", FILES, replace(ACCESS_POINT, name="x", setting="FILES")), failure("N2"), NO_QUORUM),
    (hosted_share("\\\\other\\w", FILES, ACCESS_POINT), failure("N2"), ""),
    (hosted_share("\\\\files\\w", ACCESS_POINT), failure("N2"), ""),
    (hosted_share("\\\\files\\w", FILES, ACCESS_POINT), restart("N2"), ""),
    (hosted_share("\\\\files\\w"), Outage(witness=True), failure("N2"), NO_QUORUM),
    (hosted_share("\\\\files\\w"), failure("N2"), Outage(witness=True), NO_QUORUM),
    (cluster(), failure("N2", "N3"), NO_QUORUM),
    (cluster(), stop("N2", "N3"), ""),
    (cluster(STATIC), stop("N2", "N3"), NO_QUORUM),
    (cluster(replace(STATIC, remarks=(say("windows-quorum-not-read"),))), failure(*NODES), NO_QUORUM),
    (cluster(STATIC, replace(VOTING, state=WitnessState.UNKNOWN)), failure(*NODES), NO_QUORUM),
    (cluster(STATIC, DOWN, replace(VOTING, state=WitnessState.FAILED)), failure("N2"), NO_QUORUM),
    (cluster(STATIC), failure("N1"), stop("N2"), failure("N3"), NO_QUORUM),
    (cluster(*TWO_AND_DEVICE), stop("N2", "N3"), NO_QUORUM),
    (cluster(PACEMAKER), stop("N2"), ""),
    (cluster(PACEMAKER), stop("N2", "N3"), NO_QUORUM),
    (cluster(*TWO_AND_DEVICE), Outage(witness=True), ""),
    (cluster(*TWO_AND_DEVICE), Outage(witness=True), stop("N2"), NO_QUORUM),
    (cluster(TWO_AND_DEVICE[0], replace(DEVICE, state=WitnessState.FAILED)), Outage(("N2",), witness=True), ""),
    (cluster(replace(PACEMAKER, votes_needed=3, votes_present=5), replace(DEVICE, vote=2)), stop("N2", "N3"), ""),
    (cluster(replace(PACEMAKER, votes_needed=1), DEVICE, DOWN), stop("N1", "N2"), NO_QUORUM),
])  # fmt: skip
def test_the_votes_count_with_the_place_of_the_witness(state, outages, expected):
    assert said(state, *outages) == expected


OWN_DISK = Disk("own", "own", use=DiskUse.ROLE, role="web")
INFRASTRUCTURE = replace(FILES, type=RoleType.INFRASTRUCTURE_FILE_SERVER)


@each([
    (cluster(*ONE_PATH), stop("N2"), NO_PATH_LEFT),
    (cluster(*only_path(state=AccessState.UNAVAILABLE)), stop("N2"), NO_PATH_LEFT),
    (cluster(*only_path(state=AccessState.MAINTENANCE)), stop("N2"), NO_PATH_LEFT),
    (cluster(*only_path(state=AccessState.PAUSED, reason=NO_PATH)), stop("N2"), NO_PATH_LEFT),
    (cluster(*only_path(state=AccessState.PAUSED, reason="CoordinatorChange")), stop("N2"), ""),
    (cluster(*only_path(state=AccessState.PAUSED)), stop("N2"), "volume-access-unknown?"),
    (cluster(*only_path(state=AccessState.PAUSED), ONE_PATH[0]), stop("N2"), stop("N3"), NO_PATH_LEFT),
    (cluster(ONE_PATH[0], DOWN, VOTING), stop("N2"), NO_PATH_LEFT),
    (cluster(*ONE_PATH), stop("N2"), stop("N3"), ""),
    *(
        (cluster(*ONE_PATH, replace(VOLUME, state=state)), stop("N2"), "")
        for state in (DiskState.OFFLINE, DiskState.FAILED, DiskState.MAINTENANCE)
    ),
    (cluster(*ONE_PATH, replace(VOLUME, use=DiskUse.ROLE, role="web")), stop("N2"), ""),
    (cluster(), WITHOUT_VOLUME, "verdict-volume-lost"),
    (cluster(OFF, FILES, outside("lab", "N2")), WITHOUT_VOLUME, "verdict-unused-volume-lost+"),
    (cluster(OFF, INFRASTRUCTURE), WITHOUT_VOLUME, "verdict-volume-lost"),
    (cluster(OFF, outside("lab", "N2", disk="vol")), WITHOUT_VOLUME, "verdict-volume-lost"),
    (cluster(replace(MACHINE, disk="", is_hardware_known=False)), WITHOUT_VOLUME, "verdict-volume-users-unknown?"),
    (cluster(OFF, outside("lab", "N2", parent_disks=(ON_VOLUME,))), WITHOUT_VOLUME, "verdict-volume-lost"),
    (cluster(OFF, outside("lab", "N2", is_hardware_known=False)), WITHOUT_VOLUME, "verdict-volume-users-unknown?"),
    (cluster(OWN_DISK), Outage(volumes=("own",)), "verdict-volume-lost"),
    (cluster(), Outage(volumes=("gone",)), "verdict-unused-volume-lost+"),
])  # fmt: skip
def test_a_volume_in_use_needs_a_node_with_a_path(state, outages, expected):
    assert said(state, *outages) == expected


def test_a_lost_volume_names_its_roles_and_its_other_machines():
    lab = outside("lab", "N2", disk="vol")
    names = [
        dict(loses(state, WITHOUT_VOLUME).reasons[0].message.params)["roles"]
        for state in (cluster(lab), cluster(lab, OFF))
    ]
    assert names == ["web, lab", "lab"]


def remarked(code):
    return cluster(PACEMAKER, node("N1", remarks=(say("timed-out"), say(code))))


def locked(code, *items):
    failed = replace(WEB, state=RoleState.FAILED)
    return cluster(PACEMAKER, failed, Resource("part", "part", "web", locked=True, information=say(code)), *items)


@each([
    *((cluster(replace(PACEMAKER, remarks=(say(code),))), drain("N1"), CANNOT_LEAVE) for code in (
        "cluster-maintenance-mode", "no-fencing-device", "why-all-stopped", "node-fencing-failed",
    )),
    (cluster(PACEMAKER, node("N3", information=say("node-unclean"))), drain("N1"), f"{IN_DOUBT}?"),
    (cluster(PACEMAKER, node("N3", information=say("node-unclean-online"))), drain("N1"), f"{IN_DOUBT}?"),
    (cluster(PACEMAKER, node("N3", information=say("node-unclean"))), drain("N2"), ""),
    (remarked("node-not-fenceable"), failure("N1"), OFFLINE),
    (remarked("node-not-fenceable"), drain("N1"), ""),
    (remarked("node-fencing-unknown"), failure("N1"), f"{IN_DOUBT}?"),
    (remarked("node-fencing-device-failed"), failure("N1"), f"{IN_DOUBT}?"),
    (remarked("node-fencing-unknown"), drain("N1"), ""),
    (locked("migration-blocked"), drain("N1"), CANNOT_LEAVE),
    (locked("resource-blocked"), drain("N1"), CANNOT_LEAVE),
    (locked("resource-blocked"), drain("N1"), stop("N1"), OFFLINE),
    (locked("resource-blocked"), stop("N1"), stop("N1"), ""),
    (locked("resource-blocked"), failure("N1"), ""),
    (cluster(Resource("part", "part", "web", locked=True)), drain("N1"), ""),
    (cluster(PACEMAKER, OFF, PINNED), drain("N1"), ""),
    (cluster(OFF, PINNED), stop("N1"), ""),
    (cluster(replace(WEB, type=RoleType.CORE), PINNED), failure("N1"), ""),
    (cluster(replace(WEB, priority=0)), failure("N1"), "verdict-roles-not-started+"),
    (cluster(replace(WEB, persistent_online=False)), failure("N1"), ""),
    (cluster(replace(WEB, priority=0), PINNED), stop("N1"), OFFLINE),
])  # fmt: skip
def test_a_role_needs_a_cluster_that_moves_or_restarts_it(state, outages, expected):
    assert said(state, *outages) == expected


def test_the_cause_is_the_one_that_keeps_all_roles_back():
    found = loses(cluster(replace(PACEMAKER, hint=say("no-fencing-device"))), failure("N1"))
    assert found.reasons[0].cause.code == "no-fencing-device"


def clones(*items):
    return cluster(replace(PACEMAKER, votes_needed=1), *CLONE, *items)


@each([
    (clones(), stop("N2"), ""),
    (clones(), stop("N2"), stop("N3"), OFFLINE),
    (clones(), drain("N2"), stop("N3"), OFFLINE),
    (clones(), drain("N2", "N3"), stop("N3"), ""),
    (clones(), stop("N2", "N3"), stop("N3"), ""),
    (clones(node("N2", paused=True)), stop("N3"), OFFLINE),
    (clones(node("N2", paused=True), replace(CLONE[1], owner="N2")), stop("N3"), ""),
    (clones(replace(CLONE[0], state=RoleState.OFFLINE)), stop("N2", "N3"), ""),
    (clones(replace(CLONE[0], type=RoleType.CORE)), stop("N2", "N3"), ""),
    (clones(replace(CLONE[0], id="everywhere")), stop("N2"), ""),
])  # fmt: skip
def test_a_role_that_runs_on_several_nodes_keeps_one(state, outages, expected):
    assert said(state, *outages) == expected


BACKED_UP = cluster(replace(WEB, backup=Backup.REPORTED))
UNDER_TEST = cluster(replace(OFF, replication=Replication(ReplicationState.REPLICATING, test=FailoverTest("t"))))
LAB = outside("lab", "N2")


@each([
    (BACKED_UP, drain("N1"), "will-wait-for-backup+"),
    (BACKED_UP, stop("N1"), "backup-can-fail"),
    (BACKED_UP, drain("N1"), stop("N1"), ""),
    (BACKED_UP, failure("N1"), ""),
    (UNDER_TEST, drain("N1"), "test-machine-cannot-move"),
    (UNDER_TEST, failure("N1"), ""),
    (cluster(LAB), restart("N2"), "verdict-other-machines-stop"),
    (cluster(LAB), failure("N2"), "verdict-other-machines-stop+"),
    (cluster(outside("lab", "N2", is_hardware_known=False)), stop("N2"), "verdict-other-machines-unknown?"),
    (cluster(outside("lab", "N2", dvd=ON_VOLUME)), stop("N2"), "verdict-other-machines-stop"),
    *((cluster(LAB), outage, "") for outage in (drain("N2"), stop("N2"), restart("N3"))),
    (cluster(LAB, node("N2", state=NodeState.DOWN)), restart("N2"), ""),
    (cluster(outside("lab", "N2", power=Power.UNKNOWN)), restart("N2"), "verdict-other-machines-unknown?"),
])  # fmt: skip
def test_backups_and_machines_outside_the_cluster_count(state, outages, expected):
    assert said(state, *outages) == expected


def test_a_copy_keeps_only_the_remarks_on_its_recording():
    state = recorded.marked_as_recorded(cluster(), [])
    assert (recorded.is_recorded(state), recorded.remarks_on_recording(state.cluster)) == (True, (recorded.RECORDED,))
    assert recorded.remarks_on_recording(marked_as_old(cluster()).cluster) == ()
