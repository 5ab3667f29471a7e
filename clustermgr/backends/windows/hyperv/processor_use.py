"""The processor use of machines, from the two figures that Hyper-V has.

`ProcessorLoad` of a machine's summary is a whole percentage of all processors of the host. On a host with 128 of them,
a machine with one busy processor can have 0. `LoadPercentage` is the use of one virtual processor. It is read less
often, and can be missing.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.records import Record

Percentages = Mapping[str, Sequence[int | None]]
"""By machine: the `LoadPercentage` of each of its processors."""


@dataclass(frozen=True, slots=True)
class ProcessorUse:
    """Percent of a machine's own processors. `is_coarse`: it is known only from the machine's share of the host."""

    percent: float
    is_coarse: bool = False


class VirtualProcessors:
    """Keeps the last percentages of each node."""

    def __init__(self) -> None:
        self.by_host: dict[str, Percentages] = {}
        self._orders: dict[str, int] = {}

    def take(self, answer: TableAnswer) -> None:
        if answer.order < self._orders.get(answer.host, 0):
            return
        self._orders[answer.host] = answer.order
        self.forget(answer.host)
        if answer.is_complete("processorload"):
            self.by_host[answer.host] = by_machine(answer.records("processorload"))

    def forget(self, host: str) -> None:
        """Forget the percentages of a node that has not answered."""
        self.by_host.pop(host, None)


def by_machine(rows: Iterable[Record]) -> Percentages:
    """Return the percentages in the table `processorload`, without those of the host's own processors."""
    found: dict[str, list[int | None]] = {}
    for row in rows:
        if machine := row.guid("SystemName"):
            found.setdefault(machine, []).append(row.number("LoadPercentage", 100))
    return found


def processor_use(
    percentages: Sequence[int | None], *, of_host: int | None, cpus: int | None, host_cpus: int | None
) -> ProcessorUse | None:
    """Return the use of a machine, or None if it is unknown. `of_host` is its `ProcessorLoad`."""
    if not cpus:
        return None
    mean = None
    if len(percentages) == cpus and None not in percentages:
        mean = sum(filter(None, percentages)) / cpus
    if of_host is None or not host_cpus:
        return None if mean is None else ProcessorUse(mean)
    step = host_cpus / cpus  # one percent of the host, in percent of the machine
    if mean is None:
        return ProcessorUse(min(of_host * step, 100), is_coarse=True)
    # The share of the host is usually newer, so the use is kept within what it allows, however Hyper-V rounds it. The
    # extra percent keeps a share of 0 from making a machine idle.
    lowest = (of_host - 0.5) * step
    highest = (of_host + 1) * step + 1
    return ProcessorUse(min(max(mean, lowest), highest, 100))
