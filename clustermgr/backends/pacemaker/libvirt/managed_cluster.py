"""What the jobs for virtual machines use of a cluster: its connections, its last state, and what it offers."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from pathlib import PurePosixPath

from clustermgr.backends.answer_file import no_password
from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.offered_items import shared_volumes, volume_of
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.offline import definition_of, state_file
from clustermgr.backends.pacemaker.libvirt.pacemaker_port import PacemakerPort
from clustermgr.backends.pacemaker.libvirt.storage import Storage
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.supervision import leases
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Transport
from clusters.domain.items import VolumeAccess
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import AccessState
from vms.domain.items import Power, VirtualMachine

OFF = (Power.OFF, Power.SAVED)


@dataclass(frozen=True, slots=True)
class Machine:
    """A machine of the cluster: the item, its name in libvirt, and its definition file.

    `host` is the node that runs it, or None. `saved` is the file that may contain its memory while it is off, or "".
    """

    vm: VirtualMachine
    name: str
    config: str
    saved: str
    host: Transport | None

    @property
    def folder(self) -> str:
        return str(PurePosixPath(self.config).parent)

    def running_host(self) -> Transport:
        """Return the node that runs the machine. Raises Refused."""
        if self.host is None:
            raise Refused(say("role-not-running", role=self.vm.id))
        return self.host


@dataclass(frozen=True, slots=True)
class ManagedCluster:
    """`state` returns the last observation, and `storage` reads the definitions. `changed` makes the next observation
    read the definition of a running machine again."""

    pacemaker: PacemakerPort
    offers: Offers
    state: Callable[[], State]
    storage: Storage
    changed: Callable[[str], None]
    guest_password: Secrets = no_password  # by the key of an answer file

    @property
    def transports(self) -> Mapping[str, Transport]:
        return self.pacemaker.transports

    def view(self) -> View:
        """Return the last observation if it can be trusted. Raises Unreachable."""
        return trusted_view(self.pacemaker)

    def machine(self, role: str) -> Machine:
        """Return a machine as it was last observed. Raises Refused, or Unreachable."""
        view = self.view()
        vm = self.state().find(VirtualMachine, role)
        definition = definition_of(role, view)
        if vm is None or definition is None or not definition.params.get("config"):
            raise Refused(say("role-unknown", role=role))
        config = definition.params["config"]
        domain = self.storage.configuration(config)
        name = domain.name if domain else definition.id
        owner = find_node(vm.owner, view) if vm.owner and vm.power not in OFF else None
        host = hosts.transport_of(owner.name, self.transports) if owner else None
        return Machine(vm, name, config, state_file(definition, name), host)

    def host(self, *paths: str) -> Transport:
        """Return a node on which the volumes with these paths are mounted, and most of the others.

        Pacemaker unmounts them from nodes that are paused. Raises Unreachable if there is no such node.
        """
        first = self.view().node
        mounted = self._mounted_volumes()
        needed = {volume for path in paths if (volume := volume_of(path, self.volumes))}
        nodes = [node for node in self.transports if needed <= mounted[node]]
        if not nodes:
            raise Unreachable(say("volume-not-mounted", disk=", ".join(sorted(needed))))
        # A definition outside the shared volumes may be only where its machine runs.
        owners = {self.storage.owners.get(path) for path in paths if not volume_of(path, self.volumes)}
        return self.transports[min(nodes, key=lambda node: (node not in owners, -len(mounted[node]), node != first))]

    @property
    def unmounted_volumes(self) -> set[str]:
        """The shared volumes that no node has mounted."""
        mounted = self._mounted_volumes()
        return {*self.volumes}.difference(*(mounted[node] for node in self.transports))

    def _mounted_volumes(self) -> Mapping[str, set[str]]:
        """Return the volumes that are mounted on each node."""
        names = {node.id: node.name for node in self.view().monitor.nodes}
        mounted = defaultdict(set)
        for access in self.state().all(VolumeAccess):
            if access.state is AccessState.DIRECT and access.disk in self.volumes:
                mounted[names.get(access.node, "")].add(access.disk)
        return mounted

    async def nodes_running(self, machine: str) -> list[str]:
        """Return the names of the nodes that run the machine. Raises Unreachable if a node that may be on does not
        respond."""
        return await hosts.nodes_running(self.transports, machine, self.nodes_down)

    @property
    def nodes_down(self) -> set[str]:
        """The names of the nodes that have left the cluster in order, or were fenced."""
        return {node.name for node in self.view().monitor.nodes if node.online is False and node.unclean is False}

    @property
    def volumes(self) -> dict[str, str]:
        """The folders of the shared volumes, by the id of the disk."""
        return shared_volumes(self.state())

    def folder(self, volume: str, machine: str) -> str:
        """Return the folder for the files of a machine on a volume. Raises Refused."""
        if volume not in self.volumes:
            raise Refused(say("volume-not-online", disk=volume))
        if "/" in machine or machine in ("", ".", ".."):  # another folder
            raise Refused(say("not-a-value", value=machine))
        return f"{self.volumes[volume]}/{machine}"

    def volume_with_most_space(self, without: Iterable[str] = ()) -> str:
        """Return the shared volume with the most free space. Raises Refused if there is none."""
        sizes = {disk: volume.size_mb - volume.used_mb for disk, volume in self.offers.volumes.items()}
        volumes = sorted(self.volumes.keys() - set(without), key=lambda disk: (-sizes.get(disk, 0), disk))
        if not volumes:
            raise Refused(say("no-shared-volume"))
        return volumes[0]

    def volume_of(self, path: str) -> str:
        """Return the shared volume that contains the file. Raises Refused."""
        volume = volume_of(path, self.volumes)
        if not volume or ".." in PurePosixPath(path).parts:
            raise Refused(say("no-such-file", file=path))
        return volume


def trusted_view(cluster: PacemakerPort) -> View:
    """Return the last observation if it can be trusted. Raises Unreachable."""
    if reason := cluster.why_untrusted():
        raise Unreachable(reason)
    assert cluster.view
    return cluster.view


async def new_expiry(cluster: PacemakerPort) -> datetime:
    """Return when a temporary setting of a job expires, unless it is renewed. Raises Unreachable."""
    view = trusted_view(cluster)
    return await leases.new_expiry(view, cluster.transports[view.node])


def require(reason: Message) -> None:
    """Raise Refused if there is a reason."""
    if reason:
        raise Refused(reason)
