"""What the manual shows works unchanged on real nodes, and a healthy cluster gets no refusal."""

import json
import subprocess
import time
from collections import Counter
from random import Random

import pytest

from clusters.domain.verdicts.verdict import REFUSALS
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.command_line.program import SECONDS, environment_with_program
from tests.lab.conftest import HOSTS, add_lab
from tests.lab.guest_console import Guest
from tests.lab.storm.pages import Pages
from tests.support.console_process import Console
from tests.support.ordinary_requests import ordinary_request

pytestmark = [pytest.mark.lab, pytest.mark.timeout(2400)]

VOLUME = "ordinary"
MACHINES = {"web": "node1", "app": "node2", "db": "node3"}
SEED = 1
REQUESTS = 200
# It fails if a machine still runs on the node. The nodes share one kernel, so only their services are restarted.
PATCH = """sh -ec 'test -z "$(virsh list --name)"; systemctl stop pacemaker corosync; touch /root/patched;
systemctl start corosync pacemaker'"""


@pytest.fixture
def check_configuration():
    """Replace the check after each test: the machines are removed at the end of the module, where `lab` checks."""


@pytest.fixture(scope="module")
def own_console(lab, tmp_path_factory):
    """The lab's usual guests are in a folder that no node mounts, so a drain with them has the verdict unknown."""
    lab.run("add-volume", VOLUME)
    for name, node in MACHINES.items():
        lab.run("add-vm", name, "--node", node, "--volume", VOLUME)
    with Console(tmp_path_factory.mktemp("ordinary")).prepare().serve() as console:
        add_lab(lab, console)
        yield console
        lab.wait_until(lambda: not lab.temporary_settings())  # the console removes them some time after the last move
    for name in MACHINES:
        lab.run("rm-vm", name)
    lab.run("rm-volume", VOLUME)


def cluster_api(console, scope):
    token = console.manage("createtoken", scope, "--user", "admin", "--scope", scope).strip()
    cluster = ClusterApi(console.address, token, "lab")
    cluster.wait_until_observed()
    return cluster


def test_the_playbook_patches_three_nodes_while_their_machines_run(lab, own_console, tmp_path):
    guests = [Guest(lab, name) for name in MACHINES]
    cluster = cluster_api(own_console, "act")
    ansible = ControlNode(tmp_path, cluster.url, cluster.token)
    options = lab.options()
    hosts = {name: {"ansible_host": node["host"]} for name, node in options["nodes"].items()}
    ssh = {
        "ansible_user": "root", "ansible_python_interpreter": "/usr/bin/python3",
        "ansible_ssh_private_key_file": options["key_file"],
        "ansible_ssh_args": f"-F /dev/null -o UserKnownHostsFile={options['known_hosts_file']}",
    }  # fmt: skip
    addresses = ansible.write("addresses.yml", {"cluster_nodes": {"hosts": hosts, "vars": ssh}})
    variables = json.dumps({"patch_command": PATCH, "patch_reason": "Ansible"})
    ansible.patch("lab", "-i", addresses, "-e", variables, ANSIBLE_SSH_EXECUTABLE="ssh")

    operations = [operation for operation in reversed(cluster.items("operations")) if operation["reason"] == "Ansible"]
    assert [(one["name"], one["action"]) for one in operations if one["status"] == "succeeded"] == [
        (node, action) for node in HOSTS for action in ("pause-drain", "resume-fail-back")
    ]
    for node in HOSTS:
        lab.run("exec", node, "rm", "/root/patched")
    assert cluster.owners() == {name: (node, "running") for name, node in MACHINES.items()}
    assert all(guest.output().is_uninterrupted for guest in guests)


def test_the_commands_for_a_ups_shut_the_cluster_down_and_start_it(lab, own_console, tmp_path):
    cluster = cluster_api(own_console, "destroy")
    variables = environment_with_program(tmp_path, CCON_URL=cluster.url, CCON_TOKEN=cluster.token)

    def ccon(*words):
        line = ["ccon", *words, "--cluster", "lab", "--wait", "--timeout", "15m"]
        done = subprocess.run(line, env=variables, input="", capture_output=True, text=True, timeout=SECONDS)
        assert done.returncode == 0, done.stdout + done.stderr

    ccon("stop-cluster", "--confirm", "Lab", "--reason", "UPS on battery")
    assert not any(lab.runs(name, *HOSTS) for name in MACHINES)
    ccon("start-cluster")
    lab.wait_until(lambda: all(lab.runs(name, *HOSTS) for name in MACHINES))


def test_a_resumed_node_is_a_target_at_once(own_console):
    pages = Pages(own_console)

    def carry_out(action, name, **answers):
        answer = pages.call(f"actions/{action}", {"objects": [name], **answers})
        assert [one["status"] for one in pages.results(answer)] == ["succeeded"], answer

    cluster_api(own_console, "read")
    carry_out("pause-drain", "node1")
    carry_out("resume", "node1")
    carry_out("live-migrate", "web", target="node1")


def test_ordinary_requests_get_no_refusal(own_console):
    """Requests overlap, so that roles are starting and moving while others are judged."""
    pages, random = Pages(own_console), Random(SEED)
    answers, needless, node_work = [], [], {}
    while len(answers) + len(needless) < REQUESTS:
        is_node_busy = any(
            not pages.call(f"operations/{one['id']}")["ended"] for one in node_work.get("operations", ())
        )
        states = {node["name"]: node["state"] for node in pages.items("nodes")}
        action, objects = ordinary_request(random, list(MACHINES), states, is_node_busy=is_node_busy)
        if action in ("shut-down", "restart-machine"):
            continue  # a guest that is booting misses the power button, and the console would wait ten minutes
        answer = pages.call(f"actions/{action}", {"objects": objects})
        needless += [(action, one["detail"]) for one in answer["refused"] if one["code"] in REFUSALS][:1]
        if answer.get("operations"):
            answers.append(answer)
        if objects[0] in HOSTS:
            node_work = answer
        time.sleep(random.uniform(0, 2))
    ended = [operation for answer in answers for operation in pages.results(answer)]
    print(Counter((one["action"], one["status"], one["code"]) for one in ended))
    needless += [(one["action"], one["code"]) for one in ended if one["code"] in REFUSALS]
    assert needless == [], f"seed {SEED}"
    assert ("pause-drain", "succeeded") in {(one["action"], one["status"]) for one in ended}
    for action in ("start-node", "resume"):
        pages.results(pages.call(f"actions/{action}", {"objects": list(HOSTS)}))
