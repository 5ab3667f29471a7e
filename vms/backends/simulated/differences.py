"""What the virtual machines in the copy of a cluster cannot have."""

from collections.abc import Iterator

from clusters.backends.simulator.copies.differences import Difference
from clusters.domain.messages import say
from clusters.domain.name_lists import listed
from clusters.domain.state import State
from clusters.domain.traits import Trait
from vms.domain.items import VirtualMachine


def of_machines(state: State) -> Iterator[Difference]:
    """Yield the differences from real machines; simulated ones have none."""
    machines = state.all(VirtualMachine)
    if not machines or Trait.SIMULATED in state.cluster.traits:
        return
    yield Difference(say("copy-without-programs"), say("copy-misses-failed-services"))
    yield Difference(say("copy-without-memory-changes"), say("copy-migrates-faster"))
    if unplaced := [
        machine for machine in machines if not (machine.disk or any(disk.volume for disk in machine.disks))
    ]:
        yield Difference(say("copy-without-volumes", names=listed(unplaced)), say("copy-keeps-machines-running"))
    yield Difference(say("copy-without-contents"), matters=False)
