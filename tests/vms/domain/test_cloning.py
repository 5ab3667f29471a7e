"""When a machine can be cloned, what the clone gets, and who may ask for it."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.observing.identities import created_by
from clusters.domain.operations import Operation, Status
from clusters.domain.requests.claims import changed_by
from clusters.domain.requests.rights import requests
from clusters.domain.requests.rights.action_sets import ActionSet, is_operator, permit_of
from clusters.domain.states import DiskState, DiskUse, NodeState, RoleState
from clusters.domain.values.replication import ReplicationMode
from clusters.operations.decisions import advance_all
from tests.support.small_cluster import N2, VM, WEB, cluster
from vms.domain.actions.cloning import ACTIONS, address_used_twice
from vms.domain.cloning import plan, refusals, series
from vms.domain.commands import CloneMachine
from vms.domain.hardware import Checkpoint, NetworkAdapter, VirtualDisk
from vms.domain.items import Power

VOLUME = Disk("v", "V", use=DiskUse.SHARED_VOLUME, state=DiskState.ONLINE, capacity_mb=35_000, used_mb=10_000)
DISK = VirtualDisk("d", "System", "v", 80_000, 10_000, "/v/web.img")
ROLE = replace(WEB, state=RoleState.OFFLINE, tags=("web",))
OFF = replace(VM, power=Power.OFF, memory_mb=40_000, disks=(DISK,), tags=("web",))
CLONE = CloneMachine("web", "WEB-09")


def state(*items):
    return cluster(VOLUME, ROLE, OFF, *items)


@pytest.mark.parametrize(
    ("item", "code"),
    [
        (OFF, ""),
        (replace(OFF, power=Power.RUNNING), "clone-needs-off"),
        (replace(OFF, power=Power.PAUSED), "clone-needs-off"),
        (replace(OFF, power=Power.SAVED), "clone-of-saved"),
        (replace(OFF, power=Power.UNKNOWN), "state-unknown"),
        (replace(OFF, is_hardware_known=False), "machine-not-read"),
        (replace(OFF, disks=()), "clone-without-disks"),
        (replace(OFF, disks=(VirtualDisk("d", "System"),)), "clone-size-unknown"),
        (replace(OFF, disks=(replace(DISK, used_mb=None),)), "volume-too-small"),
        (replace(OFF, checkpoints=(Checkpoint("c", "c"),)), "volume-too-small"),
        (replace(OFF, id="other"), "clone-disk-shared"),
        (replace(OFF, id="other", disks=(replace(DISK, path="/V/Web.IMG"),)), "clone-disk-shared"),
        (replace(ROLE, replication_mode=ReplicationMode.REPLICA), "clone-of-replica"),
        (replace(ROLE, replication_mode=ReplicationMode.PRIMARY), ""),
        (replace(VOLUME, used_mb=24_500), "volume-too-small"),
        (replace(VOLUME, used_mb=None), "clone-space-unknown"),
        (replace(VOLUME, state=DiskState.FAILED), "volume-not-online"),
        (replace(N2, state=NodeState.DOWN), "node-down"),
    ],
)
def test_a_clone_needs_disks_at_rest_and_proven_space(item, code):
    assert refusals.refusal(state(item), replace(CLONE, volume="v", node="N2")).code == code


@pytest.mark.parametrize("name", [" ", "web-01", "a/b", "a\\b", "a\nb", "a" * 101])
def test_an_unusable_name_is_refused(name):
    assert "name" in refusals.refusal(state(), replace(CLONE, machine=name)).code


@pytest.mark.parametrize(("connect", "switch"), [(False, ""), (True, "LAN")])
def test_a_clone_has_nothing_that_identifies_the_original(connect, switch):
    adapter = NetworkAdapter("a", "LAN", "00:15:5d:00:00:01", 7, addresses=("192.0.2.1",))
    original = replace(OFF, uuid="1", adapters=(adapter,), dvd="seed.iso", has_tpm=True, tpm_certificates=("ab",))
    clone = plan.clone_of(original, replace(CLONE, connect=connect))
    assert (clone.adapters, clone.has_tpm) == ((NetworkAdapter("a", switch, vlan=7),), True)
    assert not any((clone.uuid, clone.tags, clone.dvd, clone.tpm_certificates))


@pytest.mark.parametrize("names", [["WEB-09", "WEB-10", "WEB-11"], ["Test", "Test-2", "Test-3"]])
def test_copies_are_numbered(names):
    assert [one.machine for one in series.commands(replace(CLONE, machine=names[0]), {"copies": "3"})] == names


@pytest.mark.parametrize(
    ("first", "items", "possible"),
    [
        (CLONE, [], 2),
        (CLONE, [replace(VOLUME, id="w")], 4),
        (replace(CLONE, start=True), [replace(VOLUME, id="w")], 3),
        (replace(CLONE, machine="WEB-00"), [], 1),
    ],
)
def test_space_memory_and_names_are_checked_for_all_copies_together(first, items, possible):
    commands = series.commands(first, {"copies": "9"})
    assert not series.refusal(state(*items), commands[:possible])
    assert dict(series.refusal(state(*items), commands).params)["name"] == commands[possible].machine


def test_no_limited_right_includes_cloning():
    limits = {LimitKind.TAG: "web", LimitKind.MACHINE: "web", LimitKind.NODE: "N1", LimitKind.CLUSTER: ""}
    permits = frozenset(
        permit_of(PermitScope(kind, value), actions, ["clone-machine"])
        for kind, value in limits.items()
        for actions in ActionSet
        if not is_operator(kind, actions)
    )
    assert requests.refusal(permits, CLONE, state()).code == "action-not-permitted"


def test_a_cluster_makes_one_clone_at_a_time():
    stored = [Operation("a", CLONE), Operation("b", CloneMachine("db", "DB-2"))]
    first, second = advance_all(stored, {}, datetime(2026, 1, 1, tzinfo=UTC), (), (), fresh=True).changed
    assert (first.status, second.status, second.message.code) == (Status.RUNNING, Status.QUEUED, "copy-waits")


def test_the_operation_explains_the_new_role_but_no_change_of_the_original():
    assert changed_by(CLONE, state()) == {Key("role", "WEB-09")}
    assert created_by([Operation("a", CLONE)]) == {"WEB-09"}


@pytest.mark.parametrize(
    ("files", "refusal", "effect"),
    [
        ((), "clone-identity-impossible", "clone-may-lack-network"),
        (("/v/cloud-init.iso",), "", "clone-with-cloud-init"),
    ],
)
def test_a_new_identity_needs_the_medium_of_cloud_init(files, refusal, effect):
    known = state(replace(OFF, files=files))
    assert refusals.refusal(known, replace(CLONE, new_identity=True)).code == refusal
    assert effect in [message.code for message in ACTIONS[0].effects(known, Key("role", "web"))]


def test_a_connected_clone_with_a_new_identity_still_warns_of_fixed_addresses():
    (effect,) = address_used_twice(replace(CLONE, connect=True, new_identity=True), state())
    assert effect.message.code == "clone-may-keep-addresses"
