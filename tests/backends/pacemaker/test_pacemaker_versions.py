"""The console shows, forecasts and does the same with every version of Pacemaker. Version 2.1.5 is the reference;
tests/contract/recordings/pacemaker/README.md says how the others were recorded."""

import json
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest

from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import EXISTS
from clustermgr.backends.pacemaker.parsing.cib import read_cib, read_stamp, with_status
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clusters.contract.backend import Answer, Question, Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.state import State
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.recordings import FOLDER, NAMES, NODES, RecordedNode, script, state, text
from tests.contract.recordings.record import QUESTIONS

VERSIONS = sorted(path.name for path in FOLDER.iterdir() if path.is_dir())
RECORDED_STATES = [
    (path.parent.name, path.name.removesuffix(".crm_mon.xml")) for path in sorted(FOLDER.glob("*/*.crm_mon.xml"))
]
OTHER = "names-in-any-language"


def displayed_state(name: str, output: str = "") -> State:
    """Return the state of an example cluster; `output` is that of another version of `crm_mon`."""
    if name in NAMES:
        return state(name, lambda recording: output or recording)
    return example_clusters.state_of(example_clusters.view(name, output))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("version", "name"), RECORDED_STATES)
def test_the_same_configuration_has_the_same_state(version: str, name: str) -> None:
    assert displayed_state(name, text(f"{version}/{name}.crm_mon.xml")) == displayed_state(name)


@pytest.mark.parametrize("version", VERSIONS)
def test_names_in_any_language_are_read_from_the_configuration(version: str) -> None:
    cib, stamp, status = (text(f"{version}/{OTHER}.{kind}.xml") for kind in ("cib", "stamp", "status"))
    read = read_cib(cib)
    assert read == replace(read_cib(example_clusters.text(f"{OTHER}.cib.xml")), schema="pacemaker-3.7")
    assert with_status(replace(read, operations={}), read_stamp(stamp), status) == read


async def read_forecast(question: str, output: str) -> Answer:
    """Return the forecast that the console reads from this output of the scheduler."""
    backend = Pacemaker([RecordedNode(node, script("healthy"), default=Finished(0, output, "")) for node in NODES])
    await backend.observe("")
    return await backend.ask(Question("forecast", QUESTIONS[question][0], also=QUESTIONS[question][1:]))


@pytest.mark.slow_variants
@pytest.mark.parametrize("question", QUESTIONS)
@pytest.mark.parametrize("version", VERSIONS)
async def test_the_forecast_of_every_version_is_read(version: str, question: str) -> None:
    recording = f"healthy.{question}.crm_simulate.xml"
    expected = await read_forecast(question, text(recording))
    result = await read_forecast(question, text(f"{version}/{recording}"))
    assert result.state == expected.state
    assert result.messages == expected.messages
    assert [transition.after for transition in result.transitions] == [
        transition.after for transition in expected.transitions
    ]


def recorded_changes(version: str = ".") -> Iterator[dict[str, Any]]:
    return map(json.loads, text(f"{version}/acts.jsonl").splitlines())


@pytest.mark.parametrize("version", VERSIONS)
def test_the_programs_of_every_version_make_the_same_changes(version: str) -> None:
    for result, expected in zip(recorded_changes(version), recorded_changes(), strict=True):
        assert result["argv"] == expected["argv"]
        assert changed_elements(result) == changed_elements(expected), result["act"]


def changed_elements(change: dict[str, Any]) -> list[dict[str, str]]:
    """Return the attributes of added and removed elements, in any order."""
    lines = (line for line in (*change["added"], "-", *change["gone"]) if not line.startswith("</"))
    return [{} if line == "-" else parse_xml(line.replace("/>", ">").replace(">", "/>"), line[1:].split()[0]).attrib
            for line in lines]  # fmt: skip


@pytest.mark.parametrize("version", [".", *VERSIONS])
async def test_the_exit_codes_of_every_version_are_understood(version: str) -> None:
    """Only changes to a missing resource are refused."""
    answers = {
        tuple(change["argv"]): Finished(change["code"], "", change["err"])
        for change in recorded_changes(version)
        if "is " in change["act"]
    }
    for change in recorded_changes(version):
        node = RecordedNode("node1", answers, default=Finished(change["code"], "", change["err"]))
        try:
            await Executor({"node1": node}).change(change["argv"], (EXISTS,), "node1")
        except Refused:
            assert "nothing" in change["act"]
        else:
            assert "nothing" not in change["act"]
