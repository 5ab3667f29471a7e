"""Commands that would stop a machine which their dialog does not announce. For the simulator and for Windows."""

from collections.abc import Callable
from dataclasses import dataclass

from clusters.domain import commands

CLUSTER = "cluster nodes=3 memory=16g witness=share\ncsv vol1\ncsv vol2\nvm web on=N2 memory=4g\nvm dc01 on=N2 csv=vol2"
OUTSIDE, RUNS, LOSES = "remove dc01", "machines-still-run", "machines-still-use-disk"
DRAINED, PINNED = f"{OUTSIDE}\npause N2 drain", "set resource web.vm possible_owners=N2"
NO_DRAIN = "set cluster DrainOnShutdown=0"


@dataclass(frozen=True)
class Harmful:
    """`command` gets the ids of nodes and disks by name. `machine` would stop, after the scenario lines `before`."""

    name: str
    command: Callable
    before: str
    machine: str
    code: str = RUNS


def restart(ids):
    return commands.ShutDownNode(ids["N2"], restart=True)


def stop(ids):
    return commands.StopNode(ids["N2"])


def evict(ids):
    return commands.EvictNode(ids["N2"])


HARMFUL = [
    Harmful("restart, no role", restart, OUTSIDE, "dc01"),
    Harmful("restart after a drain, no role", restart, DRAINED, "dc01"),
    Harmful("shut down, no role", lambda ids: commands.ShutDownNode(ids["N2"]), f"{OUTSIDE}\n{NO_DRAIN}", "dc01"),
    Harmful("restart without the service, no role", restart, f"{OUTSIDE}\nstop-node N2", "dc01"),
    Harmful("patch, no role", lambda ids: commands.PatchNode(ids["N2"]), DRAINED, "dc01"),
    Harmful("restart, paused with a role", restart, f"turn-off dc01\n{NO_DRAIN}\npause N2", "web"),
    Harmful("restart, pinned", restart, f"{NO_DRAIN}\n{PINNED}", "web"),
    Harmful("stop, pinned", stop, PINNED, "web"),
    Harmful("stop, no other node accepts roles", stop, "turn-off dc01\npause N1 N3", "web"),
    Harmful("stop, no role but on a volume", stop, OUTSIDE, "dc01"),
    Harmful("evict, pinned", evict, PINNED, "web"),
    Harmful("volume offline, no role", lambda ids: commands.TakeDiskOffline(ids["vol2"]), OUTSIDE, "dc01", LOSES),
    Harmful(
        "volume offline, second disk", lambda ids: commands.TakeDiskOffline(ids["vol2"]),
        "add-disk web disk=Data size=1g csv=vol2", "web", LOSES,
    ),
    Harmful(
        "maintenance, no role", lambda ids: commands.SetDisk(ids["vol2"], (("maintenance", "on"),)), OUTSIDE, "dc01",
        LOSES,
    ),
]  # fmt: skip


ROOM_FOR_ONE = "cluster nodes=3 memory=16g witness=share\nvm web on=N2 memory=10g\nvm db on=N3 memory=10g"
PAIR = "cluster nodes=2 memory=16g witness=share\nvm web on=N2"
STATIC_VOTES = "cluster nodes=3 memory=16g profile=2008r2\nvm web on=N3"
ONE_BY_ONE = "cluster nodes=3 memory=16g witness=share\nvm web on=N2 preferred=N3"
TOO_MANY = {
    "no room": (ROOM_FOR_ONE, ("N2", "N3")),
    "the empty node first": (PAIR, ("N1", "N2")),
    "the empty node last": (PAIR, ("N2", "N1")),
    "no quorum": (STATIC_VOTES, ("N1", "N2")),
}
"""Clusters, with nodes of which each may leave, but not both."""
LEAVING = [commands.StopNode, commands.ShutDownNode]
