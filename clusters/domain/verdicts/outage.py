"""What is away in an outage, and how it goes."""

from dataclasses import dataclass
from enum import StrEnum


class Manner(StrEnum):
    """How the nodes of an outage go."""

    FAIL = "fail"  # without warning, all at the same moment
    DRAIN = "drain"  # their roles move away, and they stay in the cluster
    STOP = "stop"  # their Cluster service stops, or they are evicted
    RESTART = "restart"  # their operating system shuts down. A restart counts as the node being away


@dataclass(frozen=True, slots=True)
class Outage:
    """The nodes, volumes and witness that go away at one moment."""

    nodes: tuple[str, ...] = ()
    manner: Manner = Manner.FAIL
    witness: bool = False
    volumes: tuple[str, ...] = ()
    target: str = ""  # the only node that a drain may use


def failure(*nodes: str) -> Outage:
    return Outage(nodes)


def drain(*nodes: str) -> Outage:
    return Outage(nodes, Manner.DRAIN)


def stop(*nodes: str) -> Outage:
    return Outage(nodes, Manner.STOP)


def restart(*nodes: str) -> Outage:
    return Outage(nodes, Manner.RESTART)
