"""Cluster properties of simulated clusters: each works and has a scenario, or is marked as not simulated."""

from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import SetCluster, SetRole, SetWitness
from clusters.domain.items import ClusterInfo
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import not_in_version
from clusters.domain.versions.profiles import PROFILES
from clusters.domain.versions.properties import PROPERTIES, PropertyKind, has_effect, value_refusal

STORIES = "\n".join(
    path.read_text(encoding="utf-8") for path in (Path(__file__).parents[2] / "scenarios").glob("*.txt")
)


def cluster(profile: str) -> State:
    return State.of(
        [ClusterInfo("self", "C", profile, properties=PROFILES[profile].properties, traits=(Trait.SIMULATED,))]
    )


def test_every_property_of_every_version_is_known():
    assert {name for profile in PROFILES.values() for name, _ in profile.properties} == set(PROPERTIES)


def test_every_simulated_property_has_a_scenario():
    works = {name for name, found in PROPERTIES.items() if found.simulated and found.kind is not PropertyKind.READ_ONLY}
    assert not {name for name in works if f"{name}=" not in STORIES}


@pytest.mark.parametrize("profile", PROFILES)
def test_the_default_values_of_a_version_are_valid(profile):
    state = cluster(profile)
    changeable = [
        (name, text) for name, text in state.cluster.properties if PROPERTIES[name].kind is not PropertyKind.READ_ONLY
    ]
    assert not [name for name, text in changeable if value_refusal(state, name, text)]


def test_the_host_limit_has_no_effect_if_the_cluster_has_its_own():
    assert has_effect(cluster("2019").cluster, "MaximumVirtualMachineMigrations")
    assert not has_effect(cluster("2025").cluster, "MaximumVirtualMachineMigrations")
    assert has_effect(ClusterInfo("self", "C", "2025"), "anything")


def test_a_refusal_names_the_range():
    refused = value_refusal(cluster("2025"), "SameSubnetDelay", "abc")
    assert dict(refused.params) == {"name": "SameSubnetDelay", "value": "abc", "least": "250", "most": "2000"}


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (SetRole("web", (("priority", "3000"),)), "priority-not-in-version"),
        (SetRole("web", (("priority", "0"),)), ""),
        (SetWitness("cloud"), "witness-not-in-version"),
        (SetWitness("device"), "witness-not-in-version"),
        (SetCluster((("DrainOnShutdown", "1"),)), "no-such-property"),
    ],
)
def test_settings_that_windows_server_2008_r2_does_not_have_are_refused(command, code):
    assert not_in_version(cluster("2008R2"), command).code == code
    assert not_in_version(State.of([ClusterInfo("self", "C", "2008R2")]), command) == NOTHING


def test_an_invalid_value_is_refused_for_every_request():
    info = replace(cluster("2025").cluster, has_quorum=True)
    request = SetCluster((("SameSubnetDelay", "1"),))
    assert admission.refusal(request, ActionContext(State.of([info]))).code == "property-out-of-range"


@pytest.mark.slow
@settings(max_examples=300)
@given(st.sampled_from(sorted(PROPERTIES)), st.text("0123456789.-² mskGB\\:C", max_size=10) | st.text(max_size=6))
def test_any_value_is_accepted_or_refused_with_the_property_name(name, text):
    refused = value_refusal(cluster("2025"), name, text)
    assert not refused or dict(refused.params)["name"] == name
