"""The nodes that the console chooses for starts and moves on Pacemaker."""

from dataclasses import replace

from clusters.domain.commands import StartRole
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.steering import Arrival, arrival_targets, needs_steering
from tests.clusters.domain.verdicts.small_cluster import GB, PACEMAKER, WEB, cluster, node, offer
from vms.domain.commands import LiveMigrate

DB = replace(WEB, id="db", name="db", state=RoleState.OFFLINE, owner="", memory_mb=40 * GB)
APP = replace(DB, id="app", name="app")


def test_pacemaker_chooses_only_if_every_node_would_do():
    assert not needs_steering(cluster(PACEMAKER, DB), [Arrival("db")], {})
    assert needs_steering(cluster(PACEMAKER, DB, APP), [Arrival("db")], {})
    assert needs_steering(cluster(PACEMAKER, offer("N2", switches=())), [Arrival("web")], {})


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
