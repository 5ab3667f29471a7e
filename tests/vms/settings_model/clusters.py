"""The three kinds of clusters for the model."""

import json
from dataclasses import replace
from itertools import count

from clustermgr.backends.pacemaker.libvirt.offer_parsing import Image
from clustermgr.backends.pacemaker.libvirt.offered_items import with_hardware
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.libvirt.xml.hardware import disk_name
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.items import ClusterInfo, Disk, Node, Role, RoleType, key_of
from clusters.domain.states import DiskState, NodeState, RoleState
from clusters.domain.values.traits import Trait
from tests.backends.pacemaker.libvirt.libvirt_simulation import DONE
from tests.backends.pacemaker.libvirt.repeating.changing_libvirt import text_of
from tests.backends.pacemaker.libvirt.repeating.interrupted_cluster import InterruptedCluster
from tests.backends.pacemaker.libvirt.repeating.test_repeated_jobs import web
from tests.backends.windows.lab.example_calls import example_lab
from tests.vms.settings_model.model import STEPS, ClusterUnderTest
from vms.domain.commands import SaveMachine, TurnOffMachine
from vms.domain.items import FileType, HostOffer, Power, StoredFile, VirtualMachine

MB = 1024**2
LONGEST_COMMAND_MS = 120_000


def simulated_hardware(facts):
    machine = facts.find(VirtualMachine, "web1")
    return {
        "memory_mb": machine.memory_mb,
        "cpus": machine.cpus,
        "disks": sorted((disk.name, disk.size_mb) for disk in machine.disks),
        "adapters": [adapter.switch for adapter in machine.adapters],
    }


def running_hardware(text, size_of):
    """Return the hardware in the definition of a running machine of libvirt."""
    domain = read_domain(text)
    return {
        "memory_mb": domain.hardware.startup_mb,
        "cpus": domain.cpus,
        "disks": sorted((disk_name(disk.path), size_of(disk.path)) for disk in domain.hardware.disks),
        "adapters": [adapter.switch for adapter in domain.hardware.adapters],
    }


class Simulated(ClusterUnderTest):
    role = "web1"
    switches = ("LAN", "DMZ")

    def __init__(self, version):
        self._engine, self._keys = example_lab(version).engine, count()

    async def state(self):
        return self._engine.facts.snapshot()

    async def do(self, command):
        key = f"operation-{next(self._keys)}"
        self._engine.submit(key, command)
        self._engine.run_until(self._engine.now + LONGEST_COMMAND_MS)
        return self._engine.tasks[key]

    async def hardware(self):
        return simulated_hardware(self._engine.facts)


class Windows(ClusterUnderTest):
    """The backend for Windows, which controls the lab."""

    switches = ("LAN", "DMZ")

    def __init__(self, console):
        self._console, self.role = console, console.id(Role, "web1")
        self.do = console.carry_out

    async def state(self):
        await self._console.read_everything("web1")
        return self._console.state

    async def hardware(self):
        return simulated_hardware(self._console.lab.engine.facts)


class Libvirt(ClusterUnderTest):
    """The jobs for libvirt, with real definitions, disk images and CIB. Only one node runs machines."""

    steps = {name: weight for name, weight in STEPS.items() if name != "move"}
    switches = ("default", "br0")
    is_libvirt = True

    def __init__(self, folder):
        self._nodes, self._keys = _Nodes(folder), count()
        web(self._nodes, is_running=True)

    async def state(self):
        self._nodes.observe()
        state = self._nodes.state()
        vm = state.find(VirtualMachine, "web")
        is_on = vm.power is Power.RUNNING
        role = Role("web", "web", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE if is_on else RoleState.OFFLINE,
                    status=vm.power.value, owner=vm.owner, memory_mb=vm.memory_mb)  # fmt: skip
        unused = self._nodes.cluster.offers.images.keys() - {disk.path for disk in vm.disks}
        items = [
            ClusterInfo("self", "lab", has_quorum=True, traits=(Trait.MACHINE_FILES,)),
            Node("2", "node2", NodeState.UP, memory_mb=65536),
            HostOffer("2", "node2", self.switches),
            role,
            *(replace(disk, state=DiskState.ONLINE) for disk in state.all(Disk)),
            *(StoredFile(path, disk_name(path), FileType.DISK, "one") for path in sorted(unused)),
        ]
        return state.with_changes((key_of(item), item) for item in items)

    async def do(self, command):
        nodes, key = self._nodes, f"operation-{next(self._keys)}"
        if isinstance(command, SaveMachine):
            nodes.saved = nodes.libvirt.running.pop("web")
        elif isinstance(command, StartRole | TurnOffMachine):
            await nodes.submit(key, command if isinstance(command, StartRole) else StopRole("web"))
        else:
            await nodes.complete(command, key)
        return DONE

    async def hardware(self):
        return running_hardware(text_of(self._nodes.libvirt.running["web"]), self._nodes.size_of)


class _Nodes(InterruptedCluster):
    """Also observes the sizes of disks and the running machine, which continues from saved memory as it was."""

    saved = None

    def size_of(self, path):
        return json.loads(self.execute(("qemu-img", "info", "--output=json", path)).out)["virtual-size"] // MB

    def _apply(self, command):
        if isinstance(command, StartRole) and self.saved is not None:
            self.libvirt.running["web"], self.saved = self.saved, None
        super()._apply(command)

    def _machine(self, role):
        offers = self.cluster.offers
        offers.images = {path: Image("qcow2", self.size_of(path)) for path in offers.images}
        domain, top = self.configuration(role.params["config"]), self.libvirt.running.get(role.id)
        running = None if top is None else read_domain(text_of(top))
        machine = replace(super()._machine(role), memory_mb=domain.memory_mb, cpus=(running or domain).cpus)
        if running:
            machine = replace(machine, memory_mb=running.hardware.startup_mb)
        elif self.saved is not None:
            machine = replace(machine, power=Power.SAVED)
        return with_hardware(machine, domain, offers, {name: str(path) for name, path in self.volumes.items()}, running)
