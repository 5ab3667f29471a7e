"""Stores the definition of a machine that only one host has beside its disks, so that the machine can be a role."""

from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import parsed, read_disks
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import text_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offered_items import volume_of
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits
from clusters.contract.backend import Refused
from clusters.domain.messages import say


async def shared_definition(config: str, cluster: ManagedCluster) -> str:
    """Return the path of the definition file. `config` is such a path already, or node and name as in "node1:web".

    Raises Refused if a disk is not on a shared volume, because no other node could start the machine.
    """
    node, _, name = config.partition(":")
    if config.startswith("/") or node not in cluster.transports:
        return config
    if role := cluster.view().cib.definitions.get(name):  # a repeated command
        return role.params.get("config", "")
    argv = (*hosts.VIRSH, "dumpxml", "--inactive", "--security-info", "--domain", name)
    text = await hosts.output_of(cluster.transports[node], argv)
    top = parsed(text, config)
    disks = [disk.label for disk in (await read_disks(top, cluster)).disks]
    if local := next((path for path in disks if not volume_of(path, cluster.volumes)), "" if disks else "-"):
        raise Refused(say("disk-not-shared", file=local, node=node))
    path, host = f"{PurePosixPath(disks[0]).parent}/{name}.xml", cluster.host(disks[0])
    existing = await text_of(path, cluster)
    if existing is not None and top.findtext("uuid", "-") not in existing:
        raise Refused(say("file-exists", file=path))
    await hosts.write_file(host, path, definition_edits.write_definition(top))
    return path
