"""The recording of the lab has none of its names, and still describes the same cluster."""

import asyncio
import json
import re

import pytest

from clustermgr.backends.windows.reads import Reply
from clustermgr.backends.windows.recorder.replay import replies_in, state_after
from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.backends.windows.selftest.anonymising.pseudonyms import PUBLIC_GUIDS
from clustermgr.backends.windows.selftest.findings import sections
from clustermgr.backends.windows.selftest.recording import recording
from clusters.domain import codec
from clusters.domain.items import Role
from tests.backends.windows.selftest.running import measure
from tests.winlab.lab import USER, Lab

GUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
ADDRESS = r"\b\d{1,3}(?:\.\d{1,3}){3}\b"
FIXED_WORDS = re.compile(r'"columns": \[.*?\]|"(table|part)": "\w+"|Microsoft\.[A-Za-z.]+|(Cloud|Share) Witness')
PSEUDONYM = re.compile(rf"{GUID}|{ADDRESS}|(?<![a-z0-9])(?:x|text)\d+|^02[0-9a-f]{{10}}$")


@pytest.fixture(scope="module")
def recorded():
    """The lab after failures, what was measured, the recording, and the originals of its pseudonyms."""
    with Lab.sample("amsterdam") as lab:
        lab.nodes["AMS-HV02"].failing = ["switches", "Get-WsfcLog"]
        measurements = asyncio.run(measure(lab, lambda: lab.run("fail power AMS-HV04\nsettle"), nodes=_three(lab)))
    anonymiser = Anonymiser(measurements.rows("networks"))
    text = recording(measurements, sections(measurements), anonymiser)
    return lab, measurements, text, anonymiser.pseudonyms.originals


def _three(lab):
    return dict(list(lab.options()["nodes"].items())[:3])


@pytest.mark.thorough
def test_no_name_id_or_address_of_the_cluster_survives(recorded):
    lab, measurements, text, _originals = recorded
    rows = [table.values for _node, call in measurements.calls() for table in call.tables.values()]
    # Some objects have the name of a column, a table or a type, such as the network Heartbeat.
    replies, text = json.dumps(rows).casefold(), FIXED_WORDS.sub("", text).casefold()
    names = {item.name for item in lab.engine.state().values() if getattr(item, "name", "")}
    names |= {*USER.split("\\"), lab.password, *(node.address for node in lab.nodes.values())}
    names |= {*re.findall(GUID, replies), *re.findall(ADDRESS, replies)}
    assert len(names) > 100
    parts = {name for name in map(str.casefold, names) if name in text}
    surviving = {name for name in parts if re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", text)}
    assert surviving - PUBLIC_GUIDS == {"255.255.255.0"}


@pytest.mark.slow
def test_recording_gives_the_same_state_apart_from_names(recorded):
    _lab, measurements, text, originals = recorded
    replayed = replies_in(json.loads(text))
    calls = [call for _node, call in measurements.calls() if not call.error]
    real = [Reply(call.read, call.tables, twin.order, twin.at) for call, twin in zip(calls, replayed, strict=True)]
    expected, state = state_after(real), state_after(replayed)
    assert len(expected.all(Role)) > 20
    restored = [_comparable(codec.encode(item), originals) for item in state.values()]
    assert sorted(restored, key=str) == sorted(
        (_comparable(codec.encode(item), {}) for item in expected.values()), key=str
    )


def _comparable(value, originals):
    """Return the value with the original names in small letters. Lists of names are sorted again."""
    if isinstance(value, dict):
        return {name: _comparable(member, originals) for name, member in value.items()}
    if isinstance(value, list):
        members = [_comparable(member, originals) for member in value]
        return sorted(members) if all(isinstance(member, str) for member in members) else members
    if isinstance(value, str):
        text = value.lower().replace(":", "") if re.fullmatch(r"(\w\w:){5}\w\w", value) else value.lower()
        return PSEUDONYM.sub(lambda found: originals.get(found[0], found[0]), text)
    return value


@pytest.mark.slow
def test_recording_has_the_notifications_the_logs_and_the_errors(recorded):
    content = json.loads(recorded[2])
    assert content["subscription"]["tables"][0]["rows"]
    assert any(table["rows"] for call in content["calls"] for table in call["tables"] if table["table"] == "log")
    assert {call["error"]["code"] for call in content["calls"] if call["error"]} == {"windows-call-refused"}
