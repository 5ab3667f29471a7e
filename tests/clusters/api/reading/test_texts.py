"""The JSON of an object is kept until it changes, and never longer."""

from dataclasses import replace

import vms.api.reading.machines  # noqa: F401 (adds the kind)
from clusters.api.reading.texts import Texts
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from tests.support.sample_cluster import machine

NODE, OTHER = Node("n1", "First"), Node("n2", "Second")
STATE = State.of([NODE, OTHER, *machine("A", "n1", information=say("migration-limit", node="n2", limit=2, behind="B"))])
MACHINE = Key("vm", "a")


def before_and_after(item):
    texts = Texts(STATE)
    return texts.text(MACHINE), Texts(STATE.with_changes([(key_of(item), item)]), texts).text(MACHINE)


def test_a_text_is_kept_while_only_other_things_change():
    before, after = before_and_after(replace(NODE, memory_used_mb=5))
    assert after is before


def test_a_text_changes_with_the_role_and_with_names_in_fields_and_sentences():
    for item, word in (
        (replace(STATE.find(Role, "a"), status="locked"), "locked"),
        (replace(NODE, name="Renamed"), "Renamed"),
        (replace(OTHER, name="Renamed"), "Renamed"),
    ):
        before, after = before_and_after(item)
        assert (word in before, word in after) == (False, True)


def test_a_request_that_still_reads_an_earlier_state_gets_its_texts():
    earlier = Texts(STATE)
    later = Texts(STATE.with_changes([(key_of(NODE), replace(NODE, name="Renamed"))]), earlier)
    assert [texts.value(MACHINE)["owner_name"] for texts in (later, earlier, later)] == ["Renamed", "First", "Renamed"]


def test_a_removed_object_has_no_text():
    texts = Texts(STATE)
    assert texts.text(MACHINE)
    assert Texts(STATE.with_changes([(MACHINE, None)]), texts).text(MACHINE) is None
