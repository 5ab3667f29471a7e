"""The lab through unmodified pypsrp: sessions, accounts, the watch, and nodes that stop."""

import json

import pytest
from pypsrp.complex_objects import PSInvocationState
from pypsrp.exceptions import AuthenticationError, WSManFaultError
from pypsrp.powershell import PowerShell

from clustermgr.backends.windows.remoting.runspace import LOADER
from tests.backends.windows.lab.plain_client import pipeline_of, run, session
from tests.winlab import module
from tests.winlab.lab import READER

SNAPSHOT = ("Get-WsfcSnapshot", {"Part": ["Cluster"]})
PAUSE_NODE = ("Get-WsfcObject", {"Kind": "Node", "Id": "1"}), ("Suspend-ClusterNode", {"Confirm": False})


@pytest.fixture
def lab(winlab):
    return winlab()


def error_ids(pipeline):
    return [error.fq_error.split(",")[0] for error in pipeline.streams.error]


def table_names(pipeline):
    return [json.loads(text)["table"] for text in pipeline.output]


def watching(pool, seconds=3600):
    """Return a watch that has written its first beat."""
    pipeline = pipeline_of(pool, ("Watch-WsfcCluster", {"HeartbeatSeconds": seconds}))
    pipeline.begin_invoke()
    assert next_table(pipeline)["table"] == "beat"
    return pipeline


def next_table(pipeline):
    """Return None if the pipeline ends first."""
    while not pipeline.output and pipeline.state == PSInvocationState.RUNNING:
        pipeline.poll_invoke()
    return json.loads(pipeline.output.pop(0)) if pipeline.output else None


def test_the_endpoint_answers_with_a_warning(lab):
    with session(lab.nodes["N2"], "WsfcConsole") as pool:
        pipeline = run(pool, SNAPSHOT)
    assert json.loads(pipeline.output[0])["rows"][0][1] == "N2"
    assert (table_names(pipeline)[-1], error_ids(pipeline), len(pipeline.streams.warning)) == ("end", [], 1)


def test_an_ordinary_session_has_the_functions_only_after_the_loader(lab):
    with session(lab.nodes["N1"]) as pool:
        assert error_ids(run(pool, SNAPSHOT)) == ["CommandNotFoundException"]
        assert PowerShell(pool).add_script(LOADER).add_parameter("Text", module.TEXT).invoke() == [
            len(module.FUNCTIONS)
        ]
        assert table_names(run(pool, SNAPSHOT))[-1] == "end"


def test_the_endpoint_runs_no_script_but_has_a_sign_of_life(lab):
    with session(lab.nodes["N1"], "WsfcConsole") as pool:
        pipeline = PowerShell(pool).add_script(LOADER).add_parameter("Text", module.TEXT)
        pipeline.invoke()
        assert error_ids(pipeline) == ["ScriptsNotAllowed"]
        assert run(pool, ("Measure-Object", {"InputObject": 0})).output[0].adapted_properties["Count"] == 1


def test_a_reader_sees_only_the_commands_that_read(lab):
    with session(lab.nodes["N1"], "WsfcConsole", username=READER) as pool:
        assert error_ids(run(pool, SNAPSHOT)) == []
        assert error_ids(run(pool, *PAUSE_NODE)) == ["CommandNotFoundException"]


def test_an_old_powershell_tells_its_version_and_cannot_run_the_module(lab):
    lab.set(powershell="4.0")
    with pytest.raises(WSManFaultError), session(lab.nodes["N1"], "WsfcConsole"):
        pass
    with session(lab.nodes["N1"]) as pool:
        assert pool.application_private_data.data["PSVersionTable"]["PSVersion"] == "4.0"
        PowerShell(pool).add_script(LOADER).add_parameter("Text", module.TEXT).invoke()
        assert error_ids(run(pool, SNAPSHOT)) == ["MethodNotFound"]


