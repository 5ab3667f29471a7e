"""A pipeline of cmdlets with typed parameters, and the node that must run it. pipelines.json has all that exist."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Any

from clustermgr.backends.windows.reads import Step

SHORT_SECONDS = 60.0
NO_OUTPUT: Step = ("Out-Null", {})
Gate = Callable[[], Awaitable[datetime]]
"""Asks Hyper-V whether a call would do harm, and raises Failed if it may. Returns when Hyper-V was asked."""


class WsfcKind(StrEnum):
    """What `Get-WsfcObject` finds."""

    CLUSTER = "Cluster"
    NODE = "Node"
    GROUP = "Group"
    RESOURCE = "Resource"
    RESOURCE_TYPE = "ResourceType"
    NETWORK = "Network"
    VOLUME = "Volume"
    AVAILABLE_DISK = "AvailableDisk"
    GROUP_SET = "GroupSet"
    AFFINITY_RULE = "AffinityRule"
    MACHINE = "Machine"
    CHECKPOINT = "Checkpoint"
    DEVICE = "Device"


@dataclass(frozen=True, slots=True)
class Call:
    """Without `node` and `owner_of`, any member of the cluster runs it. Nodes and roles are named by their ids."""

    steps: tuple[Step, ...]
    node: str = ""
    owner_of: str = ""  # the role whose owner runs it, also if the role has moved meanwhile
    other_than: str = ""  # a node that runs it only if no other member can
    once: bool = False  # never sent twice: "again" in pipelines.json is "read" or "once"
    limit_s: float = SHORT_SECONDS  # a call with a longer limit does not hold up short ones
    gate: Gate | None = None  # passed before each try, so that no stored answer opens it


def step(cmdlet: str, **parameters: Any) -> Step:
    return cmdlet, parameters


def pipeline(kind: WsfcKind, identity: str, cmdlet: str, /, **parameters: Any) -> tuple[Step, ...]:
    """Return the steps that pass the object with this id to a cmdlet, and discard its output."""
    return found(kind, identity), (cmdlet, parameters), NO_OUTPUT


def properties(kind: WsfcKind, identity: str, /, **values: Any) -> tuple[Step, ...]:
    """Return the steps that change properties of an object. Windows refuses the call if it does not store one."""
    return found(kind, identity), step("Set-WsfcProperty", Values=values)


def found(kind: WsfcKind, identity: str) -> Step:
    """Return the first step of a pipeline: exactly one object with this id, or an error."""
    return step("Get-WsfcObject", Kind=kind.value, Id=identity)
