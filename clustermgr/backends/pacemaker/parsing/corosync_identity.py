"""Reads from a server's corosync.conf to which cluster it belongs. Pure."""

import re
from dataclasses import dataclass

from clusters.contract.ssh.transport import Finished

_CLUSTER_NAME = re.compile(r"^[ \t]*cluster_name[ \t]*:[ \t]*(\S.*?)[ \t]*$", re.MULTILINE)
_NODE = re.compile(r"^[ \t]*node\s*\{([^{}]*)\}", re.MULTILINE)
_NODE_NAME = re.compile(r"^[ \t]*name[ \t]*:[ \t]*(\S+)", re.MULTILINE)
NO_FILE = "No such file"


@dataclass(frozen=True, slots=True)
class CorosyncIdentity:
    """The names of the cluster and its nodes. Both are optional in the file, and empty if they are unknown."""

    cluster: str = ""
    nodes: frozenset[str] = frozenset()
    has_no_file: bool = False

    def excludes(self, node: str) -> bool:
        """Return whether Corosync certainly cannot start as this node."""
        return self.has_no_file or (bool(self.nodes) and node not in self.nodes)


def read_identity(printed: Finished) -> CorosyncIdentity:
    """Read the result of the program that prints the file."""
    if printed.code:
        return CorosyncIdentity(has_no_file=NO_FILE in printed.err)
    cluster = _CLUSTER_NAME.search(printed.out)
    names = [_NODE_NAME.search(block) for block in _NODE.findall(printed.out)]
    nodes = frozenset(name[1] for name in names if name) if all(names) else frozenset()
    return CorosyncIdentity(cluster[1][:255] if cluster else "", nodes)
