"""The page Properties has labels and values in words, with the raw names beside them."""

import pytest

from clusters.domain.items import ClusterInfo
from clusters.domain.state import State
from clusters.domain.versions.properties import PROPERTIES
from clusters.presenters.pages.configuration import present_properties
from clusters.presenters.words.cluster_properties.labels import TEXTS, value_text
from tests.impacts.drawing import cluster_of


def test_every_property_has_a_label():
    assert TEXTS.keys() == PROPERTIES.keys()


@pytest.mark.parametrize(
    ("name", "value", "text"),
    [
        ("QuarantineDuration", "7200", "2 h"),
        ("QuarantineDuration", "4294967295", ""),
        ("SameSubnetDelay", "250", "250 ms"),
        ("SameSubnetThreshold", "20", "10 s (20 missed)"),
        ("CrossSiteThreshold", "20", "20 missed"),
        ("BlockCacheSize", "0", "0 MB"),
        ("SMBBandwidthLimitFactor", "2500", "25 %"),
        ("MoveTypeThreshold", "2000", "Medium priority and higher"),
        ("MoveTypeThreshold", "2001", "High priority"),
        ("MoveTypeThreshold", "3001", "No role"),
        ("HangRecoveryAction", "6", ""),
    ],
)
def test_a_value_has_its_unit_or_word(name, value, text):
    assert value_text(name, value, {"SameSubnetDelay": "500"}) == text


def test_each_property_is_shown_once_and_a_changed_one_with_its_default():
    state = cluster_of("cluster profile=2022 nodes=2 QuarantineDuration=1800").state()
    lines = [line for group in present_properties(state).groups for line in group.lines]
    assert sorted(line.raw.split()[0] for line in lines) == sorted(dict(state.cluster.properties))
    changed = next(line for line in lines if line.raw == "QuarantineDuration = 1800")
    assert (changed.value, changed.default) == ("30 min", "2 h")


def test_properties_without_a_label_keep_their_names():
    (group,) = present_properties(
        State.of([ClusterInfo("self", "lab", properties=(("stonith-enabled", "true"),))])
    ).groups
    assert (group.title, group.lines[0].label, group.lines[0].value) == ("Other properties", "stonith-enabled", "true")
