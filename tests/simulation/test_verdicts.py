"""On weak clusters, the judge says what the simulator then does: no false yes, and no false no."""

from itertools import combinations

import pytest

from clusters.domain.verdicts.loses import OutageAnalysis, loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.outage import Manner, Outage, failure
from clusters.domain.verdicts.verdict import VerdictAnswer
from tests.simulation.weak_clusters import nodes_in_service, suffer, weak_cluster

SEEDS = [
    *range(3),
    *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(3, 40)),
    *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(40, 600)),
]


@pytest.mark.parametrize("seed", SEEDS)
def test_each_outage_of_a_node_ends_as_the_verdict_says(seed):
    engine = weak_cluster(seed)
    manners = [manner for manner in Manner if engine.profile.drain or manner is not Manner.DRAIN]
    for outage in (Outage((node,), manner) for node in nodes_in_service(engine) for manner in manners):
        verdict = loses(engine.state(), outage)
        if [reason.message.code for reason in verdict.reasons] == ["verdict-pool-one-node-at-a-time"]:
            # Microsoft's procedure forbids a second planned outage, also where no role would stop.
            assert outage.manner is not Manner.FAIL
            assert len(nodes_in_service(engine)) < len(engine.state().nodes())
        elif verdict.answer is not VerdictAnswer.UNKNOWN:
            assert suffer(engine, outage)[1] == bool(verdict.reasons), (outage, verdict)


@pytest.mark.parametrize("seed", SEEDS)
def test_the_failures_that_end_the_margin_cost_something_and_the_earlier_ones_nothing(seed):
    engine = weak_cluster(seed)
    found = margin(engine.state())
    losses = []
    for node in found.failing:
        engine, is_lost = suffer(engine, failure(node))
        losses.append(is_lost)
    assert losses == ([False] * found.nodes + [True] if found.is_exact else [])


@pytest.mark.parametrize("at_once", [False, True])
@pytest.mark.parametrize("seed", SEEDS)
def test_the_margin_is_that_of_trying_every_choice(seed, at_once):
    engine = weak_cluster(seed)
    nodes = nodes_in_service(engine)
    analysis = OutageAnalysis(engine.state())
    found = margin(engine.state(), at_once)
    tried = _at_once(analysis, nodes) if at_once else _in_turn(analysis, nodes)
    assert found.nodes == tried if found.is_exact else found.nodes <= tried


def _at_once(analysis, nodes):
    choices = (chosen for count in range(1, len(nodes) + 1) for chosen in combinations(nodes, count))
    return next(len(chosen) - 1 for chosen in choices if analysis.copy().apply_outage(failure(*chosen)).reasons)


def _in_turn(analysis, nodes):
    def after(node):
        later = analysis.copy()
        return (
            0
            if later.apply_outage(failure(node)).reasons
            else 1 + _in_turn(later, [one for one in nodes if one != node])
        )

    return min(map(after, nodes))
