"""The machines and volumes of the storm, and how they are brought back to a healthy state."""

import json
import re

from tests.lab.cluster.plan import HOSTS, PLACE
from tests.lab.conftest import allow_machines
from tests.lab.lab_cluster import Lab
from tests.lab.storm import account, weather
from tests.lab.storm.pages import Pages
from tests.lab.storm.truth import first_member

PROTECTED, OTHER = VOLUMES = ("first", "second")
CREATED = {"web": PROTECTED, "db": PROTECTED, "mail": OTHER}
"""The machines that the console creates, with their volumes."""
FOREIGN = "dns"
"""A machine that was made by hand."""
ADDED = "app"
"""A machine that was defined and started with `virsh`, and then made highly available."""
MACHINES = (*CREATED, FOREIGN, ADDED)
ADDED_DISK = f"{PLACE}/{PROTECTED}/{ADDED}/{ADDED}.qcow2"
DEFINE = f"""set -e
umask 002
mkdir {PLACE}/{PROTECTED}/{ADDED}
cp {PLACE}/{PROTECTED}/templates/*.qcow2 {ADDED_DISK}
virsh define /dev/stdin <<END
<domain type='qemu'>
  <name>{ADDED}</name>
  <memory unit='MiB'>128</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <features><acpi/></features>
  <cpu mode='custom' check='none'><model>qemu64</model></cpu>
  <devices>
    <disk type='file'><driver type='qcow2'/><source file='{ADDED_DISK}'/><target dev='vda' bus='virtio'/></disk>
    <serial type='null'/>
    <video><model type='vga'/></video>
  </devices>
</domain>
END
virsh start {ADDED}
"""
NEW_MACHINE = {"size_mb": 100, "start": True, "user": "storm", "password": "only-for-the-storm"}


def owner_of(file: str) -> str:
    """Return the machine that a file on a volume belongs to; "" for a template."""
    name = file.split("/")[1].removesuffix(".qcow2")
    return name if name in MACHINES else ""


def typed(lab: Lab, *words: str) -> None:
    """Run a command of Pacemaker as an administrator would. It may be refused."""
    lab.run("exec", first_member(lab), *words, exit_codes=tuple(range(256)))


def is_barred(lab: Lab, machine: str, node: str) -> bool:
    """Return whether the possible owners of the machine exclude the node."""
    section = lab.run("exec", first_member(lab), "cibadmin", "--query", "-o", "constraints")
    constraints = re.findall(r"<rsc_location [^>]*>", section)
    return any(all(word in text for word in (f'"{machine}"', f'"{node}"', "-INFINITY")) for text in constraints)


def former_nodes(lab: Lab, machine: str) -> set[str]:
    """Return the nodes that have the record of a live migration of the machine to another node."""
    status = lab.run("exec", first_member(lab), "cibadmin", "--query", "-o", "status")
    return set(re.findall(rf'operation_key="{machine}_migrate_to_0"[^>]* migrate_source="([^"]+)"', status))


def build(lab: Lab) -> None:
    for volume in VOLUMES:
        lab.run("add-volume", volume)
    account.give_volumes(lab, VOLUMES)
    lab.run("add-vm", FOREIGN, "--volume", OTHER)


def protect(lab: Lab, pages: Pages) -> None:
    lab.wait_until(lambda: bool(pages.items("disks")))
    assert "code" not in pages.call("protections/on", {"kind": "disk", "object": PROTECTED, "reason": "storm"})


def heal(lab: Lab, pages: Pages) -> None:
    """Let all nodes work and all machines run, without restrictions."""
    weather.clear(lab)
    # First, because Pacemaker fences a stopped node when it manages a resource again that was left there.
    for node in HOSTS:
        lab.run("exec", node, "systemctl", "start", "corosync", "pacemaker")
    lab.wait_until(lambda: _have_all_joined(lab))
    typed(lab, "crm_attribute", "--name", "maintenance-mode", "--delete")
    settings = "//constraints/*[starts-with(@id,'console-bars-') or starts-with(@id,'console-prefers-')]"
    for xpath in (settings, "//constraints/*[starts-with(@id,'cli-')]", "//nvpair[@name='is-managed']"):
        typed(lab, "cibadmin", "--delete-all", "--force", "--xpath", xpath)
    for node in HOSTS:
        allow_machines(lab, node)
    typed(lab, "cibadmin", "--delete-all", "--force", "--xpath", "//nvpair[@name='target-role']")
    typed(lab, "crm_resource", "--cleanup")
    lab.settle()
    lab.wait_until(lambda: all(node["state"] == "up" for node in pages.items("nodes")))
    _create_missing(lab, pages)


def _have_all_joined(lab: Lab) -> bool:
    reports = (lab.run("exec", node, "crm_mon", "-1X", exit_codes=(0, 102)) for node in HOSTS)
    return all(report.count('online="true"') == len(HOSTS) and 'pending="true"' not in report for report in reports)


def _discard(lab: Lab, name: str) -> None:
    """Remove what is left of a machine that is no role."""
    for node in HOSTS:
        lab.run("exec", node, "sh", "-c", f"virsh destroy {name}; virsh undefine {name}; true")
    lab.run("exec", "node1", "rm", "-rf", *(f"{PLACE}/{volume}/{name}" for volume in VOLUMES))


def _create_missing(lab: Lab, pages: Pages) -> None:
    present = {machine["name"] for machine in pages.items("machines")}
    for name in set(MACHINES) - present:
        _discard(lab, name)
    for name in sorted(CREATED.keys() - present):
        lab.wait_until(lambda: bool(pages.items("files?type=template")))
        template = pages.items("files?type=template")[0]["id"]
        wanted = {"name": name, "memory_mb": 128, "cpus": 1, "template": template, "volume": CREATED[name]}
        _require_success(pages, _create(lab, pages, wanted | NEW_MACHINE))
    if FOREIGN not in present:
        lab.run("rm-vm", FOREIGN)
        lab.run("add-vm", FOREIGN, "--volume", OTHER)
    if ADDED not in present:
        lab.run("exec", "node3", "sh", "-c", DEFINE)
        answer = pages.call("actions/add-machine", {"config": f"node3:{ADDED}"})
        _require_success(pages, answer)


def _create(lab: Lab, pages: Pages, wanted: dict) -> dict:
    """The name of a discarded machine is in use until the console has read the machines outside the cluster again."""
    answers = []

    def is_name_free() -> bool:
        answers.append(pages.call("machines", wanted))
        return answers[-1].get("code") != "name-in-use"

    lab.wait_until(is_name_free, patience_s=330)  # it does so every five minutes
    return answers[-1]


def _require_success(pages: Pages, answer) -> None:
    results = pages.results(answer)
    assert [operation["status"] for operation in results] == ["succeeded"], json.dumps(results or answer)


def remove(lab: Lab) -> None:
    for name in MACHINES:
        lab.run("rm-vm", name)
        _discard(lab, name)
    for volume in VOLUMES:
        lab.run("rm-volume", volume)
