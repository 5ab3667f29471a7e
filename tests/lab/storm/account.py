"""The account that the wizard's script creates, on nodes where QEMU runs with Debian's default user and group."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from clustermgr.connections.services.node_script import node_script
from tests.lab.cluster.plan import HOSTS, PLACE, VOLUME
from tests.lab.lab_cluster import Lab

NAME = "console"
QEMU_GROUP = "libvirt-qemu"
# The group of the socket gives the right to use systemctl.
PREPARE = """set -e
chgrp haclient /run/init.sock
chmod g+w /run/init.sock
cp --no-clobber /etc/libvirt/qemu.conf /root || true
sed -i '/^user =/d; /^group =/d; /^dynamic_ownership =/d' /etc/libvirt/qemu.conf
systemctl restart libvirtd
"""
RESTORE = """
chmod g-w /run/init.sock
cp /root/qemu.conf /etc/libvirt
rm /root/qemu.conf
systemctl restart libvirtd
"""


@contextmanager
def prepared(lab: Lab) -> Iterator[None]:
    """Create the account and use Debian's defaults on all nodes. Afterwards, QEMU runs as `root` again."""
    for node in HOSTS:
        lab.run("exec", node, "sh", "-c", PREPARE)
        lab.run("exec", node, "sh", "-c", node_script(NAME, ""))
    try:
        yield
    finally:
        for node in HOSTS:
            lab.run("exec", node, "sh", "-c", RESTORE)


def give_volumes(lab: Lab, volumes: Sequence[str]) -> None:
    """Let the account and QEMU write to these volumes, and to the folder with saved memory."""
    folders = [VOLUME, *(f"{PLACE}/{volume}" for volume in volumes)]
    lab.run("exec", "node1", "chown", f"{NAME}:{QEMU_GROUP}", *folders)
    lab.run("exec", "node1", "chmod", "2775", *folders)
