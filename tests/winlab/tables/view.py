"""The state of the simulator, with the names and numbers that Windows has for its objects."""

from dataclasses import dataclass, field
from itertools import count

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.items import Node, Resource, Role
from clusters.domain.state import State
from tests.winlab import german, ids
from tests.winlab.versions import BUILDS

DOMAIN = "contoso.test"  # reserved: no real computer has such a name


@dataclass
class View:
    engine: Engine
    is_german: bool = False
    node_numbers: dict[str, int] = field(default_factory=dict)  # by id. That of an evicted node is used again
    node_instances: dict[str, str] = field(default_factory=dict)  # by id. These GUIDs are never used again
    builds: dict[str, int] = field(default_factory=dict)  # of nodes that differ from the simulator's version
    failbacks: set[str] = field(default_factory=set)  # ids of the nodes that were resumed with failback
    parents: dict[str, str] = field(default_factory=dict)  # of differencing disks, by path. Tests enter them
    # By machine and device. The simulator does not have these settings.
    adapter_names: dict[tuple[str, str], str] = field(default_factory=dict)
    unprotected_adapters: set[tuple[str, str]] = field(default_factory=set)
    disabled_services: set[tuple[str, str]] = field(default_factory=set)
    without_dvd_drive: set[str] = field(default_factory=set)  # machines. Tests enter them
    unregistered: set[str] = field(default_factory=set)  # roles whose machine no Hyper-V has. Tests enter them
    applied: dict[str, str] = field(default_factory=dict)  # by machine: the id in the names of its new files
    sites: set[str] = field(default_factory=set)  # those that were created, also without nodes
    replication: dict[str, tuple[int | None, ...]] = field(default_factory=dict)  # by machine: mode, state, health
    has_cau_role: bool = False

    def __post_init__(self) -> None:
        self.build = BUILDS[self.state.cluster.profile]
        self.cluster_id = ids.guid("cluster", self.state.cluster.name)
        self._joined = count()

    @property
    def state(self) -> State:
        return self.engine.facts

    def number_nodes(self) -> None:
        nodes = [node.id for node in self.state.nodes()]
        self.node_numbers = {node: number for node, number in self.node_numbers.items() if node in nodes}
        for node in nodes:
            if node not in self.node_numbers:
                self.node_numbers[node] = next(n for n in count(1) if n not in self.node_numbers.values())
                self.node_instances[node] = ids.guid("node", self.cluster_id, str(next(self._joined)))

    def translated(self, text: str) -> str:
        return german.NAMES.get(text, text) if self.is_german else text

    def node_name(self, identity: str) -> str:
        node = self.state.find(Node, identity)
        return node.name if node else identity

    def role_name(self, identity: str) -> str:
        role = self.state.find(Role, identity)
        return role.name if role else identity

    def resource_name(self, resource: Resource) -> str:
        """Windows names the resources of a machine after their type, in its language."""
        if self.is_german and resource.type.startswith("virtual-machine"):
            kind = type_name(resource.type)
            return resource.name.replace(kind, self.translated(kind), 1)
        return resource.name


def type_name(resource_type: str) -> str:
    return resource_type.replace("-", " ").title().replace("Ip ", "IP ").replace("Dhcp ", "DHCP ")
