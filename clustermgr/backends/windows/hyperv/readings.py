"""The use of processors, memory, storage and network by machines. That of a node is the sum of its machines."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property

from clustermgr.backends.windows.hyperv.power import STOPPED
from clustermgr.backends.windows.hyperv.summaries import Load
from clustermgr.backends.windows.hyperv.traffic import Rate, Traffic, counter_name
from clustermgr.backends.windows.state.records import host_name
from clusters.contract.backend import Reading
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from vms.domain.items import VirtualMachine

NO_LOAD = Load(None, None)
NO_TRAFFIC = Traffic(None, None)


class Readings(Mapping[Key, Reading]):
    """Computed at the first access, in any thread. `loads` and `traffic` are by host, and must not change."""

    def __init__(self, state: State, loads: Mapping[str, Mapping[str, Load]], traffic: Mapping[str, Traffic]) -> None:
        self._state = state
        self._loads = loads
        self._traffic = traffic

    def __getitem__(self, key: Key) -> Reading:
        return self._readings[key]

    def __iter__(self) -> Iterator[Key]:
        return iter(self._readings)

    def __len__(self) -> int:
        return len(self._readings)

    @cached_property
    def _readings(self) -> dict[Key, Reading]:
        machines = self._state.all(VirtualMachine)
        names = Counter(counter_name(disk.path) for machine in machines for disk in machine.disks)
        by_node = defaultdict(list)
        for machine in (machine for machine in machines if machine.power not in STOPPED):
            by_node[machine.owner].append(machine)
        readings: dict[Key, Reading] = {}
        for node in self._state.all(Node):
            host = host_name(node.name)
            if node.state in IN_SERVICE:
                loads = self._loads.get(host, {})
                traffic = self._traffic.get(host, NO_TRAFFIC)
                own = [(vm, _reading(vm, loads.get(vm.uuid, NO_LOAD), traffic, names)) for vm in by_node[node.id]]
                readings |= {Key("role", machine.id): reading for machine, reading in own}
                assigned_mb = _sum(loads.get(vm.uuid, NO_LOAD).memory_mb for vm in by_node[node.id])
                readings[Key("node", node.id)] = _of_node(node, own, assigned_mb, traffic)
        return {key: reading for key, reading in readings.items() if reading != Reading()}


def _reading(machine: VirtualMachine, load: Load, traffic: Traffic, names: Counter[str]) -> Reading:
    own = [counter_name(disk.path) for disk in machine.disks if disk.path]
    # Different paths can have the same name in the counters.
    rates = [(traffic.disks or {}).get(name) if names[name] == 1 else None for name in own]
    read, written = _total(rates) if rates else (None, None)
    received, sent = _total([(traffic.adapters or {}).get(machine.uuid)])
    return Reading(load.cpu, load.demand_mb, read, written, None, received, sent)


def _total(rates: list[Rate | None]) -> tuple[float | None, float | None]:
    known = [rate for rate in rates if rate is not None]
    return (
        (sum(rate[0] for rate in known), sum(rate[1] for rate in known)) if len(known) == len(rates) else (None, None)
    )


def _of_node(
    node: Node, own: list[tuple[VirtualMachine, Reading]], assigned_mb: int | None, traffic: Traffic
) -> Reading:
    processors = _sum(None if use.cpu is None or not vm.cpus else use.cpu * vm.cpus for vm, use in own)
    cpu = min(round(processors / node.cpus), 100) if processors is not None and node.cpus else None
    storage = (None, None) if traffic.disks is None else _total(list(traffic.disks.values()))
    network = (None, None) if traffic.adapters is None else _total(list(traffic.adapters.values()))
    if not traffic.adapters and any(adapter.switch for machine, _use in own for adapter in machine.adapters):
        network = None, None  # no counter was recognized
    return Reading(cpu, assigned_mb, *storage, None, *network)


def _sum(values: Iterable[int | None]) -> int | None:
    listed = list(values)
    return None if None in listed else sum(filter(None, listed))
