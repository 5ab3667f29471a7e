"""Stored values can be read again: every class, older versions, and values that this version does not know."""

import json
from dataclasses import dataclass
from typing import Any, ClassVar

import pytest
from hypothesis import given, settings

from clusters.domain import codec
from clusters.domain.commands import InjectFault, MoveRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Role
from clusters.domain.messages import Message, from_parameter, say
from clusters.extending import Extension
from tests.support.random_values import ALL_COMMANDS, ITEMS, any_of


def encode_and_decode(value: object) -> Any:
    return codec.decode(json.loads(json.dumps(codec.encode(value))))


@pytest.mark.slow
@settings(max_examples=300)
@given(any_of(*ITEMS))
def test_every_item_can_be_stored_and_read(item: object) -> None:
    assert encode_and_decode(item) == item


@pytest.mark.slow
@settings(max_examples=300)
@given(any_of(*ALL_COMMANDS, Message, Fault))
def test_every_command_can_be_stored_and_read(command: object) -> None:
    assert encode_and_decode(command) == command


def test_a_nested_value_keeps_its_type() -> None:
    decoded = encode_and_decode(InjectFault(Fault(FaultType.FLAP, "N1", (("seconds", "9"),))))
    assert isinstance(decoded.fault, Fault)
    assert decoded.fault.type is FaultType.FLAP


def test_a_field_that_was_added_later_has_its_default() -> None:
    stored = {name: value for name, value in codec.encode(Role("web", "web")).items() if name != "home"}
    assert codec.decode(stored) == Role("web", "web")


def test_a_renamed_message_code_is_read() -> None:
    stored = {"$": "clusters.Message", "code": "already-there", "params": [["node", "N1"]]}
    assert codec.decode(stored) == say("already-on-node", node="N1")
    assert from_parameter('[["already-there", [["node", "N1"]]]]') == (say("already-on-node", node="N1"),)


def test_a_role_of_a_released_version_is_read() -> None:
    stored = codec.encode(Role("web", "WEB", severity=2, failed_nodes=(say("no-quorum"),)))
    released = {"severity": "badness", "placement_reasons": "because", "failed_nodes": "unfit"}
    former = {released.get(name, name): value for name, value in stored.items()}
    assert codec.decode(former) == codec.decode(stored)


def test_an_older_format_is_converted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(codec, "UPCASTS", {"clusters.move-role": lambda old: {"role": old["group"]}})
    assert codec.decode({"$": "clusters.move-role", "group": "web"}) == MoveRole("web")


@pytest.mark.parametrize("stored", [{"$": "clusters.teleport"}, {"$": "clusters.move-role"}, {}, [], None, "text"])
def test_an_unknown_value_is_an_error(stored: object) -> None:
    with pytest.raises(codec.Unreadable):
        codec.decode(stored)


def test_two_classes_cannot_share_a_tag() -> None:
    @dataclass(frozen=True, slots=True)
    class Duplicate:
        kind: ClassVar[str] = "role"
        __module__ = "clusters.elsewhere"

    with pytest.raises(ValueError, match=r"two entries are called clusters\.role"):
        Extension(stored=codec.register_classes(Duplicate)).install()
    with pytest.raises(ValueError, match="two classes"):
        codec.register_classes(Role, Duplicate)


def test_command_names_are_unique_in_all_apps() -> None:
    names = [str(vars(command)["name"]) for command in ALL_COMMANDS]
    assert len(names) == len(set(names))
