"""Commands whose risks no person has accepted: those of patching runs, and of requests with `only_if_safe`.

They take a node out of service only after fresh answers about its backups and the storage pool.
"""

from collections.abc import Iterable
from dataclasses import replace

from clusters.domain.commands.definition import Command, WithNode
from clusters.domain.commands.nodes import EvictNode, PauseNode, ShutDownNode, StopNode
from clusters.domain.commands.upkeep import PatchNode

PROVABLE = (PauseNode, StopNode, ShutDownNode, EvictNode)
LEAVING = (StopNode, ShutDownNode, EvictNode)


def needing_proof(command: Command, is_needed: bool = True) -> Command:
    return replace(command, needs_proof=is_needed) if isinstance(command, PROVABLE) else command


def needs_proof(command: Command) -> bool:
    return command.needs_proof if isinstance(command, PROVABLE) else isinstance(command, PatchNode)


def accepting(command: Command, limits: Iterable[str]) -> Command:
    """Return the command with the limits that were accepted, if its backend needs them."""
    return replace(command, accept=tuple(sorted(map(str, limits)))) if isinstance(command, PROVABLE) else command


def without_conditions(command: Command) -> Command:
    """Return the command without the fields that no action asks for, such as whether it may start."""
    if isinstance(command, PauseNode):
        command = replace(command, before_updates=False, not_after=None)
    elif isinstance(command, ShutDownNode):
        command = replace(command, not_after=None, stops_cluster=False)
    elif isinstance(command, StopNode):
        command = replace(command, stops_cluster=False)
    elif isinstance(command, WithNode):
        command = replace(command, shown_node="")
    return accepting(needing_proof(command, is_needed=False), ())
