"""What the console tells Pacemaker before a drain, and what it takes from the scheduler's plan."""

from dataclasses import replace

import pytest

from clusters.domain import codec
from clusters.domain.items import Node, key_of
from clusters.domain.messages import say
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.failure_plans import as_remark, basis_of, needs_plan, with_failure_plan
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.overfilling import MEMORY_IGNORED
from clusters.domain.verdicts.steering import drain_targets
from clusters.domain.verdicts.verdict import Limit, Verdict, no, unknown
from tests.clusters.domain.verdicts.small_cluster import GB, PACEMAKER, WEB, access, cluster, node, offer, outside

DOUBT = unknown(Limit.MEMORY, MEMORY_IGNORED)


def test_pacemaker_chooses_if_every_node_would_do():
    assert drain_targets(cluster(PACEMAKER), ["N1"]) == {}


@pytest.mark.parametrize("unfit", [node("N2", memory_mb=4 * GB), offer("N2", switches=("other",))])
def test_a_drain_avoids_the_node_that_cannot_run_the_machine(unfit):
    assert drain_targets(cluster(PACEMAKER, unfit), ["N1"]) == {"web": "N3"}


def test_the_plan_of_the_scheduler_decides_a_doubt():
    assert needs_plan(DOUBT)
    assert with_failure_plan(DOUBT, node("N1"), "now") == DOUBT
    assert with_failure_plan(DOUBT, node("N1", remarks=(as_remark(Verdict(), "now"),)), "now") == Verdict()
    loss = no(Limit.MEMORY, say("no-room"), ["web"])
    assert with_failure_plan(DOUBT, node("N1", remarks=(as_remark(loss, "now"),)), "now").reasons == loss.reasons


def changed(state, *items):
    return state.with_changes((key_of(item), item) for item in items)


@pytest.mark.parametrize(
    "change",
    [outside("big", "N2", memory_mb=12 * GB), offer("N2", switches=("other",)), replace(WEB, memory_mb=32 * GB)],
)
def test_a_plan_does_not_count_for_other_facts(change):
    placing = replace(PACEMAKER, traits=(*PACEMAKER.traits, Trait.PLACES_CONTINUOUSLY))
    state = cluster(placing, node("N4", memory_mb=4 * GB), offer("N4"), access("N4"), node("N2", memory_mb=16 * GB))
    assert needs_plan(loses(state, failure("N1")))
    fits = as_remark(Verdict(), basis_of(Capacity(state)))
    planned = changed(state, replace(state.find(Node, "N1"), remarks=(fits,)))
    stored = State.of(codec.decode(codec.encode(item)) for item in reversed(list(planned.values())))
    assert loses(stored, failure("N1")).is_yes
    assert not loses(changed(planned, change), failure("N1")).is_yes
