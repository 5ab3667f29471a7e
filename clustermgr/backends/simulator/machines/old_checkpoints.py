"""Completes the virtual machines of simulated clusters that an earlier version stored.

Machines had no disks of their own then, only the volume of their files.
"""

from clustermgr.backends.simulator.machines.files import one_adapter, one_disk
from clustermgr.backends.simulator.machines.offers import SWITCHES
from clusters.domain import codec

SIZE_MB = 80 * 1024
USED_MB = 24 * 1024


def with_disk(machine: dict[str, codec.Json]) -> dict[str, codec.Json]:
    """Return the stored machine with a disk and an adapter, unless it was stored with them."""
    if "disks" in machine or not machine.get("disk"):
        return machine
    added = {"disks": one_disk(machine["disk"], SIZE_MB, USED_MB), "adapters": one_adapter(SWITCHES[0])}
    return machine | {name: codec.encode(value) for name, value in added.items()}
