"""Generates docs/reference/states.md from the tables of the program, so that it is always correct.

make generate
"""

from collections.abc import Mapping, Set
from typing import Any

from clusters.domain import operations
from clusters.domain.observing import lifecycle

INTRODUCTION = """\
# States

The states of nodes, drains, resources, roles and operations, and the possible changes between them. Simulated clusters
make only these changes. For real clusters, the console shows every state that the cluster reports.

Nodes, resources and roles can change from `unknown` to every other state. `make generate` writes this page.
"""

TABLES: tuple[tuple[str, str, Mapping[Any, Set[Any]]], ...] = (
    ("Node", "A paused node is still paused when it returns. A node that forms the cluster changes directly from down"
     " to up.",
     lifecycle.NODE),
    ("Drain", "How far the drain of a node is. Windows Server calls this value `NodeDrainStatus`.", lifecycle.DRAIN),
    ("Resource", "A resource that starts is first online pending. If its node fails, it changes directly from online to"
     " offline.",
     lifecycle.RESOURCE),
    ("Role", "The state of a role is the first of these that one of its resources has: failed, pending, unknown.\n"
     "Otherwise the role is online if all resources are online, partial if only some are, and offline if none is.\n"
     "On Windows, the role of a virtual machine is also offline if only its configuration resource is online.",
     lifecycle.ROLE),
    ("Operation", "`lost`: the cluster reported no result in time. `unknown`: the console cannot determine the result.",
     operations.NEXT),
)  # fmt: skip


def document() -> str:
    """Return the text of docs/reference/states.md."""
    return "\n".join([INTRODUCTION, *(_section(*table) for table in TABLES)])


def _section(name: str, reason: str, table: Mapping[Any, Set[Any]]) -> str:
    known = {before: after for before, after in table.items() if after and before.name != "UNKNOWN"}
    rows = [f"| `{before}` | {', '.join(f'`{state}`' for state in sorted(after))} |" for before, after in known.items()]
    return "\n".join([f"## {name}", "", reason, "", "| state | can become |", "|---|---|", *rows, ""])
