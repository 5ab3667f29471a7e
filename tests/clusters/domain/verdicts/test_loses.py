"""Each fact that decides what an outage costs, with the answer that Windows or Pacemaker would give."""

from dataclasses import fields, replace

import pytest

from clusters.domain.commands import PauseNode, ShutDownNode
from clusters.domain.items import Resource, key_of
from clusters.domain.messages import say
from clusters.domain.pools.items import StoragePool
from clusters.domain.requests.judged_forecasts import next_loss_after
from clusters.domain.states import AccessState, NodeState, Priority, RoleState, WitnessState
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.loses import OutageAnalysis, loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import Outage, drain, failure, restart, stop
from clusters.domain.verdicts.relevance import IGNORED_FIELDS, may_change_margin
from clusters.domain.verdicts.verdict import Limit
from tests.clusters.domain.verdicts.small_cluster import (
    GB,
    MACHINE,
    PACEMAKER,
    WEB,
    WINDOWS,
    WITNESS,
    access,
    cluster,
    node,
    offer,
    outside,
)

DOWN = node("N3", state=NodeState.DOWN, current_vote=0)
STATIC = replace(WINDOWS, dynamic_quorum=False)
POOL = StoragePool("pool", "pool")
PINNED = Resource("web.vm", "web", "web", possible_owners=("N1",))
OFFLINE = replace(WEB, state=RoleState.OFFLINE)
UNMANAGED = Resource("web.vm", "web", "web", locked=True)
ONE_PATH = [access(name, state=AccessState.BLOCK_REDIRECTED, reason="NoDiskConnectivity") for name in ("N1", "N3")]
FULL = [node(name, memory_mb=4 * GB) for name in ("N2", "N3")]
TWO_VOTES = [DOWN, replace(WITNESS, vote=1)]
NO_VOTE = replace(DOWN, assigned_vote=0)
NOT_DIRECT = replace(WINDOWS, properties=(("S2DEnabled", "0"),))
DIRECT = replace(WINDOWS, properties=(("S2DEnabled", "1"),))
UNREAD = replace(STATIC, remarks=(say("windows-quorum-not-read"),))
OWN_SHARE = replace(WITNESS, name="\\\\N2\\witness", vote=1)

CASES = {
    "nothing is wrong": (cluster(), failure("N1"), "yes"),
    "one possible owner": (cluster(PINNED), failure("N1"), "no owners"),
    "one possible owner in a drain": (cluster(PINNED), drain("N1"), "no owners"),
    "an offline role that cannot leave is no loss": (cluster(PINNED, OFFLINE), drain("N1"), "yes"),
    "but needs no room": (cluster(*FULL, OFFLINE), drain("N1"), "yes"),
    "no room": (cluster(*FULL), failure("N1"), "no memory"),
    "No Auto Start stays off": (cluster(*FULL, replace(WEB, priority=Priority.NO_AUTO_START)), failure("N1"), "yes"),
    "fixed votes, one node down": (cluster(STATIC, node("N3", state=NodeState.DOWN)), restart("N2"), "no quorum"),
    "the witness keeps the last node": (cluster(*TWO_VOTES), failure("N2"), "yes"),
    "the witness fails too": (cluster(*TWO_VOTES), Outage(("N2",), witness=True), "no quorum"),
    "the witness runs on the node": (cluster(*TWO_VOTES, outside("files", "N2")), failure("N2"), "no quorum"),
    "the share of a node restarts with it": (
        cluster(STATIC, NO_VOTE, OWN_SHARE), restart("N2"), "no quorum",
    ),
    "another share does not": (
        cluster(STATIC, NO_VOTE, TWO_VOTES[1]), restart("N2"), "yes",
    ),
    "the witness was not read": (
        cluster(DOWN, UNREAD, without=[WITNESS]), failure("N2"), "unknown quorum",
    ),
    "the witness is unknown": (
        cluster(DOWN, replace(WITNESS, vote=1, state=WitnessState.UNKNOWN)), failure("N2"), "unknown quorum",
    ),
    "the only path": (cluster(*ONE_PATH), restart("N2"), "no storage"),
    "the only path stays in a drain": (cluster(*ONE_PATH), drain("N2"), "yes"),
    "the only path to an unused volume": (cluster(*ONE_PATH, without=[WEB, MACHINE]), restart("N2"), "yes"),
    "a volume in use": (cluster(), Outage(volumes=("vol",)), "no storage"),
    "a pool with one node away": (cluster(POOL), restart("N2"), "unknown storage"),
    "a pool on shared enclosures": (cluster(POOL, NOT_DIRECT), restart("N2"), "yes"),
    "a pool with two of three away": (cluster(POOL, *TWO_VOTES), restart("N2"), "no storage"),
    "a restart stops a machine that is no role": (cluster(outside("dc", "N2")), restart("N2"), "no other-machines"),
    "a failure does too, but that is a remark": (cluster(outside("dc", "N2")), failure("N2"), "yes"),
    "its local disk does not need the cluster": (cluster(outside("dc", "N2")), stop("N2"), "yes"),
    "its volume does": (cluster(outside("dc", "N2", disk="vol")), stop("N2"), "no other-machines"),
    "the host was not read": (cluster(PACEMAKER, without=[offer("N2")]), restart("N2"), "unknown other-machines"),
    "a role is not monitored": (cluster(replace(WEB, state=RoleState.UNKNOWN)), failure("N1"), "unknown recovery"),
    "no fencing device": (cluster(replace(PACEMAKER, hint=say("no-fencing-device"))), failure("N1"), "no recovery"),
    "maintenance": (cluster(replace(PACEMAKER, hint=say("cluster-maintenance-mode"))), failure("N1"), "no recovery"),
    "an unmanaged role": (cluster(PACEMAKER, UNMANAGED), failure("N1"), "no recovery"),
    "Corosync needs every vote": (cluster(replace(PACEMAKER, votes_needed=3)), failure("N2"), "no quorum"),
    "an unread pool bears one node": (cluster(DIRECT), drain("N2", "N3"), "no storage"),
    "the quorum is unknown": (cluster(replace(WINDOWS, has_quorum=None)), drain("N2"), "unknown quorum"),
}  # fmt: skip


