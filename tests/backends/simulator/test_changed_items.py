"""Changed copies of items are the same as those of `dataclasses.replace`."""

from dataclasses import FrozenInstanceError, astuple, replace

import pytest

from clusters.domain.items import Network, Node
from clusters.domain.states import NodeState
from clusters.domain.values.item_copies import changed, made


def test_only_the_given_fields_change():
    node = Node("n1", "hv-01", cpus=16, paused=True)
    after = changed(node, state=NodeState.DOWN, cpus=8)
    assert after == replace(node, state=NodeState.DOWN, cpus=8)
    assert node == Node("n1", "hv-01", cpus=16, paused=True)


def test_invisible_characters_in_a_new_name_become_visible():
    assert changed(Network("lan", "LAN"), name="LAN\u202e").name == "LAN[U+202E]"


def test_an_unknown_field_is_refused():
    with pytest.raises(KeyError, match="colour"):
        changed(Node("n1", "hv-01"), colour="red")


def test_a_copy_has_the_class_of_the_item_and_cannot_change():
    after = changed(Node("n1", "hv-01"), cpus=8)
    assert type(after) is Node
    with pytest.raises(FrozenInstanceError):
        after.cpus = 4


def test_an_item_is_made_as_its_constructor_does():
    values = ("lan", "LAN\u202e", *astuple(Network("", ""))[2:])
    assert made(Network, values) == Network(*values)
