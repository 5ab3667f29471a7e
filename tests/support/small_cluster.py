"""A small cluster for tests of actions: three nodes, a virtual machine and a file server."""

from dataclasses import replace
from typing import Any

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.items import ClusterInfo, Item, Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, RoleState, RoleType
from vms.domain.items import Power, VirtualMachine

CLUSTER = Key("cluster", "self")
N1, N2, N3 = (Node(f"N{n}", f"HV0{n}", memory_mb=64_000) for n in (1, 2, 3))
WEB = Role("web", "WEB-01", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="N1", memory_mb=4_000)
VM = VirtualMachine("web", "WEB-01", "web", power=Power.RUNNING, owner="N1")
FILES = Role("fs", "FILES", RoleType.FILE_SERVER, RoleState.ONLINE, "running", owner="N1")


def cluster(*items: Item, **info: Any) -> State:
    """Return the cluster; later items replace earlier ones."""
    return State.of([ClusterInfo("self", "C", **info), N1, N2, N3, WEB, VM, FILES, *items])


def refusal(name: str, state: State, kind: str, identity: str, tier: Tier = Tier.OPERATOR) -> Message:
    return check_action(ACTIONS[name], state, [Key(kind, identity)], tier).refusal


def node(state: NodeState = NodeState.UP, *, paused: bool = False, drain: DrainState = DrainState.NONE) -> Node:
    return replace(N1, state=state, paused=paused, drain=drain)