@pytest.mark.parametrize("case", CASES)
def test_a_fact_gives_its_answer(case):
    state, outage, expected = CASES[case]
    verdict = loses(state, outage)
    assert " ".join([verdict.answer, *(reason.limit for reason in verdict.reasons or verdict.missing)]) == expected


def test_a_preempted_role_is_a_remark_if_it_restarts_and_a_loss_otherwise():
    low = replace(WEB, id="low", name="low", owner="N2", priority=Priority.LOW, memory_mb=4 * GB)
    restarts = loses(cluster(node("N2", memory_mb=8 * GB), FULL[1], low), failure("N1"))
    assert (restarts.is_yes, [remark.code for remark in restarts.remarks]) == (True, ["verdict-roles-preempted"])
    stays_off = loses(cluster(node("N2", memory_mb=8 * GB), node("N3", memory_mb=GB), low), failure("N1"))
    assert stays_off.lost_roles == ("low",)


def test_a_judge_that_counts_no_votes_places_the_roles_of_a_cluster_without_quorum():
    assert (
        OutageAnalysis(cluster(replace(WINDOWS, has_quorum=False)), counts_votes=False)
        .apply_outage(failure("N1"))
        .is_yes
    )


def test_an_open_operation_counts_as_done():
    state = cluster(STATIC)
    assert verdict_on(state, [ShutDownNode("N2")]).is_yes
    assert verdict_on(state, [ShutDownNode("N2")], [ShutDownNode("N3")]).reasons[0].limit is Limit.QUORUM


def test_the_nodes_of_one_request_do_not_take_each_others_roles():
    assert verdict_on(cluster(), [PauseNode(name) for name in ("N1", "N2", "N3")]).lost_roles == ("web",)


@pytest.mark.parametrize(
    ("state", "nodes", "limit", "is_certain"),
    [
        (cluster(), 2, Limit.QUORUM, True),
        (cluster(PINNED), 0, Limit.OWNERS, True),
        (cluster(FULL[0]), 1, Limit.MEMORY, True),
        (cluster(ONE_PATH[0]), 1, Limit.STORAGE, True),
        (cluster(POOL), 1, Limit.STORAGE, False),
    ],
)
def test_the_margin_names_the_limit_that_decides(state, nodes, limit, is_certain):
    found = margin(state)
    assert (found.nodes, found.limit, not found.missing) == (nodes, limit, is_certain)


def test_the_margin_is_kept_only_after_changes_of_ignored_fields():
    state = cluster()
    for item in (WEB, MACHINE, WITNESS, WINDOWS, node("N1"), offer("N1")):
        for name in (field.name for field in fields(item) if field.name not in ("id", "name")):
            changed = state.with_changes([(key_of(item), replace(item, **{name: object()}))])
            is_ignored = name in IGNORED_FIELDS.get(item.kind, "").split()
            assert may_change_margin(state, changed) != is_ignored, name
            assert not is_ignored or margin(changed) == margin(state), name


@pytest.mark.parametrize(("startup_gb", "lost", "spare"), [(21, 0, 2), (32, 0, 1), (33, 1, 0)])
def test_machines_with_dynamic_memory_need_their_startup_memory_after_a_failure(startup_gb, lost, spare):
    """Microsoft, "Hyper-V Dynamic Memory Overview": Smart Paging is not used for a failover."""
    items = [replace(WINDOWS, traits=(Trait.WINDOWS,))]
    for name in ("web", "mail", "files"):
        items.append(replace(WEB, id=name, name=name))
        items.append(replace(MACHINE, id=name, name=name, role=name, startup_mb=startup_gb * GB))
        items.append(Resource(f"{name}.vm", name, name, possible_owners=("N1", "N2", "N3")))
    state = cluster(*items)
    assert len(loses(state, failure("N1")).lost_roles) == lost
    assert margin(state, counts_votes=False).nodes == spare
    assert loses(state, drain("N1")).is_yes


def test_the_next_failure_may_be_that_of_a_drained_node_which_a_role_could_not_leave():
    state = cluster(PINNED)
    assert next_loss_after(state, state, [PauseNode("N1")]) == say("forecast-next-failure", count=1, node="N1")
