"""Singular and plural of counted objects, in every language."""

import pytest
from django.utils.translation import override

from clusters.domain.items import ClusterInfo, Node, Role, Witness
from clusters.domain.states import WitnessKind
from clusters.models import Cluster
from clusters.presenters.lists.quorum import quorum_words
from clusters.presenters.pages.tree import flatten, open_item
from clusters.presenters.words import counts
from tests.support import sample_cluster


def test_counts_have_a_singular_and_a_plural() -> None:
    assert [counts.count_text("roles", count) for count in (0, 1, 2)] == ["0 roles", "1 role", "2 roles"]


@pytest.mark.parametrize("what", counts.COUNTED)
def test_every_count_has_both_forms_in_dutch(what: str) -> None:
    with override("nl"):
        one, two = counts.count_text(what, 1), counts.count_text(what, 2)
    assert one.startswith("1 ")
    assert two.startswith("2 ")
    assert one.partition(" ")[2] != two.partition(" ")[2]


@pytest.mark.slow
def test_the_tree_uses_the_singular_for_one_role(cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(Node("lonely", "LONELY"), Role("r1", "R1", owner="lonely")))
    titles = {item.label: item.count_label for item in flatten(open_item(cluster, "lonely"))}
    assert titles["LONELY"] == "1 role"
    assert titles["Nodes"] == "7 nodes"


def test_the_quorum_uses_the_singular_for_one_vote() -> None:
    info, witness = ClusterInfo("self", "c", votes=1, votes_needed=1), Witness("witness", WitnessKind.NONE)
    quorum = quorum_words(info, witness)
    assert (quorum.votes, quorum.witness) == ("1 vote, 1 needed", "No witness")
