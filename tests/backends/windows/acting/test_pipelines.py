"""Every pipeline that the backend sends binds to the real cmdlets, and is in pipelines.json, and the reverse."""

import json
from pathlib import Path

import pytest

from clustermgr.backends import windows
from clustermgr.backends.windows.acting.sender import Sender
from clustermgr.server.backend_table.real import COMMANDS, WINDOWS_HANDLERS
from clusters.domain.operations import Phase
from tests.backends.windows.acting.case import all_cases
from tests.backends.windows.acting.differences import NOT_SENT, OTHER_COMMANDS, OTHER_NODES, REPEATED
from tests.winlab import binding

TABLE = json.loads((Path(windows.__file__).parent / "pipelines.json").read_text(encoding="utf-8"))
CHANGING = [(entry, pipeline) for entry in TABLE["commands"] for pipeline in entry["steps"]]
READING = [
    pipeline for kind in ("reads", "operator_reads") for entry in TABLE.get(kind, ()) for pipeline in entry["steps"]
]


def form(pipeline):
    """Return the cmdlets of a pipeline, the kind of its object, and the names of their parameters."""
    return " | ".join(" ".join([name, values.get("Kind", ""), *sorted(values)]).strip() for name, values in pipeline)


def is_like(sent, example):
    """A call may leave out parameters of the example: PowerShell's binding shows whether it is complete."""
    return len(sent) == len(example) and all(
        name == other and values.keys() <= given.keys() and values.get("Kind") == given.get("Kind")
        for (name, values), (other, given) in zip(sent, example, strict=True)
    )


def differences_of(command, call):
    if problems := list(binding.check(json.loads(json.dumps(call.steps, default=lambda _: {"base64": ""})))):
        yield f"does not bind: {problems}"
    if any(is_like(call.steps, example) for example in READING):
        return
    entries = [entry for entry, example in CHANGING if is_like(call.steps, example)]
    own = [entry for entry in entries if entry["command"] == command.name]
    cmdlet = next(name for name, _ in call.steps if name != "Get-WsfcObject")
    if not entries:
        yield "is not in pipelines.json"
    elif not own and (command.name, cmdlet) not in OTHER_COMMANDS:
        yield "is in pipelines.json only for other commands"
    if entries and not call.once and cmdlet not in REPEATED and all(e["again"] != "yes" for e in own or entries):
        yield "may be sent twice"
    needs_its_node = all(entry["node"] in ("owner", "itself", "each itself", "chosen") for entry in own or entries)
    if entries and needs_its_node and not (call.node or call.owner_of) and cmdlet not in OTHER_NODES:
        yield "is sent to any node"


@pytest.fixture
def calls(monkeypatch):
    """All calls of procedures."""
    sent, send = [], Sender.send

    async def recording(self, call, *arguments):
        sent.append(call)
        return await send(self, call, *arguments)

    monkeypatch.setattr(Sender, "send", recording)
    return sent


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("case", all_cases(), ids=lambda case: case.name)
async def test_a_command_has_its_effect_with_the_pipelines_of_the_table(case, calls):
    async with case.console() as console:
        facts, command = console.lab.engine.facts, case.command(console)
        assert not case.effect(facts)
        task = await console.carry_out(command)
        assert task.phase is Phase.SUCCEEDED, task
        assert case.shown(console)
        assert case.effect(facts)
    assert calls
    assert [(form(call.steps), found) for call in calls for found in differences_of(command, call)] == []


@pytest.mark.thorough
async def test_every_pipeline_of_the_table_is_sent_or_has_a_reason(calls):
    for case in all_cases():
        async with case.console() as console:
            await console.carry_out(case.command(console))
    sent = {form(call.steps) for call in calls}
    missing = {f"{entry['command']}/{entry['variant']}" for entry, example in CHANGING if form(example) not in sent}
    assert missing == NOT_SENT.keys()


def test_every_command_of_the_table_has_a_procedure_or_a_reason():
    handled = {command.name for command in WINDOWS_HANDLERS}
    excused = {name.partition("/")[0] for name in NOT_SENT}
    assert {entry["command"] for entry in TABLE["commands"]} - handled - excused <= {"cancel-job"}
    assert {command.name for command in COMMANDS} - handled - excused <= TABLE["limits"].keys()
