"""Any name survives a copy, and none survives a copy with replaced names."""

import re
import shlex
from dataclasses import fields, is_dataclass, replace
from datetime import UTC
from enum import Enum
from random import Random

import pytest

from clustermgr.backends.simulator.scenario.language import _split
from clustermgr.server.backend_table.setups import engine_from_setup, replaced_ids, replaced_setup, write_setup
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import Message
from clusters.domain.state import State
from tests.backends.pacemaker import recordings
from tests.backends.simulator.setups.comparing import AT, copy_of, text_of, unlisted
from tests.backends.simulator.setups.test_same_state import ORIGINALS, windows
from vms.domain.items import VirtualMachine

HOSTILE = (
    "it's", 'say "no"', "both ' and \"", "a\\'b", "line\nbreak\r\n----\nfail power 1", "# no comment", "a=b", "a,b;c:d",
    " padded ", "none", "ALL", "unknown", "?", "100%41", "“curly”", "no\xa0break", "\u2028",
    "日本語", "----", "-", "x@y",
)  # fmt: skip
WORDS_OF_THE_CONSOLE = {
    "cluster.id", "cluster.profile", "witness.id", "role.status", "resource.type", "disk.file_system", "access.reason",
    "unclustered-disk.file_system", "set.trigger", "guest-service.state",
}  # fmt: skip


def with_texts(value, change, place=""):
    """Return an object in which all texts are changed that come from people or from the cluster."""
    if isinstance(value, Enum) or place in WORDS_OF_THE_CONSOLE or place == "cluster.properties":
        return value
    if isinstance(value, str):
        return change(value) if value else value
    if isinstance(value, Message):
        return replace(value, params=tuple((name, change(text)) for name, text in value.params))
    if isinstance(value, tuple):
        return tuple(with_texts(part, change) for part in value)
    if not is_dataclass(value):
        return value
    kind, names = getattr(value, "kind", ""), [part.name for part in fields(value)]
    changed = replace(value, **{name: with_texts(getattr(value, name), change, f"{kind}.{name}") for name in names})
    return replace(changed, id=f"{changed.disk}@{changed.node}") if kind == "access" else changed


def renamed(state, change):
    return State.of(with_texts(item, change) for item in state.values())


@pytest.mark.slow_variants
@pytest.mark.parametrize("seed", range(3))
def test_hostile_names_ids_and_notes_are_copied(seed):
    original = renamed(ORIGINALS["amsterdam"](), lambda text: Random(f"{seed}{text}").choice(HOSTILE) + text)
    assert not unlisted(original, copy_of(original))


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", HOSTILE)
def test_all_objects_can_have_the_same_name(name):
    state = ORIGINALS["utrecht"]()
    items = [replace(item, name=name) for key, item in state.items() if key.kind != "unclustered-vm"]
    noted = (replace(item, notes=name, tags=(name,)) if isinstance(item, VirtualMachine) else item for item in items)
    original = State.of(noted)
    assert not unlisted(original, copy_of(original))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("state", [ORIGINALS["amsterdam"], windows, lambda: recordings.state("rules-and-tickets")])
def test_no_text_of_the_original_is_left_when_names_are_replaced(state):
    original = renamed(state(), lambda text: f"secret{text}")
    text = write_setup(original, AT, UTC, f"Copy of {original.cluster.name}", replace_names=True)
    assert not re.findall(r"\S*(?:secret|contoso)\S*", text, re.IGNORECASE)
    assert len(engine_from_setup(text).facts.all(Role)) == len(original.all(Role))


@pytest.mark.slow
def test_a_copy_with_replaced_names_has_the_same_structure():
    original = windows()
    copy, ids = copy_of(original, replace_names=True), replaced_ids(original)
    for role in original.all(Role):
        other = copy.find(Role, ids[role.id])
        assert (other.owner, other.status, other.memory_mb) == (ids[role.owner], role.status, role.memory_mb)
        assert other.preferred_owners == tuple(ids[node] for node in role.preferred_owners)
        assert len(copy.resources_of(other.id)) == len(original.resources_of(role.id))


def test_replaced_names_stay_when_the_cluster_grows():
    before = ORIGINALS["utrecht"]()
    first = Node("A", "A")
    after = State.of([first, *reversed(list(before.values()))])
    assert text_of(before, replace_names=True) == text_of(
        after.with_changes([(key_of(first), None)]), replace_names=True
    )
    _, numbers = replaced_setup(before, AT, UTC, "copy")
    ids = replaced_ids(after, numbers)
    assert replaced_ids(before).items() < ids.items()
    assert engine_from_setup(replaced_setup(after, AT, UTC, "copy", numbers)[0]).state().find(Node, ids["A"])


def test_lines_are_split_as_a_shell_splits_them():
    chance = Random(0)
    for _ in range(3000):
        line = "".join(chance.choices("ab= \t'\"\\#é\u2003", k=chance.randrange(12)))
        try:
            expected = shlex.split(line, comments=True)
        except ValueError:
            with pytest.raises(ValueError, match="No "):
                _split(line)
        else:
            assert _split(line) == expected, line
