"""Each module changes only what differs, says so, and changes nothing in check mode."""

import json
from functools import partial
from importlib import import_module

import pytest

from clients.ansible.plugins.module_utils.task import CONNECTION

pytestmark = pytest.mark.clients


@pytest.fixture
def task(ansible, cluster):
    return partial(ansible.module, cluster=cluster.id)


@pytest.fixture
def converge(task, cluster, served):
    """Run a task in check mode, then really, then again. Return the result of the real run."""

    def run(module, **options):
        options["_ansible_diff"] = True
        before = cluster.items("operations")
        checked = task(module, check=True, token=served.read_token, **options)
        assert cluster.items("operations") == before
        results = checked, task(module, **options), task(module, **options)
        assert [(result.get("msg"), result["changed"]) for result in results] == [
            (None, True),
            (None, True),
            (None, False),
        ]
        assert [bool(result.get("diff")) for result in results] == [True, True, False]
        assert _states(checked) == _states(results[1])
        return results[1]

    return run


def _states(result):
    return [(part["before"], part["after"]) for part in result["diff"] if "before" in part]


@pytest.mark.thorough
def test_a_machine_is_created_changed_stopped_and_deleted(converge, task, cluster):
    created = converge("machine", name="WEB-13", memory_mb=2048, size_mb=10240, priority="high", tags=["web"])[
        "machine"
    ]
    assert (created["power"], created["memory_mb"], created["priority"], created["tags"]) == (
        "running",
        2048,
        3000,
        ["web"],
    )
    changed = converge("machine", name=" web-13 ", cpus=6, size_mb=10240)
    assert (changed["pending"], changed.get("warnings")) == (["cpus"], None)
    assert changed["diff"][0]["prepared"].endswith("6 (at the next start)\n")
    larger = task("machine", name="WEB-13", size_mb=20480)
    assert not larger["changed"]
    assert "Its first disk has 10240 MB." in str(larger["warnings"])
    refused = task("machine", name="WEB-13", state="absent")
    assert (refused["failed"], refused["changed"]) == (True, False)
    assert converge("machine", name="WEB-13", state="stopped")["machine"]["power"] == "off"
    clone = converge("machine", name="WEB-14", clone_of="WEB-13", cpus=2)["machine"]
    assert (clone["power"], clone["memory_mb"], clone["cpus"]) == ("off", 2048, 2)
    assert [one["clone_name"] for one in cluster.items("operations") if one["clone_name"]] == ["WEB-14"]
    converge("machine", name="WEB-14", state="absent")
    assert task("machine", name="WEB-13", state="running")["machine"]["cpus"] == 6
    assert converge("machine", name="WEB-13", state="absent", force=True)["machine"] is None
    assert "WEB-13" not in cluster.owners()


@pytest.mark.thorough
def test_a_windows_guest_gets_its_settings(converge, cluster):
    template = next(file["id"] for file in cluster.items("files") if file["name"] == "windows-server-2025.vhdx")
    guest = {"password": "Zebra7Quartz", "computer_name": "SHOP", "dns_servers": ["192.0.2.2", "192.0.2.3"]}
    created = converge("machine", name="Web shop", template=template, size_mb=16384, **guest)
    assert {"SHOP", "192.0.2.2, 192.0.2.3"} <= {change["text"] for change in created["changes"]}
    assert _states(created) == [("state: absent\n", "state: running\n")]
    assert guest["password"] not in json.dumps(created)
    assert converge("machine", name="Web shop", state="absent", force=True)["machine"] is None


def test_a_node_is_drained_and_resumed(converge, cluster):
    before = cluster.owners()
    assert converge("node_drained", name="hv02")["was_paused"] is False
    assert "HV02" not in {node for node, _power in cluster.owners().values()}
    assert converge("node_drained", name="HV02", state="resumed")["node"]["paused"] is False
    assert cluster.owners() == before


def test_an_action_is_done_once_and_a_partial_refusal_fails_as_changed(converge, task, cluster):
    moved = converge("action", name="live-migrate", objects=["VM-0001"], answers={"target": "HV03"})
    assert moved["diff"][0]["prepared"].endswith(": VM-0001 → HV03\n")
    assert cluster.owners()["VM-0001"] == ("HV03", "running")
    back = task("action", name="live-migrate", objects=["VM-0001", "nobody"], answers={"target": "HV01"})
    assert (back["failed"], back["changed"], back["code"]) == (True, True, "object-not-found")
    assert cluster.owners()["VM-0001"] == ("HV01", "running")


def test_an_operation_continues_after_the_time_limit_and_can_be_waited_for(task, cluster):
    cluster.set_clock(0)
    late = task("action", name="restart-node", objects=["HV06"], timeout=0)
    cluster.set_clock(100)
    [operation] = late["operations"]
    assert (late["code"], late["changed"]) == ("timeout", True)
    assert late["msg"].endswith(f"continue in the console: {operation['id']}.")
    ended = task("operation_info", ids=[operation["id"]], wait=True)
    assert (ended["changed"], ended["operations"][0]["status"]) == (False, "succeeded")


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({"cluster": "nowhere"}, "nowhere"),
        ({"token": "ccon_1_two\nlines"}, "Copy it again."),
        ({"url": "ftp://127.0.0.1"}, "Write it like"),
    ],
)
def test_a_wrong_connection_is_not_taken_for_an_absent_machine(task, options, text):
    result = task("machine", name="WEB-13", state="absent", **options)
    assert text in result["msg"]
    assert "ccon_1_two" not in json.dumps(result)


def test_ansible_doc_shows_each_option(ansible):
    names = [f"clustermgr.console.{name}" for name in ("action", "machine", "node_drained", "operation_info")]
    shown = json.loads(ansible.run("ansible-doc", "--json", *names).stdout)
    for name in names:
        module = import_module(f"clients.ansible.plugins.modules.{name.rpartition('.')[2]}")
        arguments = {**CONNECTION, **module.ARGUMENTS}
        documented = shown[name]["doc"]["options"]
        assert {option: _rules(rules) for option, rules in documented.items()} == {
            option: _rules(rules) for option, rules in arguments.items()
        }


def _rules(option):
    return option.get("type", "str"), option.get("default"), option.get("choices"), option.get("required", False)