def test_a_changed_password_is_refused_by_every_node(lab):
    old, lab.password = lab.password, "new"
    for node in lab.nodes.values():
        with pytest.raises(AuthenticationError), session(node, password=old):
            pass
    assert lab.total("refused_logons") == 3


def test_an_account_without_access_to_winrm_is_denied(lab):
    lab.set(denied={"winrm"})
    with pytest.raises(WSManFaultError, match="Access is denied"), session(lab.nodes["N1"]):
        pass


def test_the_watch_names_what_has_changed(lab):
    with session(lab.nodes["N3"], "WsfcConsole") as pool:
        pipeline = watching(pool)
        lab.run("pause N2")
        table = next_table(pipeline)
        pipeline.stop()
    assert table["rows"] == [[2, 1, 1, "N2", None, 2, None, None, None]]
    assert not lab.nodes["N3"].subscriptions


def test_lost_events_never_come_and_a_flood_comes_whole(lab):
    with session(lab.nodes["N3"], "WsfcConsole") as pool:
        pipeline = watching(pool)
        lab.set(loses_events=True)
        lab.run("pause N2")
        lab.set(loses_events=False)
        lab.flood(450)
        rows = []
        while len(rows) < 450:
            rows += next_table(pipeline)["rows"]
    assert (len(rows), {row[0] for row in rows}) == (450, {3})


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("lines", "error_id"),
    [
        ("stop-node N3\nsettle", "NoProcessFoundForGivenName"),
        ("stop-node N3\nsettle\nstart-node N3", "WsfcServiceRestarted"),
    ],
)
def test_the_watch_ends_with_the_cluster_service(lab, lines, error_id):
    with session(lab.nodes["N3"], "WsfcConsole") as pool:
        pipeline = watching(pool, seconds=1)
        lab.set(hanging={"beat"})
        lab.run(lines)
        lab.set(hanging=())
        while next_table(pipeline):
            pass
    assert error_ids(pipeline) == [error_id]


def test_a_node_without_power_is_silent_and_forgets_its_sessions(lab):
    node = lab.nodes["N2"]
    with session(node, "WsfcConsole"):
        lab.run("fail power N2")
        assert (node.is_answering(), len(node.sessions), len(node.connections)) == (False, 0, 1)
        lab.run("heal power N2\nsettle")
        assert (node.is_answering(), len(node.connections)) == (True, 0)


def test_a_table_that_hangs_continues_when_it_is_released(lab):
    lab.set(hanging={"volumes"})
    with session(lab.nodes["N1"], "WsfcConsole") as pool:
        pipeline = pipeline_of(pool, ("Get-WsfcSnapshot", {"Part": ["Storage"]}))
        pipeline.begin_invoke()
        assert [next_table(pipeline)["table"] for _ in range(2)] == ["begin", "disks"]
        lab.set(hanging=())
        assert next_table(pipeline)["table"] == "volumes"


def test_the_options_have_each_node_with_its_fingerprint(lab):
    node = lab.nodes["N2"]
    expected = {"host": node.address, "port": 5986, "fingerprint": node.certificate.fingerprint}
    assert lab.options()["nodes"]["N2"] == expected
    assert lab.options(authority=lab.sign_certificates())["nodes"]["N2"] == {"host": node.address, "port": 5986}
    assert lab.options(transport="http")["port"] == 5985


def test_a_misspelled_fault_is_an_error(lab):
    with pytest.raises(AttributeError):
        lab.set(is_slow=True)


def test_a_garbled_reply_is_no_json(lab):
    lab.set(garbles_replies=True)
    with session(lab.nodes["N1"], "WsfcConsole") as pool, pytest.raises(json.JSONDecodeError):
        table_names(run(pool, SNAPSHOT))


def test_a_reply_can_break_off(lab):
    with session(lab.nodes["N1"], "WsfcConsole") as pool:
        lab.set(cuts_replies=True)
        with pytest.raises(OSError, match="IncompleteRead"):
            pipeline_of(pool, SNAPSHOT).invoke()
