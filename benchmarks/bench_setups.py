"""Writes 64 nodes and 8,000 machines as a set-up and loads it, and in the same run does so with JSON.

The peer is the simulator's own checkpoint: the same objects as compressed JSON, which people cannot edit. The cluster
"detailed" has what a Windows cluster reports for each machine: ids, paths, addresses and integration services.
"replaced" is that cluster with replaced names.
"""

import os
import sys
import time
from argparse import ArgumentParser
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from uuid import NAMESPACE_OID, uuid5

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))
os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clustermgr.settings")

import django

django.setup()

# ruff: noqa: E402 (Django is set up before the models are imported)
from benchmarks.support.report import Figures, add_json, show
from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, samples
from clustermgr.server.backend_table.setups import engine_from_setup, write_setup
from clusters.domain.items import Item, Resource
from clusters.domain.state import State
from vms.domain.hardware import IntegrationService
from vms.domain.items import VirtualMachine

AT = datetime(2026, 1, 5, 8, tzinfo=UTC)
MB = 1024 * 1024
TARGET_SECONDS = 5
SERVICES = ("Heartbeat", "Key-Value Pair Exchange", "Shutdown", "Time Synchronization")


def timed[T](work: Callable[[], T]) -> tuple[T, float]:
    """Return the result, and the processor time in seconds."""
    began = time.process_time()
    return work(), time.process_time() - began


def as_setup(state: State, replace_names: bool = False) -> Figures:
    text, writing = timed(lambda: write_setup(state, AT, UTC, "bench", replace_names))
    engine, loading = timed(lambda: engine_from_setup(text))
    assert len(engine.state()) == len(state)
    return {"write, s": writing, "load, s": loading, "both, s": writing + loading, "file, MB": len(text.encode()) / MB}


def as_checkpoint(state: State) -> Figures:
    engine = engine_from_state(state, AT, VIRTUAL_MACHINES)
    saved, writing = timed(lambda: checkpoint.save(engine))
    _, loading = timed(lambda: checkpoint.restore(saved, VIRTUAL_MACHINES).state())
    return {"write, s": writing, "load, s": loading, "both, s": writing + loading, "file, MB": len(saved) / MB}


def with_details(item: Item) -> Item:
    if isinstance(item, Resource):
        return replace(item, id=_guid(item.id), depends_on=tuple(map(_guid, item.depends_on)))
    if not isinstance(item, VirtualMachine):
        return item
    folder, prefix = f"C:\\ClusterStorage\\Volume1\\{item.name}", f"Microsoft:{item.uuid}\\{_guid(item.id)}"
    return replace(
        item,
        disks=tuple(
            replace(disk, id=f"{prefix}\\{disk.id}", path=f"{folder}\\{disk.name}.vhdx") for disk in item.disks
        ),
        adapters=tuple(replace(adapter, id=prefix, mac="00:15:5d:5c:d3:38") for adapter in item.adapters),
        integration_services=tuple(IntegrationService(name, is_working=True) for name in SERVICES),
    )


def _guid(text: str) -> str:
    return str(uuid5(NAMESPACE_OID, text))


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    add_json(parser)
    options = parser.parse_args()
    large = samples.large(AT).state()
    detailed = State.of(map(with_details, large.values()))
    figures = {
        "set-up": as_setup(large),
        "JSON": as_checkpoint(large),
        "detailed": as_setup(detailed),
        "replaced": as_setup(detailed, replace_names=True),
        "detailed JSON": as_checkpoint(detailed),
    }
    show("set-ups", figures, {"both, s": TARGET_SECONDS}, options.json)


if __name__ == "__main__":
    main()
