"""Builds the state of clusters of any size without a simulator."""

from dataclasses import replace
from typing import Any

from clusters.domain.items import ClusterInfo, Disk, Item, Network, Node, Resource, Role, Witness, key_of
from clusters.domain.observing.changes import ItemChange, apply
from clusters.domain.state import State
from clusters.domain.states import DiskUse, ResourceState, RoleState, RoleType, WitnessKind
from vms.domain.items import Power, VirtualMachine

MEMORY_MB = 4096
STATUSES = (("running", 0), ("live-migrating", 1))


def cluster_of(nodes: int, roles: int) -> State:
    """Return a healthy cluster with its virtual machines distributed over the nodes."""
    items: list[Item] = [
        ClusterInfo(
            "self", f"bench-{roles}", "2025", votes=nodes + 1, votes_needed=nodes // 2 + 1, survives=nodes // 2
        ),
        Witness("witness", "Cloud witness", type=WitnessKind.CLOUD, vote=1),
        Network("net", "Cluster network"),
    ]
    for number in range(nodes):
        used = MEMORY_MB * roles // nodes
        items.append(Node(f"n{number}", f"HV-{number:02}", cpus=64, memory_mb=2 * used, memory_used_mb=used))
        items.append(Disk(f"csv{number}", f"Volume{number}", use=DiskUse.SHARED_VOLUME, owner=f"n{number}"))
    for number in range(roles):
        items += _machine(number, f"n{number % nodes}", f"csv{number % nodes}")
    return State.of(items)


def _machine(number: int, node: str, disk: str) -> tuple[Item, ...]:
    identity, name = f"vm-{number:05}", f"APP-{number:05}"
    facts: dict[str, Any] = {"status": "running", "owner": node, "memory_mb": MEMORY_MB}
    return (
        Role(identity, name, RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, **facts),
        Resource(f"{identity}-r", name, identity, "virtual-machine", ResourceState.ONLINE),
        VirtualMachine(identity, name, identity, power=Power.RUNNING, owner=node, memory_mb=MEMORY_MB, disk=disk),
    )


def changed(state: State, count: int, first: int = 0) -> State:
    """Return the state after so many roles, beginning with number `first`, started or ended a live migration."""
    roles = state.all(Role)[first : first + count]
    return apply(state, (ItemChange(key_of(role), role, _with_other_state(role)) for role in roles))


def without_migrations(state: State) -> State:
    """Return the state without live migrations."""
    busy = (role for role in state.all(Role) if role.severity)
    return apply(state, (ItemChange(key_of(role), role, _with_other_state(role)) for role in busy))


def _with_other_state(role: Role) -> Role:
    status, severity = STATUSES[role.severity == 0]
    return replace(role, status=status, severity=severity)
