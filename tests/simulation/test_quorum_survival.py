"""A simulated cluster survives what tests/clusters/domain/quorum/quorum_survival.py says, whichever nodes fail.

Each choice is a scenario: the nodes lose power, and a minute later the quorum is checked.
"""

from collections.abc import Iterable
from fractions import Fraction
from itertools import combinations, permutations

import pytest

from clustermgr.server.backend_table import run_scenario
from tests.clusters.domain.quorum.quorum_survival import SURVIVAL, Row

SETUP = "cluster profile={profile} nodes={nodes} witness={witness}\n----\nok\n"
FAILURE = "\nfail power {nodes}\nrun 60s\n----\n"


def has_quorum_after(row: Row, failures: Iterable[Iterable[str]], profile: str = "2025") -> bool:
    """Return whether the cluster has quorum after these groups of nodes failed one after another."""
    text = SETUP.format(profile=profile, nodes=row.nodes, witness="disk" if row.witness else "none")
    state = run_scenario(text + "".join(FAILURE.format(nodes=" ".join(group)) for group in failures)).state
    assert state.cluster.has_quorum is not None
    return state.cluster.has_quorum


def names(row: Row) -> list[str]:
    return [f"N{number}" for number in range(1, row.nodes + 1)]


def share(found: list[bool]) -> Fraction:
    return Fraction(sum(found), len(found))


@pytest.mark.slow_variants
@pytest.mark.parametrize("row", SURVIVAL, ids=str)
def test_one_node_fails(row: Row) -> None:
    assert share([has_quorum_after(row, [[name]]) for name in names(row)]) == row.one


@pytest.mark.slow_variants
@pytest.mark.parametrize("row", SURVIVAL, ids=str)
def test_two_nodes_fail_at_the_same_time(row: Row) -> None:
    assert share([has_quorum_after(row, [pair]) for pair in combinations(names(row), 2)]) == row.two_at_once


@pytest.mark.thorough_variants
@pytest.mark.parametrize("row", SURVIVAL, ids=str)
def test_two_nodes_fail_one_after_another(row: Row) -> None:
    assert share([has_quorum_after(row, [[a], [b]]) for a, b in permutations(names(row), 2)]) == row.two_in_turn


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "witness", "survived"), [(7, False, 3), (6, True, 3), (6, False, 2), (7, True, 3)])
def test_static_votes_survive_this_number_of_failures(nodes: int, witness: bool, survived: int) -> None:
    row = Row(nodes, witness, Fraction(1), Fraction(1), Fraction(1))
    assert all(has_quorum_after(row, [chosen], "2008R2") for chosen in combinations(names(row), survived))
    assert not any(has_quorum_after(row, [chosen], "2008R2") for chosen in combinations(names(row), survived + 1))
