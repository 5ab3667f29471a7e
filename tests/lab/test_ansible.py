"""The playbook of the Ansible collection on the real nodes."""

import json
from pathlib import Path

import pytest

from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.lab.conftest import HOSTS
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.support.console_process import Console

pytestmark = [pytest.mark.lab, pytest.mark.timeout(1200)]

# It fails if a machine still runs on the node. The nodes share one kernel, so only their services are restarted.
PATCH = """sh -ec 'test -z "$(virsh list --name)"; systemctl stop pacemaker corosync; touch /root/patched;
systemctl start corosync pacemaker'"""


def test_the_playbook_patches_three_nodes_while_their_machines_run(
    lab: Lab, reset_machines: dict[str, str], managing: Console, tmp_path: Path
) -> None:
    guests = [Guest(lab, name) for name in reset_machines]
    token = managing.manage("createtoken", "ansible", "--user", "admin", "--scope", "act").strip()
    cluster, ansible = ClusterApi(managing.address, token, "lab"), ControlNode(tmp_path, managing.address, token)
    cluster.wait_until_observed()
    options = lab.options()
    hosts = {name: {"ansible_host": node["host"]} for name, node in options["nodes"].items()}
    ssh = {
        "ansible_user": "root", "ansible_python_interpreter": "/usr/bin/python3",
        "ansible_ssh_private_key_file": options["key_file"],
        "ansible_ssh_args": f"-F /dev/null -o UserKnownHostsFile={options['known_hosts_file']}",
    }  # fmt: skip
    addresses = ansible.write("addresses.yml", {"cluster_nodes": {"hosts": hosts, "vars": ssh}})
    # The disks are in a folder that no node mounts, so the console cannot know that all nodes have them.
    accepted = {"patch_ignore_refusals": "safety-unknown"}
    variables = json.dumps({"patch_command": PATCH, "patch_reason": "Ansible", **accepted})
    ansible.patch("lab", "-i", addresses, "-e", variables, ANSIBLE_SSH_EXECUTABLE="ssh")

    operations = [operation for operation in reversed(cluster.items("operations")) if operation["reason"] == "Ansible"]
    assert [(one["name"], one["action"]) for one in operations if one["status"] == "succeeded"] == [
        (node, action) for node in HOSTS for action in ("pause-drain", "resume-fail-back")
    ]
    for node in HOSTS:
        lab.run("exec", node, "rm", "/root/patched")
    assert cluster.owners() == {name: (node, "running") for name, node in reset_machines.items()}
    assert all(guest.output().is_uninterrupted for guest in guests)
