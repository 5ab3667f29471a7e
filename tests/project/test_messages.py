"""Every message of the product has a text, and every text is used."""

import re
from collections import defaultdict
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest
from django.utils import translation

from clustermgr.backends.simulator.engine.event_levels import level_of
from clustermgr.backends.simulator.tables import CLUSTER
from clusters.domain.log import Level
from clusters.domain.messages import say
from clusters.presenters.words import values
from clusters.presenters.words.catalogue.eventlog import EVENTS
from clusters.presenters.words.sentences import CATALOGUE, PARAMETER_TEXTS, REMEDIES, sentence
from tests.project.message_codes import MessageUse, events, messages

C, E, W = Level.CRITICAL, Level.ERROR, Level.WARNING
FCM_LEVELS = {
    1011: W, 1069: E, 1125: W, 1127: E, 1129: E, 1130: E, 1135: C, 1137: E, 1155: W, 1177: C, 1205: E, 1230: E, 1250: E,
    1251: W, 1254: E, 1255: E, 1558: W, 1562: W, 1563: E, 1568: E, 1573: E, 1672: C, 1673: W, 1675: W, 1677: E, 1681: W,
    5120: W, 5136: W, 5142: E, 5396: E, 18560: E, 20417: W, 21501: E, 21502: E,
}  # fmt: skip
"""The levels of events in Failover Cluster Manager. All others are information."""

COMPARED_CODES = re.compile(r'\.code (?:==|!=|in|not in) [({]?((?:"[a-z]+-[a-z0-9-]+",? ?)+)')
PARAMETER = re.compile(r"%\((\w+)\)s")


@cache
def message_uses() -> dict[str, list[MessageUse]]:
    """Return where the product uses each message code."""
    uses: dict[str, list[MessageUse]] = defaultdict(list)
    for found in messages():
        uses[found.code].append(found)
    return uses


@pytest.mark.slow
def test_every_message_code_has_a_text() -> None:
    assert not {code: uses[0].place for code, uses in message_uses().items() if code not in CATALOGUE}


@pytest.mark.slow
def test_every_code_that_decides_something_is_one_that_the_product_makes() -> None:
    root = Path(__file__).parents[2]
    files = (path for package in ("clusters", "vms", "clustermgr") for path in root.glob(f"{package}/**/*.py"))
    comparisons = (found for path in files for found in COMPARED_CODES.findall(path.read_text()))
    compared = {code for found in comparisons for code in re.findall(r'"([^"]+)"', found)}
    assert compared
    assert not compared - message_uses().keys()


def test_every_resource_type_of_the_simulator_has_a_name() -> None:
    assert set(CLUSTER.resource_types) <= set(values.RESOURCE_TYPES)


def test_the_extensions_add_every_file_of_sentences() -> None:
    root = Path(__file__).parents[2]
    files = (path for package in ("clusters", "vms", "clustermgr") for path in root.glob(f"{package}/**/words/**/*.py"))
    modules = [
        import_module(".".join(path.relative_to(root).with_suffix("").parts))
        for path in (*files, *root.glob("clustermgr/**/words.py"))
        if "\nSENTENCES = Sentences(" in path.read_text()
    ]
    assert {code for module in modules for code in module.SENTENCES.by_code} == CATALOGUE.keys()


@pytest.mark.slow
def test_every_text_is_used() -> None:
    only_in_stored_data = {
        "guest-ended-during-repair",
        "hyperv-shutdown-cannot-be-forced",
        "hyperv-shutdown-not-forced",
        "settings-still-pending",
        "windows-node-in-other-cluster",
        "windows-pool-needs-endpoint",
        "windows-read-incomplete",
        "windows-replication-needs-endpoint",
    }
    assert CATALOGUE.keys() - message_uses().keys() == only_in_stored_data


@pytest.mark.slow
def test_a_text_uses_only_parameters_that_every_place_gives() -> None:
    assert not [
        (use.place, code, used)
        for code in CATALOGUE.keys() & message_uses().keys()
        for used in PARAMETER.findall(_text(code))
        for use in message_uses()[code]
        if used not in use.params
    ]


def test_a_text_that_is_followed_by_a_remedy_ends_its_sentence() -> None:
    assert not [code for code in REMEDIES if not _text(code).endswith((".", ")s"))]


def test_an_amount_of_memory_or_space_has_its_unit() -> None:
    amounts = ((code, name) for code in CATALOGUE for name in re.findall(r"%\((\w+_mb)\)s(?! MB)", _text(code)))
    assert not [amount for amount in amounts if amount not in PARAMETER_TEXTS]


def test_parameters_with_translated_values_exist() -> None:
    assert not [(code, name) for code, name in PARAMETER_TEXTS if name not in PARAMETER.findall(_text(code))]


@pytest.mark.parametrize("language", ["en", "nl"])
def test_texts_contain_no_praise_apology_or_doubt(language: str) -> None:
    with translation.override(language):
        texts = [_text(code) for code in CATALOGUE]
    assert not [
        text
        for text in texts
        if re.search(r"success|oops|are you sure|weet u zeker|succesvol|please|alstublieft", text, re.I)
    ]


def test_every_event_has_a_name_and_a_text() -> None:
    assert not {(code, place) for code, _params, place in events() if code not in EVENTS}


def test_every_event_has_the_level_of_fcm() -> None:
    written = {code for code, _params, _place in events()}
    assert {code: level_of(code) for code in written} == {
        code: FCM_LEVELS.get(code, Level.INFORMATION) for code in written
    }


def test_an_event_text_uses_only_its_parameters() -> None:
    assert not [
        (place, code, used)
        for code, params, place in events()
        for used in PARAMETER.findall(str(EVENTS[code][1]))
        if used not in params
    ]


def test_texts_have_a_singular_and_a_plural() -> None:
    assert sentence(say("roles-stay", count=1)) == "1 role stays on the node, without interruption."
    assert sentence(say("roles-stay", count=3)) == "3 roles stay on the node, without interruption."


def test_ids_are_shown_as_names_and_states_as_words() -> None:
    assert sentence(say("node-lost", node="n1"), {"n1": "AMS-HV01"}) == "AMS-HV01 failed or lost its connection."
    assert sentence(say("busy", doing="live-migrating")) == "Busy: live migrating. Wait until this has finished."


def test_memory_is_shown_in_gigabytes_with_one_decimal() -> None:
    with translation.override("nl"):
        assert "6,5 GB" in sentence(say("not-enough-memory", needed_mb=8192, free_mb=6656))


def test_the_memory_use_of_a_node_can_be_zero_or_unknown() -> None:
    assert values.memory_in_use(0, 524288) == "0 GB of 512 GB"
    assert values.memory_in_use(0, 0) == "–"


class _Placeholders(dict[str, int]):
    """Parameters for a text. A missing one leaves its placeholder in the text."""

    def __missing__(self, name: str) -> str:
        return f"%({name})s"


def _text(code: str) -> str:
    """Return the text with its placeholders. A text with a number returns its singular and plural."""
    text = CATALOGUE[code]
    if hasattr(text, "_get_number_value"):
        return " ".join(text % _Placeholders(count=number) for number in (1, 2))
    return str(text)


def test_a_number_is_not_replaced_by_the_name_of_a_node() -> None:
    names = {"1": "node1"}
    assert sentence(say("preferred-owner", rank=1), names) == "preferred owner 1"
    assert sentence(say("node-lost", node="1"), names) == "node1 failed or lost its connection."
