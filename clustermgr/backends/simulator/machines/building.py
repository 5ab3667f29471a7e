"""Adds virtual machines to a new simulated cluster."""

from dataclasses import replace
from typing import Any

from clustermgr.backends.simulator.cluster import building
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.lookup import MACHINE, healthy_heartbeat
from clustermgr.backends.simulator.machines.machine import CONFIGURATION
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.states import DiskUse
from vms.domain.items import Heartbeat, Power, VirtualMachine


def add_machine(engine: Engine, role: Role, machine: VirtualMachine, **policy: Any) -> None:
    """Add a virtual machine with its role and resources, and its disk unless that is a shared volume."""
    disk = engine.facts.find(Disk, machine.disk)
    own_disk = disk is not None and disk.use is DiskUse.ROLE
    online = machine.power in (Power.RUNNING, Power.PAUSED)
    heartbeat = healthy_heartbeat(engine, machine) if machine.power is Power.RUNNING else Heartbeat.NONE
    started_at = machine.started_at or engine.moment() if online else None
    machine = replace(machine, heartbeat=heartbeat, started_at=started_at)
    engine.put(machine)
    configuration = f"{role.id}.config"
    dependencies = (configuration, machine.disk) if own_disk else (configuration,)
    resources = [
        Resource(configuration, f"Virtual Machine Configuration {role.name}", role.id, CONFIGURATION, **policy),
        Resource(f"{role.id}.vm", f"Virtual Machine {role.name}", role.id, MACHINE, depends_on=dependencies, **policy),
    ]
    if own_disk:
        resources.append(Resource(machine.disk, machine.disk, role.id, volumes.DISK_TYPE, **policy))
    building.add_role(engine, replace(role, tags=machine.tags), resources, online=online)
