"""The nodes that the console chooses for starts and moves on Pacemaker."""

from dataclasses import replace

import pytest

from clusters.domain.commands import PauseNode, StartRole, StopNode
from clusters.domain.messages import say
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.overfilling import NEEDS_CAPACITY
from clusters.domain.verdicts.steering import Arrival, arrival_targets, drain_targets, emptied_nodes, needs_steering
from tests.clusters.domain.verdicts.small_cluster import GB, PACEMAKER, WEB, cluster, node, offer
from vms.domain.commands import LiveMigrate

DB = replace(WEB, id="db", name="db", state=RoleState.OFFLINE, owner="", memory_mb=40 * GB)
APP = replace(DB, id="app", name="app")
FILES = replace(WEB, id="files", name="files", type=RoleType.FILE_SERVER, memory_mb=0)
SMALL_N2 = node("N2", memory_mb=4 * GB)


def test_pacemaker_chooses_only_if_every_node_would_do():
    assert not needs_steering(cluster(PACEMAKER, DB), [Arrival("db")], {})
    assert needs_steering(cluster(PACEMAKER, DB, APP), [Arrival("db")], {})
    assert needs_steering(cluster(PACEMAKER, offer("N2", switches=())), [Arrival("web")], {})


LEFT_TO_PACEMAKER = {
    "a role that is no machine": ((FILES, DB, APP), Arrival("files")),
    "a node that the user has chosen": ((DB, APP), Arrival("db", node="N2", is_fixed=True)),
    "Pacemaker counts the memory itself, also of a node that is over its limit": (
        (replace(WEB, placement_reasons=(say(NEEDS_CAPACITY),)), node("N1", memory_mb=4 * GB)), Arrival("web"),
    ),
}  # fmt: skip


@pytest.mark.parametrize(("items", "arrival"), LEFT_TO_PACEMAKER.values(), ids=LEFT_TO_PACEMAKER)
def test_a_lack_of_memory_is_not_always_a_reason_to_steer(items, arrival):
    assert not needs_steering(cluster(PACEMAKER, *items), [arrival], {})


TARGETS = {
    "the user's choice counts although it is full": (
        (SMALL_N2,), [Arrival("db", node="N2", is_fixed=True)], {}, {"db": "N2"},
    ),
    "the user's choice takes its room first": (
        (), [Arrival("app", node="N2"), Arrival("db", node="N2", is_fixed=True)], {}, {"db": "N2", "app": "N3"},
    ),
    "a move leaves the owner, although that has the most room": (
        (SMALL_N2, node("N1", memory_mb=256 * GB)), [Arrival("web")], {}, {"web": "N3"},
    ),
    "a start may use the last owner": (
        (replace(DB, owner="N3"), SMALL_N2, node("N1", memory_mb=16 * GB)), [Arrival("db")], {}, {"db": "N3"},
    ),
    "a machine that has arrived counts once": (
        (), [Arrival("db", node="N1")], {"web": "N1", "deleted": "N1"}, {"db": "N1"},
    ),
    "a role that is no machine gets none": ((FILES,), [Arrival("files")], {}, {}),
    "a role that is not observed yet gets none": ((), [Arrival("new")], {}, {}),
}  # fmt: skip


@pytest.mark.parametrize(("items", "arrivals", "booked", "targets"), TARGETS.values(), ids=TARGETS)
def test_the_chosen_nodes(items, arrivals, booked, targets):
    state = cluster(PACEMAKER, replace(DB, memory_mb=50 * GB), APP, *items)
    assert arrival_targets(state, arrivals, booked) == targets


DRAINS = {
    "only machines get a target": ((FILES, SMALL_N2), {"web": "N3"}),
    "a machine that fits nowhere gets none": ((SMALL_N2, node("N3", memory_mb=4 * GB)), {}),
    "the drained node itself needs no room": ((node("N1", memory_mb=10 * GB),), {}),
}


@pytest.mark.parametrize(("items", "targets"), DRAINS.values(), ids=DRAINS)
@pytest.mark.parametrize("command", [PauseNode("N1"), StopNode("N1")])
def test_the_nodes_that_a_drain_chooses(command, items, targets):
    assert drain_targets(cluster(PACEMAKER, *items), emptied_nodes([command, StartRole("web")])) == targets


def test_a_wish_that_fits_keeps_its_room():
    state = cluster(PACEMAKER, DB, APP)
    assert arrival_targets(state, [Arrival("db"), Arrival("app", node="N2")], {}) == {"app": "N2", "db": "N3"}
    assert arrival_targets(state, [Arrival("app", node="N2")], {"db": "N2"}) == {"app": "N3"}


def test_a_start_gets_no_yes_if_failback_would_overfill_the_preferred_owner():
    info = replace(PACEMAKER, traits=(*PACEMAKER.traits, Trait.PLACES_CONTINUOUSLY))
    for stickiness, answer in (("INFINITY", "yes"), ("50", "yes"), ("49", "no")):
        scores = say("why-prefers", node="N2", score=50, constraint="c"), say("why-stays", score=stickiness)
        db = replace(DB, preferred_owners=("N2",), placement_reasons=scores)
        assert verdict_on(cluster(info, db, node("N2", memory_mb=16 * GB)), [StartRole("db")]).answer == answer


def test_only_a_node_that_the_user_has_chosen_is_binding():
    state = cluster(node("N2", paused=True))
    assert verdict_on(state, [LiveMigrate("web", "N2")]).reasons
    assert not verdict_on(state, [LiveMigrate("web", "N2", shown_node="N2")]).reasons
