"""The menu of a real cluster names that cluster's own tool for destroying it."""

from dataclasses import replace

import pytest

from clusters.domain.actions.definition import Tier
from clusters.domain.commands import CLUSTER
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.words.sentences import sentence
from tests.winlab.lab import Lab


@pytest.mark.parametrize(
    ("traits", "tool", "other"), [((Trait.WINDOWS,), "Remove-Cluster", "pcs"), ((), "pcs cluster destroy", "Remove-")]
)
def test_the_reason_names_the_tool_of_the_cluster(traits, tool, other):
    state = State.of([replace(Lab.sized().engine.facts.cluster, traits=traits)])
    page = next(page for page in OBJECT_PAGES if page.name == "destroy-cluster")
    reason = sentence(page.refusal(state, CLUSTER, Tier.SUPERUSER))
    assert (tool in reason, other in reason) == (True, False)
