"""The inventory plug-in. No test connects to a host."""

import json

import pytest

pytestmark = pytest.mark.clients


@pytest.mark.thorough
def test_machines_have_groups_and_addresses_and_their_texts_are_no_templates(ansible, cluster):
    assert ansible.module("machine", cluster=cluster.id, name="VM-0002", tags=["{{ 6 * 7 }}"])["changed"]
    rules = {"compose": {"cores": "console_cpus"}, "groups": {"second": "console_name == 'VM-0002'"}}
    shown = "{{ [ansible_host, console_tags, cores, group_names, groups.machines | length] | to_json }}"
    done = ansible.run(
        "ansible",
        "-i",
        ansible.inventory(cluster.id, **rules),
        "second",
        "-m",
        "debug",
        "-a",
        json.dumps({"msg": shown}),
    )
    address, tags, cores, groups, count = json.loads(json.loads(done.stdout.partition("=>")[2])["msg"])
    machine = cluster.send("machines/VM-0002")
    assert ([address], tags, cores, count) == (machine["ip_addresses"], ["{{ 6 * 7 }}"], machine["cpus"], 12)
    assert {f"cluster_{cluster.id}", "node_HV02", "power_running", "second"} <= set(groups)


def test_a_wrong_token_is_an_error_and_not_an_empty_inventory(ansible, cluster):
    done = ansible.run(
        "ansible-inventory", "-vvv", "-i", ansible.inventory(cluster.id), "--list", CCON_TOKEN="ccon_0_xyz"
    )
    assert done.returncode != 0
    assert "token" in done.stderr
    assert "ccon_0_xyz" not in done.stdout + done.stderr
