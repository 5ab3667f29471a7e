"""A dialog says only what applies to its action."""

from dataclasses import replace

import pytest
from django.template.loader import render_to_string

from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.node_effects import pause_effects
from clusters.domain.keys import Key
from clusters.presenters.forecasts.forecast import ready_forecast
from clusters.presenters.words.sentences import sentence
from tests.clusters.confirmation.test_every_action import forecast_of
from tests.impacts.drawing import cluster_of

CLUSTER = (
    "cluster profile=2022 nodes=3 memory=64g witness=share",
    "csv vol1 on=N1",
    "vm web on=N1 csv=vol1 memory=4g",
    "vm old on=N2 csv=vol1 memory=1g state=off",
)


@pytest.mark.parametrize(
    ("action", "key", "answers", "about_nodes", "about_durations"),
    [
        ("delete-machine", Key("role", "old"), {}, False, False),
        ("quick-migrate", Key("role", "web"), {"target": "N2"}, False, True),
        ("pause-drain", Key("node", "N1"), {}, True, True),
    ],
)
def test_a_forecast_names_only_the_estimates_that_it_has(action, key, answers, about_nodes, about_durations):
    engine = cluster_of(*CLUSTER)
    commands = [registry.command(registry.ACTIONS[action], key, answers)]
    ready = ready_forecast(forecast_of(engine, commands), Assessment(commands, engine.state()))
    text = render_to_string("clusters/confirmation/source.html", {"forecast": replace(ready, slug="lab", key="a")})
    assert "calculated by the console" in text
    assert ("may choose other nodes" in text, "Durations are estimates" in text) == (about_nodes, about_durations)


def test_a_pause_counts_stopped_roles_too_and_says_nothing_of_none():
    state = cluster_of(*CLUSTER).state()
    assert sentence(pause_effects(state, Key("node", "N2"))[0]) == "1 role stays on the node, without interruption."
    assert [effect.code for effect in pause_effects(state, Key("node", "N3"))] == ["node-accepts-no-roles"]
