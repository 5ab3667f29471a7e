"""The procedure of each command, and what a cluster cannot do with it."""

from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass
from types import ModuleType
from typing import Any

from clustermgr.backends.windows.acting.run import Run
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State

Procedure = Callable[[Run, Any], Awaitable[Message | None]]
"""Carries out a command, and may return a remark on its success. Raises an exception of `endings`."""


@dataclass(frozen=True, slots=True)
class Handler:
    """`limit` says why the cluster cannot do this at all, `object_limits` why it cannot for single objects. Both are
    called after each change of the state, so they must not go through all machines."""

    command: type[Command]
    procedure: Procedure
    limit: Callable[[State], Message]
    object_limits: Callable[[State], Iterable[tuple[Key, Message]]]


Handlers = Mapping[type[Command], Handler]


def handles(
    command: type[Command],
    limit: Callable[[State], Message] = lambda state: NOTHING,
    object_limits: Callable[[State], Iterable[tuple[Key, Message]]] = lambda state: (),
) -> Callable[[Procedure], Handler]:
    """Make a function the procedure of a command."""
    return lambda procedure: Handler(command, procedure, limit, object_limits)


def handlers_in(*modules: ModuleType) -> Handlers:
    return {found.command: found for module in modules for found in vars(module).values() if isinstance(found, Handler)}
