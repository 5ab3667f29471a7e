"""The lab's virtual machines: their files on the shared volume and their resources in the cluster."""

import hashlib
import shutil
import uuid
from pathlib import Path

from tests.lab.cluster.files import operations, pairs
from tests.lab.cluster.plan import PLACE, VOLUME, run

MEMORY_MB = 96  # the minimum for Debian's kernel
AGENTS = {"console": ("console", "VirtualMachine"), "stock": ("heartbeat", "VirtualDomain")}
OPERATIONS = [
    ("start", "0", "90s"),
    ("stop", "0", "60s"),
    ("monitor", "10s", "30s"),
    ("migrate_to", "0", "180s"),
    ("migrate_from", "0", "90s"),
]


def lay_out(volume: Path, name: str, memory: int, options: str, mounted: str) -> None:
    """Create the disk and the configuration of a machine. `options` are added to the command line of its kernel. Its
    disk is on the volume `mounted`, which the cluster mounts, or with "" beside its configuration."""
    folder = volume / name
    folder.mkdir()
    disk = f"{mounted}/{name}.qcow2" if mounted else f"{name}/disk.qcow2"
    run("qemu-img", "create", "-q", "-f", "qcow2", volume / disk, "16M")
    path = f"{PLACE if mounted else VOLUME}/{disk}"
    (folder / f"{name}.xml").write_text(definition(name, memory, options, path))


def delete(volume: Path, name: str) -> None:
    """Delete the files of a machine, also its saved memory."""
    shutil.rmtree(volume / name, ignore_errors=True)
    for file in (volume / f"{name}.state", *volume.glob(f"*/{name}.qcow2")):
        file.unlink(missing_ok=True)


def definition(name: str, memory: int, options: str, disk: str) -> str:
    """Return the definition of a machine for libvirt. `check='none'` gives it the same processor on all hosts."""
    folder = f"{VOLUME}/{name}"
    mac = hashlib.sha256(name.encode()).hexdigest()
    return f"""<domain type='qemu'>
  <name>{name}</name>
  <uuid>{uuid.uuid5(uuid.NAMESPACE_DNS, f"{name}.lab")}</uuid>
  <description>{mac[:8]}</description>
  <memory unit='MiB'>{memory}</memory>
  <vcpu>1</vcpu>
  <os>
    <type arch='x86_64' machine='pc'>hvm</type>
    <kernel>{VOLUME}/guest/vmlinuz</kernel>
    <initrd>{VOLUME}/guest/initrd.gz</initrd>
    <cmdline>console=ttyS0 quiet vm={name} {options}</cmdline>
  </os>
  <features><acpi/></features>
  <cpu mode='custom' match='exact' check='none'><model fallback='allow'>qemu64</model></cpu>
  <on_poweroff>destroy</on_poweroff>
  <on_reboot>restart</on_reboot>
  <on_crash>destroy</on_crash>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none'/>
      <source file='{disk}'/>
      <target dev='vda' bus='virtio'/>
    </disk>
    <controller type='usb' model='none'/>
    <serial type='file'><source path='{folder}/console.log' append='on'/><target port='0'/></serial>
    <memballoon model='virtio'/>
  </devices>
</domain>
"""


def resource(name: str, node: str, agent: str, mounted: str) -> str:
    """Return a patch for the CIB, with the resource of a machine, its preferred node, and its constraints to the volume
    `mounted`, like those that the console creates."""
    provider, kind = AGENTS[agent]
    parameters = {
        "config": f"{VOLUME}/{name}/{name}.xml",
        "hypervisor": "qemu:///system",
        "migration_transport": "tcp",
        "migrate_options": "--unsafe",  # libvirt considers the shared volume a local folder
        **{f"autoset_utilization_{what}": "false" for what in ("cpu", "host_memory", "hv_memory")},
    }
    meta = {"allow-migrate": "true", "migration-threshold": "2", "failure-timeout": "900s"}
    if agent == "console":
        parameters["state_dir"] = VOLUME  # the agent does not recognize the volume as shared, either
    constraint = f'<rsc_location id="{name}-prefers" rsc="{name}" node="{node}" score="50"/>' if node else ""
    if mounted:
        constraint += (
            f'<rsc_colocation id="{name}-with" rsc="{name}" with-rsc="{mounted}-clone" score="INFINITY"/>'
            f'<rsc_order id="{name}-after" first="{mounted}-clone" then="{name}" kind="Mandatory"/>'
        )
    return (
        f'<configuration><resources><primitive id="{name}" class="ocf" provider="{provider}" type="{kind}">'
        f'<instance_attributes id="{name}-instance_attributes">{pairs(f"{name}-instance_attributes", parameters)}'
        f'</instance_attributes><meta_attributes id="{name}-meta_attributes">{pairs(f"{name}-meta_attributes", meta)}'
        f"</meta_attributes><operations>{operations(name, OPERATIONS)}</operations></primitive></resources>"
        f"<constraints>{constraint}</constraints></configuration>"
    )


def share_guest(volume: Path, *files: Path) -> None:
    """Copy the kernel and the initramfs to the shared volume."""
    (volume / "guest").mkdir(exist_ok=True)
    for file in files:
        shutil.copy(file, volume / "guest")
