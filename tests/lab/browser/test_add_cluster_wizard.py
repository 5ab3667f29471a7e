"""The wizard with the real cluster, also through a jump host. Nothing changes on the cluster."""

import re
from collections.abc import Callable
from http import HTTPStatus
from pathlib import Path

import pytest
from playwright.sync_api import expect

from clusters.contract.ssh import keys as sshkeys
from tests.lab.administrator import Administrator
from tests.lab.lab_cluster import Lab
from tests.support.console_process import Console

pytestmark = pytest.mark.lab

APPEARS_WITHIN_MS = 20_000


def fingerprints(lab: Lab) -> dict[str, str]:
    """Return the fingerprints of the host keys from the files of the lab."""
    lines = [line.split(" ", 1) for line in Path(lab.options()["known_hosts_file"]).read_text("ascii").splitlines()]
    return {names.partition(",")[0]: sshkeys.fingerprint(public) for names, public in lines}


def test_a_real_cluster_is_added_with_read_only_access_and_removed(
    lab: Lab, sign_in: Callable[[], Administrator]
) -> None:
    options, before, page = lab.options(), lab.configuration(), sign_in().page
    page.goto("/clusters/add/")
    page.check("[value=pacemaker]")
    page.click("button.primary")
    page.fill("[name=name]", "Wizard lab")
    page.click("button.primary")
    page.fill("[name=nodes]", "\n".join(f"{name} {option['host']}" for name, option in options["nodes"].items()))
    page.fill("[name=user]", "wizard")
    page.click("button.primary")
    page.check("[value=generate]")
    page.click("button.primary")
    script = page.locator("#node-script").text_content()
    for node in [*options["nodes"], "node1"]:
        printed = lab.run("exec", node, "sh", "-c", script)
        assert f"{node} is ready" in printed
        assert "libvirt" not in printed  # the account may use it, and root reaches it on the other nodes
        assert "not tested" not in printed
    keys = lab.run("exec", "node1", "cat", "/var/lib/wizard/.ssh/authorized_keys")
    assert keys.strip() == page.locator("#public-key").text_content()
    page.click("button.primary")
    page.click("button.primary")
    expect(page.locator("[name=key]")).to_have_count(len(options["nodes"]), timeout=APPEARS_WITHIN_MS)
    for name, fingerprint in fingerprints(lab).items():
        page.check(f"[name=key][value='{name} {fingerprint}']")
    page.click("button.primary")
    expect(page.locator(".test-summary")).to_contain_text("have passed", timeout=APPEARS_WITHIN_MS)
    page.click("a.primary")
    page.click("button.primary")
    page.wait_for_url("**/clusters/wizard-lab/")
    expect(page.locator("#ranked-nodes")).to_contain_text("node3", timeout=APPEARS_WITHIN_MS)
    refused = page.request.get("/clusters/wizard-lab/menu/node/1").text()
    assert "The console has read-only access to this cluster." in refused
    page.goto("/clusters/wizard-lab/connection/remove/")
    page.fill("[name=typed]", "Wizard lab")
    page.click("button.danger")
    page.wait_for_url("**/")
    assert page.request.get("/clusters/wizard-lab/").status == HTTPStatus.NOT_FOUND
    assert lab.configuration() == before


def test_a_real_cluster_can_be_added_through_a_jump_host(lab: Lab, console: Console) -> None:
    options, known = lab.options(), fingerprints(lab)
    first, *rest = options["nodes"]
    nodes = [word for name in rest for word in ("--node", f"{name}={options['nodes'][name]['host']}")]
    keys = [word for name in rest for word in ("--host-key", f"{name}={known[name]}")]
    jump = ("--jump", options["nodes"][first]["host"], "--host-key", f"jump={known[first]}")
    login = ("--store-key", options["key_file"], "--user", options["user"])
    output = console.manage("addcluster", "behind", "--check", *login, *jump, *nodes, *keys)
    assert len(re.findall("The account can read the cluster", output)) == len(rest)
