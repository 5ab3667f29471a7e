"""The procedure of each command, and what a cluster cannot do with it."""

from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import timedelta
from types import ModuleType
from typing import Any

from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.acting.temporary import TemporaryChange
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State

Procedure = Callable[[Run, Any], Awaitable[Message | None]]
"""Carries out a command, and may return a remark on its success. Raises an exception of `endings`."""


@dataclass(frozen=True, slots=True)
class TemporarySetting:
    """How the `Restorer` restores a setting. Texts in the arguments are the id of the role or node."""

    name: str  # is stored
    restore: Callable[[Run, TemporaryChange], Awaitable[None]]  # reads first, and keeps what somebody else has set
    is_ready: Callable[[State, str], bool]  # true also if the object no longer exists
    like: Callable[[str], Command]  # refusals are explained like those of this command
    is_replaced_by: Callable[[Command], bool]  # after such a command for the object, the setting is intended
    delay: timedelta = timedelta(0)  # after the last call that needed it


@dataclass(frozen=True, slots=True)
class Handler:
    """`limit` says why the cluster cannot do this at all, `object_limits` why it cannot for single objects. Both are
    called after each change of the state, so they must not go through all machines."""

    command: type[Command]
    procedure: Procedure
    limit: Callable[[State], Message]
    object_limits: Callable[[State], Iterable[tuple[Key, Message]]]
    temporary: TemporarySetting | None = None


Handlers = Mapping[type[Command], Handler]


def handles(
    command: type[Command],
    limit: Callable[[State], Message] = lambda state: NOTHING,
    object_limits: Callable[[State], Iterable[tuple[Key, Message]]] = lambda state: (),
    temporary: TemporarySetting | None = None,
) -> Callable[[Procedure], Handler]:
    """Make a function the procedure of a command."""
    return lambda procedure: Handler(command, procedure, limit, object_limits, temporary)


def handlers_in(*modules: ModuleType) -> Handlers:
    return {found.command: found for module in modules for found in vars(module).values() if isinstance(found, Handler)}
