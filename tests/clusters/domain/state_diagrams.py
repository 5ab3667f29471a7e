"""Generates docs/reference/states.md from the tables of the program, so that the diagrams are always correct.

make generate
"""

from collections.abc import Mapping, Set
from enum import StrEnum
from typing import Any

from clusters.domain import operations
from clusters.domain.observing import lifecycle

INTRODUCTION = """\
# States

The states of nodes, drains, resources, roles and operations, and the possible changes between them. Simulated clusters
make only these changes. For real clusters, the console shows every state that the cluster reports.

Nodes, resources and roles can change from `unknown` to every other state. The diagrams leave out these arrows.

This page is generated from `clusters/domain/observing/lifecycle.py` and `clusters/domain/operations.py`.
After a change in these files, run
`make generate`.
"""

DIAGRAMS: tuple[tuple[str, str, Mapping[Any, Set[Any]]], ...] = (
    ("Node", "A paused node is still paused when it returns. A node that forms the cluster changes directly from down"
     " to up.",
     lifecycle.NODE),
    ("Drain", "How far the drain of a node is. Windows Server calls this value `NodeDrainStatus`.", lifecycle.DRAIN),
    ("Resource", "A resource that starts is first online pending. If its node fails, it changes directly from online to"
     " offline.",
     lifecycle.RESOURCE),
    ("Role", "The state of a role is the first of these that one of its resources has: failed, pending, unknown.\n"
     "Otherwise the role is online if all resources are online, partial if only some are, and offline if none is.",
     lifecycle.ROLE),
    ("Operation", "`lost`: the cluster reported no result in time. `unknown`: the console cannot determine the result.",
     operations.NEXT),
)  # fmt: skip


def document() -> str:
    """Return the text of docs/reference/states.md."""
    return "\n".join([INTRODUCTION, *(_diagram(*diagram) for diagram in DIAGRAMS)])


def _diagram(name: str, reason: str, table: Mapping[Any, Set[Any]]) -> str:
    arrows = [
        f"    {_id(before)} --> {_id(after)}" for before in table for after in sorted(_transitions(before, table))
    ]
    names = [f'    state "{state.value}" as {_id(state)}' for state in table if _id(state) != state.value]
    return "\n".join([f"## {name}", "", reason, "", "```mermaid", "stateDiagram-v2", *names, *arrows, "```", ""])


def _transitions(before: StrEnum, table: Mapping[Any, Set[Any]]) -> Set[StrEnum]:
    """Return the states that can follow. None follow unknown, because the arrows would make the diagram unreadable."""
    return frozenset() if before.name == "UNKNOWN" else table[before]


def _id(state: StrEnum) -> str:
    return state.value.replace("-", "_")
