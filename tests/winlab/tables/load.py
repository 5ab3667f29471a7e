"""The load of one node: sums of what its machines read, write, receive and send, and the use of each processor."""

from datetime import UTC, datetime, timedelta

from clusters.contract.backend import Reading
from clusters.domain.items import Node
from tests.winlab import ids
from tests.winlab.tables.columns import MB, ROW, Rows
from tests.winlab.tables.machines import machines_on, readings_of
from tests.winlab.tables.view import View
from vms.domain.items import VirtualMachine

EPOCH = datetime(1601, 1, 1, tzinfo=UTC)


class Counters:
    """Between two reads, the sums grow at the rate of the second. They begin again when a machine starts or arrives."""

    def __init__(self) -> None:
        self._sums: dict[tuple[str, datetime | None], list[int]] = {}
        self._read_at = 0

    def tables(self, view: View, node: Node, now: datetime) -> dict[str, Rows]:
        machines = machines_on(view, node.id)
        readings, seconds = readings_of(view, machines), (view.engine.now - self._read_at) / 1000
        stamp, sums, disks, adapters = str((now - EPOCH) // timedelta(microseconds=1) * 10), {}, [], []
        for vm in (vm for vm in machines if vm.role in readings):
            use, before = readings[vm.role], self._sums.get((vm.id, vm.started_at), [0] * 4)
            rates = use.read_mb_s, use.written_mb_s, use.received_mb_s, use.sent_mb_s
            after = [total + int((rate or 0) * MB * seconds) for total, rate in zip(before, rates, strict=True)]
            sums[vm.id, vm.started_at] = after
            for disk in vm.disks:
                name = ids.disk_path(view.state, vm, disk).replace("\\", "-")
                disks.append(ROW["diskload"](name, *_shares(after[:2], len(vm.disks)), stamp))
            for adapter in vm.adapters:
                parts = ids.device_id(vm, adapter.id).removeprefix("Microsoft:").replace("\\", "--")
                name = f"{vm.name}_{view.translated('Network Adapter')}_{parts}"
                adapters.append(ROW["networkload"](name, *_shares(after[2:], len(vm.adapters)), stamp))
        self._sums, self._read_at = sums, view.engine.now
        used_mb = sum(vm.memory_mb for vm in machines if vm.power not in ("off", "saved"))
        free = ROW["freememory"]("System Balancer", max(node.memory_for_machines_mb - used_mb, 0))
        processors = _processors(node, machines, readings)
        return {"diskload": disks, "networkload": adapters, "freememory": [free], "processorload": processors}


def _processors(node: Node, machines: list[VirtualMachine], readings: dict[str, Reading]) -> Rows:
    """Msvm_Processor has each virtual processor, and those of the host. A guest fills one after the other."""
    rows, total = [], 0
    for vm in (vm for vm in machines if vm.role in readings):
        busy = readings[vm.role].cpu * vm.cpus
        total += busy
        loads = (min(max(busy - 100 * number, 0), 100) for number in range(vm.cpus))
        rows += [ROW["processorload"](ids.machine_id(vm).upper(), load) for load in loads]
    return [*[ROW["processorload"](node.name.upper(), min(total // node.cpus, 100))] * node.cpus, *rows]


def _shares(sums: list[int], devices: int) -> list[str]:
    return [str(total // devices) for total in sums]
