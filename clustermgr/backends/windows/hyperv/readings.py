"""The use of processors, memory, storage and network by machines. That of a node is the sum of its machines."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property

from clustermgr.backends.windows.hyperv.power import STOPPED
from clustermgr.backends.windows.hyperv.processor_use import Percentages, ProcessorUse, processor_use
from clustermgr.backends.windows.hyperv.summaries import Load
from clustermgr.backends.windows.hyperv.traffic import Rate, Traffic, counter_name
from clustermgr.backends.windows.state.records import host_name
from clusters.contract.backend import Reading
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from vms.domain.items import UnclusteredMachine, VirtualMachine

NO_LOAD = Load(None, None)
NO_TRAFFIC = Traffic(None, None)


class Readings(Mapping[Key, Reading]):
    """Computed at the first access, in any thread. The mappings are by host, and must not change."""

    def __init__(
        self,
        state: State,
        loads: Mapping[str, Mapping[str, Load]],
        traffic: Mapping[str, Traffic],
        processors: Mapping[str, Percentages],
    ) -> None:
        self._state = state
        self._loads = loads
        self._traffic = traffic
        self._processors = processors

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
            if node.state in IN_SERVICE:
                readings.update(self._on_node(node, by_node[node.id], names))
        return {key: reading for key, reading in readings.items() if reading != Reading()}

    def _on_node(
        self, node: Node, machines: list[VirtualMachine], names: Counter[str]
    ) -> Iterator[tuple[Key, Reading]]:
        host = host_name(node.name)
        traffic = self._traffic.get(host, NO_TRAFFIC)
        percentages = self._processors.get(host, {})
        loads = [self._loads.get(host, {}).get(machine.uuid, NO_LOAD) for machine in machines]
        busy: list[float | None] = []  # in percent of one processor
        for machine, load in zip(machines, loads, strict=True):
            own = percentages.get(machine.uuid, ())
            use = processor_use(own, of_host=load.share_of_host, cpus=machine.cpus, host_cpus=node.cpus)
            busy.append(use.percent * machine.cpus if use and machine.cpus else None)
            yield Key("role", machine.id), _reading(machine, use, load, traffic, names)
        for outside in self._state.all(UnclusteredMachine):
            busy.extend(filter(None, percentages.get(outside.machine.uuid, ())))
        assigned_mb = _sum(load.memory_mb for load in loads)
        yield Key("node", node.id), _of_node(node, machines, busy, assigned_mb, traffic)


def _reading(
    machine: VirtualMachine, use: ProcessorUse | None, load: Load, traffic: Traffic, names: Counter[str]
) -> Reading:
    own = [counter_name(disk.path) for disk in machine.disks if disk.path]
    # Different paths can have the same name in the counters.
    rates = [(traffic.disks or {}).get(name) if names[name] == 1 else None for name in own]
    read, written = _total(rates) if rates else (None, None)
    received, sent = _total([(traffic.adapters or {}).get(machine.uuid)])
    cpu = round(use.percent) if use else None
    is_coarse = use is not None and use.is_coarse
    return Reading(cpu, load.demand_mb, read, written, None, received, sent, is_cpu_coarse=is_coarse)


def _total(rates: list[Rate | None]) -> tuple[float | None, float | None]:
    known = [rate for rate in rates if rate is not None]
    return (
        (sum(rate[0] for rate in known), sum(rate[1] for rate in known)) if len(known) == len(rates) else (None, None)
    )


def _of_node(
    node: Node, machines: list[VirtualMachine], busy: list[float | None], assigned_mb: int | None, traffic: Traffic
) -> Reading:
    cpu = min(round(sum(filter(None, busy)) / node.cpus), 100) if None not in busy and node.cpus else None
    storage = (None, None) if traffic.disks is None else _total(list(traffic.disks.values()))
    network = (None, None) if traffic.adapters is None else _total(list(traffic.adapters.values()))
    if not traffic.adapters and any(adapter.switch for machine in machines for adapter in machine.adapters):
        network = None, None  # no counter was recognized
    return Reading(cpu, assigned_mb, *storage, None, *network)


def _sum(values: Iterable[int | None]) -> int | None:
    listed = list(values)
    return None if None in listed else sum(filter(None, listed))
