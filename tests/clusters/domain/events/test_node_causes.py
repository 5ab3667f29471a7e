"""Why a node failed: each rule, and what it must not claim. Times are seconds after the cluster noticed the failure."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.incidents.node_causes import diagnose, is_by_windows_update
from clusters.domain.incidents.node_evidence import Absence, FailedStop, FenceRequest, NodeEvidence, NodeFencing, Peer
from clusters.domain.incidents.node_logs import NOT_IN_ENDPOINT, NodeEvent, NodeEventKind, NodeLog

FAILED_AT = datetime(2026, 3, 1, 3, 12, tzinfo=UTC)


def at(seconds):
    return FAILED_AT + timedelta(seconds=seconds)


def event(kind, seconds, **fields):
    return NodeEvent(at(seconds), NodeEventKind(kind), **fields)


ABSENCE = Absence("3", "N3", FAILED_AT, at(1500), at(-86400), peers=(Peer("N1"), Peer("N2")))
OLD_BOOT = event("boot", -90000)
CRASH = event("boot", 1200), event("unexpected-boot", 1203, stop_code=0x133)
RESET = event("boot", 1200), event("unexpected-boot", 1203)
SHUTDOWN = event("shutdown-request", -40, name="shutdown.exe"), event("shutdown", 20), event("boot", 200)
PARTITION = event("peer-loss", 1, name="n1"), event("peer-loss", 1, name="n2"), event("quorum-loss", 2)
BY_CLUSTER = NodeFencing(at(8), "N1", "pacemaker-controld.812")
BY_HAND = NodeFencing(at(3), "N1", "stonith_admin.4410")


def windows(*events, **absence):
    return NodeEvidence(replace(ABSENCE, **absence), NodeLog((OLD_BOOT, *events)))


def linux(*events, fencings=(), stops=(), requests=(), **absence):
    log = NodeLog((OLD_BOOT, *events), is_journal=True)
    return NodeEvidence(replace(ABSENCE, **absence), log, fencings=fencings, failed_stops=stops, requests=requests)


CASES = {
    "a stop code": (windows(*CRASH), "crashed"),
    "no stop code": (windows(*RESET), "no-shutdown"),
    "a boot without event 41": (windows(event("boot", 1200)), "not-known"),
    "a shutdown": (windows(*SHUTDOWN), "shut-down"),
    "a cancelled shutdown": (windows(SHUTDOWN[0], *CRASH), "crashed"),
    "a shutdown as the cure": (windows(event("shutdown-request", 30), *SHUTDOWN[1:]), "not-known"),
    "a shutdown before the last join": (windows(*SHUTDOWN[:2], joined_at=at(-10)), "not-known"),
    "a shutdown after the next boot": (
        windows(*CRASH, event("shutdown-request", 1300), event("shutdown", 1310)),
        "crashed",
    ),
    "the loss of all others": (windows(*PARTITION), "lost-contact"),
    "the same, and a later reset": (windows(*PARTITION, *RESET), "lost-contact"),
    "the same, which ends its service": (windows(*PARTITION, event("service-failure", 3)), "lost-contact"),
    "the loss of only one other": (windows(PARTITION[0], *RESET), "not-known"),
    "the same, and then of the quorum": (windows(PARTITION[0], PARTITION[2], *RESET), "lost-contact"),
    "a loss after the highest threshold of heartbeats": (
        windows(*(replace(one, at=at(120)) for one in PARTITION)),
        "lost-contact",
    ),
    "a halt for the network": (windows(event("network-halt", -2), event("service-failure", -1)), "lost-contact"),
    "the same, after the others have noticed": (windows(event("network-halt", 90), *RESET), "lost-contact"),
    "the same, long after the failure": (windows(event("network-halt", 600)), "not-known"),
    "no network when the failed service restarts": (
        windows(event("service-failure", -2), event("network-halt", 60)),
        "service-stopped",
    ),
    "a shutdown that drains for an hour": (windows(event("shutdown-request", -3600), *SHUTDOWN[1:]), "shut-down"),
    "a request before the last boot": (
        windows(event("shutdown-request", -3600), event("boot", -3000), *SHUTDOWN[1:], joined_at=None),
        "not-known",
    ),
    "an old request, and a shutdown as the cure": (
        windows(event("shutdown-request", -3600), event("shutdown-request", 10), *SHUTDOWN[1:]),
        "not-known",
    ),
    "the loss of a node that had failed": (windows(event("peer-loss", -100, name="N4"), *RESET), "no-shutdown"),
    "the loss of a node that has returned since": (
        windows(event("peer-loss", -200, name="N1"), *CRASH, peers=(Peer("N1", at(-100)),)),
        "crashed",
    ),
    "a failed service": (windows(event("service-failure", -2)), "service-stopped"),
    "a service that ended with the quorum": (
        windows(event("quorum-loss", -3), event("service-failure", -2)),
        "not-known",
    ),
    "a service that failed later": (windows(event("service-failure", 50)), "not-known"),
    "a reset of a node that was still running": (windows(event("last-entry", 900), *RESET), "not-known"),
    "a crash of the boot after the next": (windows(event("boot", 1150), *CRASH), "not-known"),
    "a crash after the return": (windows(*CRASH, returned_at=at(600)), "not-known"),
    "an unobserved crash": (windows(*CRASH, unobserved_since=at(-7200)), "crashed"),
    "two unobserved boots": (windows(event("boot", -3600), *CRASH, unobserved_since=at(-7200)), "not-known"),
    "a fencing by the cluster": (linux(fencings=(BY_CLUSTER,)), "silent-and-fenced"),
    "the same, and a journal that ends": (
        linux(event("last-entry", -9), event("boot", 200), fencings=(BY_CLUSTER,)),
        "silent-and-fenced",
    ),
    "a soft power-off by the device": (
        linux(event("shutdown-request", 7), fencings=(BY_CLUSTER,)),
        "silent-and-fenced",
    ),
    "a fencing of an earlier failure": (linux(fencings=(NodeFencing(at(-300)),), joined_at=at(-200)), "not-known"),
    "an unobserved fencing": (linux(fencings=(BY_CLUSTER,), unobserved_since=at(-7200)), "not-known"),
    "a fencing that the node requested": (
        linux(fencings=(replace(BY_HAND, client="pacemaker-fenced.7"),)),
        "not-known",
    ),
    "stonith_admin": (linux(fencings=(BY_HAND,)), "fenced-manually"),
    "the same, joined by the cluster": (linux(fencings=(replace(BY_CLUSTER, at=at(3)), BY_HAND)), "fenced-manually"),
    "stonith_admin as the cure": (linux(fencings=(replace(BY_HAND, at=at(300)),)), "silent-and-fenced"),
    "an operation": (
        linux(fencings=(BY_CLUSTER,), requests=(FenceRequest(at(-2), 7, "k", "eva", ""),)),
        "fenced-manually",
    ),
    "an operation as the cure": (
        linux(fencings=(replace(BY_HAND, at=at(30)),), requests=(FenceRequest(at(26), 7, "k", "eva", ""),)),
        "silent-and-fenced",
    ),
    "a failed stop": (
        linux(fencings=(BY_CLUSTER,), stops=(FailedStop(at(-120), "web1"),), condemned_at=at(0)),
        "fenced-by-cluster",
    ),
    "a failed stop without a decision": (
        linux(fencings=(BY_CLUSTER,), stops=(FailedStop(at(-120), "web1"),)),
        "not-known",
    ),
    "a node that only the console reaches": (linux(fencings=(BY_CLUSTER,), cut_off_at=at(1)), "lost-contact"),
    "the same after its fencing": (linux(fencings=(BY_CLUSTER,), cut_off_at=at(30)), "silent-and-fenced"),
    "a failed unit": (linux(event("service-failure", -3), fencings=(BY_CLUSTER,)), "service-stopped"),
    "a stopped Pacemaker, and a fencing": (
        linux(fencings=(replace(BY_CLUSTER, at=at(400)),), stopped_at=at(0)),
        "service-stopped",
    ),
    "the same without a fencing or a boot": (linux(stopped_at=at(0)), "service-stopped"),
    "the same during a shutdown": (linux(event("shutdown", -1), event("boot", 200), stopped_at=at(0)), "shut-down"),
    "the same after its fencing and boot": (linux(fencings=(BY_CLUSTER,), stopped_at=at(50)), "silent-and-fenced"),
    "a shutdown in the journal": (linux(event("shutdown", -1), event("boot", 200)), "shut-down"),
    "a journal without one": (linux(event("last-entry", -3000), event("boot", 200)), "no-shutdown"),
    "a journal of an earlier boot": (linux(event("last-entry", -89000), event("boot", 200)), "not-known"),
}


@pytest.mark.parametrize("case", CASES)
def test_the_first_rule_with_evidence_decides(case):
    evidence, cause = CASES[case]
    diagnosis = diagnose(evidence)
    assert diagnosis.cause == cause
    assert bool(diagnosis.missing) is (cause == "not-known")


def test_it_did_not_reboot_needs_a_last_boot_before_the_failure():
    assert diagnose(windows(*PARTITION)).kept_running
    assert not diagnose(windows(*PARTITION, *RESET)).kept_running
    assert not diagnose(NodeEvidence(ABSENCE, NodeLog(PARTITION, gap=NOT_IN_ENDPOINT))).kept_running


@pytest.mark.parametrize(("program", "is_update"), [("MoUsoCoreWorker.exe", True), ("svchost.exe", False)])
def test_only_its_own_programs_are_windows_update(program, is_update):
    assert is_by_windows_update(diagnose(windows(replace(SHUTDOWN[0], name=program), *SHUTDOWN[1:]))) is is_update


def test_a_lost_quorum_alone_is_not_called_no_reason():
    assert diagnose(windows(PARTITION[2])).missing.code == "node-cause-lost-quorum"


def test_a_node_is_not_blamed_for_a_quorum_that_the_whole_cluster_lost_with_another():
    diagnosis = diagnose(windows(PARTITION[0], PARTITION[2], *CRASH, lacked_quorum=True))
    assert (diagnosis.cause, diagnosis.missing.code) == ("not-known", "node-cause-lost-quorum-with-peer")
    assert diagnose(windows(*PARTITION, lacked_quorum=True)).cause == "lost-contact"
