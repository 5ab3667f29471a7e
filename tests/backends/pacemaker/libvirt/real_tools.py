"""The simulated cluster with real disk images, and with libvirt's test driver as the judge of definitions."""

import shutil
import subprocess
from dataclasses import replace
from pathlib import Path
from uuid import NAMESPACE_DNS, uuid5

import pytest

from clustermgr.backends.pacemaker.libvirt.offer_parsing import Capabilities
from clustermgr.backends.pacemaker.libvirt.offers import NodeOffer
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.libvirt.libvirt_simulation import MAX_WAIT_SECONDS, LibvirtSimulation
from vms.domain.items import VirtualMachine

needs_tools = pytest.mark.skipif(not all(map(shutil.which, ("virsh", "qemu-img"))), reason="needs virsh and qemu-img")
CASES = Path(__file__).parent / "definitions"


def image(path, *options):
    """Create a disk image, and return its path."""
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    argv = ["qemu-img", "create", "-q", "-f", "qcow2", *map(str, options), str(path), "8M"]
    subprocess.run(argv, check=True, timeout=MAX_WAIT_SECONDS)
    return str(path)


def overlay(path, base):
    return image(path, "-u", "-b", base, "-F", "qcow2")


def disk(source, target="vda", kind="file", more=""):
    return (
        f"<disk type='{kind}' device='disk'><driver name='qemu' type='qcow2'/><source {source}/>"
        f"<target dev='{target}' bus='virtio'/>{more}</disk>"
    )


def domain(name, devices):
    return (
        f"<domain type='kvm'><name>{name}</name><uuid>{uuid5(NAMESPACE_DNS, name)}</uuid><memory>1048576</memory>"
        f"<os><type>hvm</type></os><devices>{devices}</devices></domain>"
    )


class RealTools(LibvirtSimulation):
    """The nodes have the network `default`, the network `trunk` of Open vSwitch, and the Linux bridge `br0`."""

    def __init__(self, folder):
        super().__init__(folder)
        (self.programs / "qemu-img").unlink()
        self.has_test_driver = True
        self.cluster.offers.nodes = dict.fromkeys(
            self.transports, NodeOffer(Capabilities(("pc-q35-7.2",)), ("default", "trunk"), ("br0",))
        )
        self.answers["--network default"] = Finished(0, "<network/>", "")
        self.answers["--network trunk"] = Finished(0, "<network><virtualport type='openvswitch'/></network>", "")

    def add_definition(self, name, text):
        """Add a role with this definition, and return its file."""
        file = self.volumes["one"] / name / f"{name}.xml"
        file.parent.mkdir(exist_ok=True)
        file.write_text(text)
        self.add_role(name, f'name="config" value="{file}"')
        self.items.append(VirtualMachine(name, name, name, self.configuration(str(file)).uuid))
        self.update(name)
        return file

    def add_pool(self, name, folder):
        self.answers["pool-list"] = Finished(0, f"{name}      \n\n", "")
        self.answers["pool-dumpxml"] = Finished(
            0, f"<pool type='dir'><target><path>{folder}</path></target></pool>", ""
        )
        offers = self.cluster.offers
        offers.nodes = {node: replace(offer, pools={name: str(folder)}) for node, offer in offers.nodes.items()}

    def add_to_host(self, name, text, is_running):
        """Let libvirt on node2 run or define a machine that is no role."""
        self.answers["node2 list --name" if is_running else "node2 list --all"] = Finished(0, f"{name}\n\n", "")
        self.answers[f"node2 dumpxml {'' if is_running else '--inactive '}--domain {name}"] = Finished(0, text, "")
