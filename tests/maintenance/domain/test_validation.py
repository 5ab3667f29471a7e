"""Each validation test passes in a good cluster, and finds what is wrong in others."""

from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.registry import TESTS, applicable, run_test
from clustermgr.maintenance.words.advice import ADVICE
from clustermgr.maintenance.words.test_names import TESTS as NAMES
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import Disk, Interface, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import (
    AccessState,
    DiskState,
    DiskUse,
    DrainState,
    NetworkState,
    NetworkUse,
    NodeState,
    QuorumModel,
    ResourceState,
    RoleState,
    WitnessState,
)
from clusters.domain.values.traits import Trait
from clusters.presenters.words.sentences import CATALOGUE
from tests.maintenance.domain.validated_cluster import (
    ACCESSES,
    ADAPTERS,
    DB,
    DB_VM,
    FAST,
    INFO,
    LAN,
    N1,
    N3,
    NAME,
    NODES,
    NOON,
    OFFERS,
    PACEMAKER,
    VOLUME,
    WEB,
    WEB_VM,
    WITNESS,
    WITNESS_DISK,
    cluster,
    every,
)
from tests.maintenance.domain.windows_findings import FOUND, USUAL, WINDOWS
from vms.domain.hardware import Checkpoint, Firmware, VirtualDisk
from vms.domain.items import Heartbeat, HostOffer, OfflineAction, UnclusteredMachine, VirtualMachine

FAILED, WARNING, NOT_RUN = ValidationVerdict.FAILED, ValidationVerdict.WARNING, ValidationVerdict.NOT_RUN
GUEST = replace(N3, remarks=(say("node-is-remote"),), hardware="", cpus=0, memory_mb=0, assigned_vote=0)


def info(**changes):
    return replace(INFO, **changes)


def third_with(remark):
    return replace(N3, remarks=(say(remark, node="HV03"),))


def pacemaker(hint="", *remarks):
    return replace(
        PACEMAKER, hint=say(hint), remarks=tuple(say(remark, nodes="HV03", node="HV03") for remark in remarks)
    )


