"""The machines and volumes of the storm, and how they are brought back to a healthy state."""

import json
import re

from tests.lab.cluster.plan import HOSTS
from tests.lab.conftest import allow_machines
from tests.lab.lab_cluster import Lab
from tests.lab.storm import weather
from tests.lab.storm.pages import Pages

PROTECTED, OTHER = VOLUMES = ("first", "second")
CREATED = {"web": PROTECTED, "db": PROTECTED, "mail": OTHER}
"""The machines that the console creates, with their volumes."""
FOREIGN = "dns"
"""A machine that was made by hand."""
MACHINES = (*CREATED, FOREIGN)
NEW_MACHINE = {"size_mb": 100, "start": True, "user": "storm", "password": "only-for-the-storm"}


def owner_of(file: str) -> str:
    """Return the machine that a file on a volume belongs to; "" for a template."""
    name = file.split("/")[1].removesuffix(".qcow2")
    return name if name in MACHINES else ""


def typed(lab: Lab, *words: str) -> None:
    """Run a command of Pacemaker as an administrator would. It may be refused."""
    lab.run("exec", "node2", *words, exit_codes=tuple(range(256)))


def is_barred(lab: Lab, machine: str, node: str) -> bool:
    """Return whether the possible owners of the machine exclude the node."""
    constraints = re.findall(r"<rsc_location [^>]*>", lab.run("exec", node, "cibadmin", "--query", "-o", "constraints"))
    return any(all(word in text for word in (f'"{machine}"', f'"{node}"', "-INFINITY")) for text in constraints)


def build(lab: Lab) -> None:
    for volume in VOLUMES:
        lab.run("add-volume", volume)
    lab.run("add-vm", FOREIGN, "--volume", OTHER)


def protect(lab: Lab, pages: Pages) -> None:
    lab.wait_until(lambda: bool(pages.items("disks")))
    assert "code" not in pages.call("protections/on", {"kind": "disk", "object": PROTECTED, "reason": "storm"})


def heal(lab: Lab, pages: Pages) -> None:
    """Let all nodes work and all machines run, without restrictions."""
    weather.clear(lab)
    typed(lab, "crm_attribute", "--name", "maintenance-mode", "--delete")
    settings = "//constraints/*[starts-with(@id,'console-bars-') or starts-with(@id,'console-prefers-')]"
    for xpath in (settings, "//constraints/*[starts-with(@id,'cli-')]", "//nvpair[@name='is-managed']"):
        typed(lab, "cibadmin", "--delete-all", "--force", "--xpath", xpath)
    for node in HOSTS:
        lab.run("exec", node, "systemctl", "start", "corosync", "pacemaker")
    lab.wait_until(lambda: lab.run("exec", "node1", "crm_mon", "-1X", exit_codes=(0, 102)).count('online="true"') == 3)
    for node in HOSTS:
        allow_machines(lab, node)
    typed(lab, "cibadmin", "--delete-all", "--force", "--xpath", "//nvpair[@name='target-role']")
    typed(lab, "crm_resource", "--cleanup")
    lab.settle()
    lab.wait_until(lambda: all(node["state"] == "up" for node in pages.items("nodes")))
    _create_missing(lab, pages)


def _create_missing(lab: Lab, pages: Pages) -> None:
    present = {machine["name"] for machine in pages.items("machines")}
    for name in CREATED.keys() - present:
        lab.run("exec", "node1", "rm", "-rf", *(f"/srv/ClusterStorage/Volume1/{volume}/{name}" for volume in VOLUMES))
        lab.wait_until(lambda: bool(pages.items("files?type=template")))
        template = pages.items("files?type=template")[0]["id"]
        wanted = {"name": name, "memory_mb": 128, "cpus": 1, "template": template, "volume": CREATED[name]}
        answer = pages.call("machines", wanted | NEW_MACHINE)
        assert [operation["status"] for operation in pages.results(answer)] == ["succeeded"], json.dumps(answer)
    if FOREIGN not in present:
        lab.run("rm-vm", FOREIGN)
        lab.run("add-vm", FOREIGN, "--volume", OTHER)


def remove(lab: Lab) -> None:
    for name in MACHINES:
        lab.run("rm-vm", name)
    for volume in VOLUMES:
        lab.run("rm-volume", volume)
