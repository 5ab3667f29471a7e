"""The lab's server answers like the real PowerShell in the recordings of exchanges/."""

import json
import re
import uuid
from unittest import mock
from xml.etree import ElementTree

import psrpcore
import pytest
from pypsrp.host import PSHost, PSHostUserInterface
from pypsrp.powershell import PowerShell
from pypsrp.serializer import TaggedValue

from tests.backends.windows.lab.plain_client import PASSWORD, USER, session
from tests.backends.windows.lab.recorded_answers import ANSWERS, EXCEPTIONS, RECORDINGS, REFUSED, WEB, recording
from tests.backends.windows.lab.recorded_form import flat, view_pipeline
from tests.winlab import binding
from tests.winlab.server import output
from tests.winlab.server.server import Server

LEFT_OUT = (  # paths in the messages that are not compared
    "/(InvocationInfo|StackTrace|TargetSite|ErrorDetails_ScriptStackTrace)(/|$)|Props/Source$|Exception/ToString$",
    "^/MS/PSMessageDetails$",  # always null
    "^/MS/(Computer|ManagedThreadId|NativeThreadId|ProcessId|TimeGenerated|User|Tags/types)$",  # of the machine
    "/ApplicationPrivateData/DCT",  # likewise: versions and names
    # the check of bindings does not tell these
    "Exception/Props/(Command(Invocation|Name)|Error(Id|s)|Line|Offset|Parameter(Name|Type)|TypeSpecified)$",
)
INVOCATION = "CommandInfo_|InvocationInfo_|IterationInfo|SerializeExt|SerializeInv"  # the console does not ask for it


class Host(PSHostUserInterface):
    def PromptForChoice(self, *_):  # noqa: N802
        return 0


AWAITED = {
    "09_prompt_with_host": lambda session: session.answered_prompts == 1,
    "13_two_pipelines_one_runspace": lambda session: len(session.begun) == 2,
    "20_stopped_while_waiting": lambda session: (len(session.jobs), len(session.begun)) == (2, 1),
}
"""What the client did while a recorded command paused. The replay waits for that, however slow the computer is."""


class Replaying(Server):
    def __init__(self, name):
        super().__init__(ANSWERS.get(name), {USER: PASSWORD})
        self.awaited = AWAITED.get(name)

    def respond(self, session, steps):
        if not self.awaited:
            return self.answer(steps)
        pause = output.Pause(600, lambda: self.awaited(session))
        return (pause if isinstance(item, output.Pause) else item for item in self.answer(steps))


def replay(name, check):
    """Run the Python of a recording against the server. Return what pypsrp saw, and the messages of the server."""
    recorded, sent, real = recording(name), [], psrpcore._base.create_message

    def create(is_client, kind, data, pool_id, pipeline_id):
        sent.append((kind.name, pipeline_id, data.decode(), pool_id))
        return real(is_client, kind, data, pool_id, pipeline_id)

    host = PSHost(None, None, False, "console", None, Host(), "1.0") if name == "09_prompt_with_host" else None
    endpoint = "WsfcConsole" if recorded["endpoint"] == "constrained" else "Microsoft.PowerShell"
    with (
        mock.patch("psrpcore._base.create_message", create),
        mock.patch.dict(output.EXCEPTIONS, EXCEPTIONS),
        Replaying(name) as server,
        session(server, endpoint, host) as pool,
    ):
        server.check = check
        if name != "01_open_and_close":
            sent.clear()
        names = {
            "p": pool,
            "W": WEB,
            "pipelines": [],
            "PowerShell": PowerShell,
            "TaggedValue": TaggedValue,
            "uuid": uuid,
        }
        exec("\n".join(recorded["python"]), names)  # noqa: S102
        pool.close()
    own = [
        message[:3] for message in sent if message[3] in (uuid.UUID(pool.id), uuid.UUID(int=0))
    ]  # others may still end
    return json.loads(json.dumps([view_pipeline(pipeline) for pipeline in names["pipelines"]])), own


def flattened(messages, left_out):
    numbers, found = {None: 0}, []
    for kind, pipeline, text in messages:
        paths = flat(ElementTree.fromstring(text or "<Nil/>"))  # noqa: S314
        paths = {path: value for path, value in paths.items() if not re.search("|".join(left_out), path)}
        found.append((kind, numbers.setdefault(pipeline, len(numbers)), paths))
    return found


def recorded_refusals(steps):
    return [REFUSED[key] for name, values in steps if (key := (name, *values)) in REFUSED]


def test_every_recording_is_replayed():
    assert {path.stem for path in RECORDINGS.glob("*.json")} == {*ANSWERS, "18_refused_pipelines"}


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", ANSWERS)
def test_pypsrp_sees_and_receives_what_was_recorded(name):
    recorded, (seen, sent) = recording(name), replay(name, recorded_refusals)
    assert seen == recorded["seen_by_python"]
    messages = [message for message in recorded["messages"] if message["from"] == "server"]
    expected = [(message["type"], message.get("pipeline"), message["clixml"]) for message in messages]
    if name == "01_open_and_close":
        del expected[-2:]  # the pool tells that it closes, but nobody listens any more
    left_out = (*LEFT_OUT, INVOCATION) if name == "11_streams_with_invocation_info" else LEFT_OUT
    assert flattened(sent, left_out) == flattened(expected, left_out)


@pytest.mark.slow
def test_refused_pipelines_have_the_recorded_ids_categories_and_states():
    def essence(pipeline):
        errors = [
            (error["fq_error"].split(",")[0], error["category"], error["activity"]) for error in pipeline["errors"]
        ]
        return pipeline | {"errors": errors}

    seen, _ = replay("18_refused_pipelines", binding.check)
    assert list(map(essence, seen)) == list(map(essence, recording("18_refused_pipelines")["seen_by_python"]))