BROKEN = {
    "node-models": [
        (WARNING, "found-other-model", (replace(N3, hardware="R740"),)),
        (NOT_RUN, "found-value-not-reported", (replace(N3, hardware=""),)),
    ],
    "node-processors": [(WARNING, "found-other-processors", (replace(N3, cpus=16),))],
    "node-memory": [(WARNING, "found-other-memory", (replace(N3, memory_mb=1024),))],
    "node-versions": [
        (NOT_RUN, "found-no-version", (info(profile=""),)),
        (WARNING, "found-other-versions", (pacemaker("", "cluster-versions-differ"),)),
        (NOT_RUN, "found-version-not-reported", (pacemaker("", "node-version-unknown"),)),
    ],
    "node-sites": [(WARNING, "found-nodes-without-site", (replace(N3, site=""),))],
    "node-states": [
        (FAILED, "found-nodes-down", (replace(N3, state=NodeState.DOWN),)),
        (WARNING, "found-nodes-joining", (replace(N3, state=NodeState.JOINING),)),
        (NOT_RUN, "found-nodes-unknown", (replace(N3, state=NodeState.UNKNOWN),)),
    ],
    "node-quarantine": [
        (FAILED, "found-nodes-isolated", (replace(N3, state=NodeState.ISOLATED),)),
        (FAILED, "found-nodes-quarantined", (replace(N3, state=NodeState.QUARANTINED),)),
        (NOT_RUN, "found-nodes-unknown", (replace(N3, state=NodeState.UNKNOWN),)),
    ],
    "node-pauses": [
        (WARNING, "found-nodes-paused", (replace(N3, paused=True),)),
        (WARNING, "found-drains-stopped", (replace(N3, paused=True, drain=DrainState.FAILED),)),
    ],
    "node-health": [
        (FAILED, "found-unhealthy-nodes", (PACEMAKER, replace(N3, remarks=(say("node-health", health="red"),))))
    ],
    "node-offers": [
        (NOT_RUN, "found-value-not-reported", (Node("n4", "HV04"),)),
        (WARNING, "found-other-switches", (replace(OFFERS[2], switches=()),)),
        (WARNING, "found-other-firmware", (replace(OFFERS[2], firmware=(Firmware.UEFI,)),)),
        (WARNING, "found-other-machine-types", (replace(OFFERS[2], machine_types=("q35",)),)),
    ],
    "network-count": [
        (WARNING, "found-one-cluster-network", (replace(FAST, use=NetworkUse.NONE),)),
        (FAILED, "found-no-cluster-network", every((LAN, FAST), use=NetworkUse.NONE)),
    ],
    "network-connections": [
        (WARNING, "found-nodes-not-connected", (Node("n4", "HV04"), Interface("n4@lan", "HV04", "n4", "lan")))
    ],
    "network-states": [
        (FAILED, "found-networks-broken", (replace(LAN, state=NetworkState.PARTITIONED),)),
        (NOT_RUN, "found-networks-unknown", (replace(LAN, state=NetworkState.UNKNOWN),)),
        (FAILED, "found-adapters-broken", (replace(ADAPTERS[0], state=NetworkState.UNREACHABLE),)),
    ],
    "network-addresses": [
        (FAILED, "found-address-twice", (replace(ADAPTERS[0], address=ADAPTERS[1].address),)),
        (WARNING, "found-adapters-without-address", (replace(ADAPTERS[0], address=""),)),
        (NOT_RUN, "found-no-addresses", every(ADAPTERS, address="")),
    ],
    "network-subnets": [
        (FAILED, "found-addresses-outside", (replace(ADAPTERS[0], address="192.168.0.1"),)),
        (WARNING, "found-subnet-twice", (replace(LAN, subnet=FAST.subnet), *every(ADAPTERS, address=""))),
        (NOT_RUN, "found-no-subnets", every((LAN, FAST), subnet="")),
    ],
    "migration-networks": [
        (WARNING, "found-no-migration-network", (replace(FAST, migration_rank=0),)),
        (FAILED, "found-nodes-without-migration", (replace(ADAPTERS[3], state=NetworkState.DOWN),)),
    ],
    "migration-speed": [
        (WARNING, "found-slow-migration-network", (replace(LAN, speed_mbit=25_000),)),
        (NOT_RUN, "found-no-speed", (replace(FAST, speed_mbit=0),)),
    ],
    "disk-states": [
        (FAILED, "found-disks-failed", (replace(VOLUME, state=DiskState.FAILED),)),
        (FAILED, "found-disks-offline", (replace(VOLUME, state=DiskState.OFFLINE),)),
        (WARNING, "found-disks-in-maintenance", (replace(VOLUME, state=DiskState.MAINTENANCE),)),
        (NOT_RUN, "found-disks-unknown", (replace(VOLUME, state=DiskState.UNKNOWN),)),
    ],
    "volume-access": [
        (FAILED, "found-volume-not-reached", (replace(ACCESSES[1], state=AccessState.UNAVAILABLE),)),
        (WARNING, "found-volume-unmounted",
         (info(traits=(Trait.ALWAYS_DRAINS,)), replace(N1, paused=True),
          replace(ACCESSES[0], state=AccessState.UNAVAILABLE))),
        (NOT_RUN, "found-access-unknown", (Node("n4", "HV04"),)),
    ],
    "volume-direct-access": [
        (WARNING, "found-access-redirected", (replace(ACCESSES[1], state=AccessState.BLOCK_REDIRECTED),)),
        (FAILED, "found-access-paused", (replace(ACCESSES[1], state=AccessState.PAUSED),)),
    ],
    "volume-space": [
        (WARNING, "found-volumes-almost-full", (replace(VOLUME, used_mb=VOLUME.capacity_mb * 92 // 100),)),
        (FAILED, "found-volumes-full", (replace(VOLUME, used_mb=VOLUME.capacity_mb),)),
        (NOT_RUN, "found-space-unknown", (replace(VOLUME, capacity_mb=0),)),
    ],
    "quorum": [
        (FAILED, "found-no-quorum", (info(has_quorum=False),)),
        (WARNING, "found-forced-quorum", (info(forced=True),)),
        (NOT_RUN, "found-quorum-unknown", (info(has_quorum=None),)),
    ],
    "quorum-witness": [
        (FAILED, "found-disk-only", (info(quorum_model=QuorumModel.DISK_ONLY),)),
        (WARNING, "found-witness-makes-votes-even", (info(profile="2008R2", dynamic_quorum=False),)),
    ],
    "quorum-witness-state": [
        (FAILED, "found-witness-failed", (replace(WITNESS, state=WitnessState.FAILED),)),
        (NOT_RUN, "found-witness-unknown", (replace(WITNESS, state=WitnessState.UNKNOWN),)),
        (WARNING, "found-witness-disk-small", (replace(WITNESS_DISK, capacity_mb=500),)),
        (FAILED, "found-witness-on-volume", (replace(WITNESS, disk="csv1"),)),
    ],
    "quorum-votes": [
        (WARNING, "found-nodes-without-vote", (replace(N3, assigned_vote=0),)),
        (WARNING, "found-static-votes", (info(dynamic_quorum=False),)),
    ],
    "quorum-failures": [
        (FAILED, "found-no-failure-survived", (info(survives=0),)),
        (NOT_RUN, "found-cluster-stopped", (info(has_quorum=False),)),
        (NOT_RUN, "found-quorum-unknown", (info(has_quorum=None),)),
    ],
    "core-resources": [
        (FAILED, "found-core-resources-down", (replace(NAME, state=ResourceState.FAILED),)),
        (NOT_RUN, "found-resources-unknown", (replace(NAME, state=ResourceState.UNKNOWN),)),
    ],
    "fencing": [
        (FAILED, "found-no-fencing-device", (pacemaker("no-fencing-device"),)),
        (FAILED, "found-fencing-disabled", (pacemaker("fencing-disabled"),)),
        (NOT_RUN, "found-fencing-unknown", (pacemaker("cluster-maintenance-mode"),)),
        (FAILED, "found-fencing-failed", (pacemaker("", "node-fencing-failed"),)),
        (FAILED, "found-failure-not-survived", (PACEMAKER, third_with("node-not-fenceable"))),
        (NOT_RUN, "found-failure-unknown", (PACEMAKER, third_with("node-fencing-unknown"))),
    ],
    "cluster-options": [
        (FAILED, "found-all-roles-stopped", (pacemaker("", "why-all-stopped"),)),
        (FAILED, "found-quorum-ignored", (pacemaker("", "quorum-ignored"),)),
        (WARNING, "found-maintenance-mode", (pacemaker("cluster-maintenance-mode"),)),
    ],
    "heartbeats": [(WARNING, "found-short-heartbeats", (info(properties=(("SameSubnetThreshold", "5"),)),))],
    "functional-level": [
        (WARNING, "found-old-functional-level", (info(properties=(("ClusterFunctionalLevel", "11"),)),))
    ],
    "role-states": [
        (FAILED, "found-roles-failed", (replace(WEB, state=RoleState.FAILED),)),
        (WARNING, "found-roles-partial", (replace(WEB, state=RoleState.PARTIAL),)),
        (NOT_RUN, "found-roles-unknown", (replace(WEB, state=RoleState.UNKNOWN),)),
    ],
    "possible-owners": [
        (FAILED, "found-single-owner", (Resource("r", "R", "web", possible_owners=("n1", "evicted")),))
    ],
    "preferred-owners": [
        (WARNING, "found-preferred-owner-gone", (replace(WEB, preferred_owners=("evicted",)),)),
        (
            WARNING, "found-preferred-owner-refused",
            (replace(WEB, preferred_owners=("n3",)), Resource("r", "R", "web", possible_owners=("n1", "n2"))),
        ),
    ],
    "memory-after-failure": [
        (FAILED, "found-roles-stranded", (replace(WEB, memory_mb=250 * 1024), replace(DB, memory_mb=250 * 1024),
                                          replace(N3, state=NodeState.DOWN))),
        (NOT_RUN, "found-value-not-reported", (replace(N3, memory_mb=0),)),
    ],
    "affinity-rules": [
        (WARNING, "found-rules-broken", (AffinityRule("r", "R", RuleType.SAME_NODE, members=("web", "db")),)),
        (
            WARNING, "found-rules-broken",
            (replace(DB, owner="n1"),
             AffinityRule("r", "R", strength=Strength.ENFORCED, members=("web", "db"))),
        ),
    ],
    "machine-configuration": [(WARNING, "found-drift", (replace(WEB, drift=(say("changed-memory"),)),))],
    "machine-repairs": [(WARNING, "found-repairs", (replace(WEB_VM, repairs=("firmware",)),))],
    "machine-migrations": [
        (FAILED, "found-migration-fails", (replace(OFFERS[2], connections=(("n1", "cause-certificate"),)),)),
        (NOT_RUN, "found-migration-not-tested", (replace(OFFERS[2], connections=(("n1", "not-allowed"),)),)),
        (NOT_RUN, "found-migration-not-tested", (replace(OFFERS[2], connections=()),)),
    ],
    "machine-node-shutdown": [
        (WARNING, "found-no-shutdown-order", (replace(OFFERS[2], migrates_at_shutdown=False),)),
        (NOT_RUN, "found-value-not-reported", (replace(OFFERS[2], migrates_at_shutdown=None),)),
    ],
    "machine-switches": [(FAILED, "found-switch-missing", (replace(OFFERS[2], switches=("Test",)),))],
    "machine-files": [
        (WARNING, "found-local-disks", (replace(WEB_VM, disks=(VirtualDisk("d", "Disk", path="D:\\web.vhdx"),)),)),
        (WARNING, "found-local-media", (replace(WEB_VM, dvd="D:\\tools.iso"),)),
        (NOT_RUN, "found-no-disk-files", every((WEB_VM, DB_VM), disks=())),
    ],
    "machine-checkpoints": [
        (WARNING, "found-old-checkpoints",
         (replace(WEB_VM, checkpoints=(Checkpoint("c", "C", created_at=NOON - timedelta(days=31)),)),))
    ],
    "machine-offline-actions": [
        (WARNING, "found-no-shutdown",
         (replace(WEB_VM, offline_action=OfflineAction.SHUT_DOWN, guest_shutdown=False),))
    ],
    "machine-heartbeats": [
        (WARNING, "found-guests-without-heartbeat", (replace(WEB_VM, heartbeat=Heartbeat.LOST),)),
        (WARNING, "found-critical-applications", (replace(WEB_VM, heartbeat=Heartbeat.APPLICATION_CRITICAL),)),
    ],
    "machine-roles": [(WARNING, "found-unclustered-machines", (UnclusteredMachine("x", "X", "x.xml", WEB_VM),))],
}  # fmt: skip
"""By test: the result, the message, and the changed items of the good cluster."""

MISSING = {
    "node-models": ("found-nothing-to-compare", (Node,)),
    "node-states": ("found-no-nodes", (Node,)),
    "network-count": ("found-no-networks", (Network,)),
    "network-states": ("found-no-networks", (Network,)),
    "network-connections": ("found-no-adapters", (Interface,)),
    "disk-states": ("found-no-disks", (Disk,)),
    "volume-direct-access": ("found-no-accesses", (VolumeAccess,)),
    "quorum-witness-state": ("found-no-witness", (Witness,)),
    "machine-switches": ("found-no-switches", (HostOffer,)),
}
"""By test: the message if the cluster reports no objects of these classes."""

OF_PACEMAKER = ("fencing", "cluster-options", "node-health", "machine-migrations", "machine-node-shutdown")
ELSEWHERE = {
    "found-run-cancelled", "found-never-observed", "found-paths-unknown", "found-failover-failed",
    "found-failover-cancelled", "found-user-deleted", "found-even-votes-without-witness",
    "found-fewer-failures-survived", "found-machines-not-read", "found-no-heartbeat-settings", "found-untied-machines",
    "found-permanent-block",
}  # fmt: skip
"""Messages that other tests check."""


def find(name: str, state: State) -> list[tuple[ValidationVerdict, str]]:
    return [(finding.result, finding.message.code) for finding in run_test(TESTS[name], state, NOON)]


@pytest.mark.parametrize("name", BROKEN)
def test_a_good_cluster_passes(name):
    state = cluster(PACEMAKER) if name in OF_PACEMAKER else cluster()
    assert name in {test.name for test in applicable(state)} | {"affinity-rules"}
    assert find(name, state) == []


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "result", "code", "items"), [(name, *case) for name, cases in BROKEN.items() for case in cases]
)
def test_a_fault_is_found(name, result, code, items):
    assert find(name, cluster(*items)) == [(result, code)]


@pytest.mark.parametrize("name", MISSING)
def test_a_test_without_data_is_never_passed(name):
    code, classes = MISSING[name]
    assert find(name, cluster(without=classes)) == [(NOT_RUN, code)]


@pytest.mark.parametrize(("name", "result", "code", "items"), FOUND)
def test_a_windows_cluster_has_a_fault_or_no_result(name, result, code, items):
    assert find(name, cluster(WINDOWS, *items)) == [(result, code)]


@pytest.mark.parametrize(("name", "items"), USUAL)
def test_a_usual_windows_cluster_passes(name, items):
    state = cluster(WINDOWS, *items)
    assert TESTS[name].applies(state)
    assert find(name, state) == []


def test_a_windows_cluster_without_virtual_machines_needs_no_live_migration():
    names = {test.name for test in applicable(cluster(WINDOWS, without=(Role, VirtualMachine)))}
    assert not names & {"migration-networks", "migration-speed"}
    assert "machine-repairs" not in {test.name for test in applicable(cluster(WINDOWS))}


def test_the_number_of_votes_decides_whether_a_witness_is_missing():
    assert find("quorum-witness", cluster(without=(Witness,))) == [(WARNING, "found-no-witness")]
    four = cluster(PACEMAKER, Node("n4", "HV04"), without=(Witness,))
    assert find("quorum-witness", four) == [(WARNING, "found-even-votes-without-witness")]
    assert find("quorum-witness", cluster(PACEMAKER, without=(Witness,))) == []


def test_the_recommended_quorum_settings_are_compared():
    four = cluster(*(replace(node, current_vote=1) for node in NODES), Node("n4", "HV04"), Node("n5", "HV05"),
                   info(survives=1))  # fmt: skip
    assert find("quorum-failures", four) == [(WARNING, "found-fewer-failures-survived")]


def test_a_volume_that_is_offline_says_nothing_about_its_paths():
    cut = [replace(access, state=AccessState.UNAVAILABLE) for access in ACCESSES]
    state = cluster(replace(VOLUME, state=DiskState.OFFLINE), *cut)
    assert find("volume-access", state) == []
    assert find("disk-states", state) == [(FAILED, "found-disks-offline")]


def test_disks_of_roles_are_not_tested_without_a_failover():
    state = cluster(Disk("d", "D", use=DiskUse.ROLE, role="web"))
    assert find("disk-paths", state) == [(NOT_RUN, "found-paths-unknown")]


def test_remote_nodes_need_no_vote_and_no_cluster_network():
    state = cluster(GUEST, *(adapter for adapter in ADAPTERS if adapter.node != "n3"), without=(Interface,))
    for name in ("node-models", "network-connections", "quorum-votes"):
        assert find(name, state) == []


def test_roles_that_outnumber_the_nodes_are_spread_as_evenly_as_possible():
    names = ("a", "b", "c", "d")
    roles = [replace(WEB, id=name, name=name, anti_affinity=("web",)) for name in names]
    spread = [replace(role, owner=f"n{place % 3 + 1}") for place, role in enumerate(roles)]
    assert find("affinity-rules", cluster(*spread)) == []
    assert find("affinity-rules", cluster(*roles)) == [(WARNING, "found-rules-broken")]


def test_tests_that_do_not_apply_to_a_cluster_are_left_out():
    simulated, pacemaker = ({test.name for test in applicable(cluster(info))} for info in (INFO, PACEMAKER))
    assert {"heartbeats", "migration-networks"} <= simulated - pacemaker
    assert {"fencing", "cluster-options"} <= pacemaker - simulated


def test_a_message_names_only_a_few_objects():
    nodes = [replace(N1, id=f"x{number}", name=f"X{number}", state=NodeState.DOWN) for number in range(8)]
    (found,) = run_test(TESTS["node-states"], cluster(*nodes), NOON)
    assert dict(found.message.params)["nodes"] == "X0, X1, X2, X3, X4, …"
    assert len(found.objects) == 8


def test_every_test_has_a_name_and_a_case():
    assert NAMES.keys() == TESTS.keys() | {"disk-failover"}
    assert BROKEN.keys() | {name for name, *_ in FOUND} | {"disk-paths"} == TESTS.keys()


def test_every_message_has_a_case():
    cases = {code for cases in BROKEN.values() for _result, code, _items in cases}
    cases |= {code for code, _classes in MISSING.values()} | ELSEWHERE
    cases |= {code for _name, _result, code, _items in FOUND if code.startswith("found-")}
    assert {code for code in CATALOGUE if code.startswith("found-")} == cases


def test_every_problem_has_an_effect_and_a_remedy():
    problems = {code for cases in BROKEN.values() for result, code, _items in cases if result is not NOT_RUN}
    problems |= {code for _name, result, code, _items in FOUND if result is not NOT_RUN}
    assert problems <= ADVICE.keys()
    assert ADVICE.keys() <= CATALOGUE.keys()
