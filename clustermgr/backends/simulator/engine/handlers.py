"""Which function of the simulator carries out a command. The function says so itself."""

from collections.abc import Callable
from types import ModuleType
from typing import Any

from clusters.domain.commands import Command

Handler = Callable[..., None]

_COMMANDS = "handled_commands"


def handles[H: Handler](*commands: type[Command]) -> Callable[[H], H]:
    """Mark a function that carries out these commands."""

    def mark(function: H) -> H:
        setattr(function, _COMMANDS, commands)
        return function

    return mark


def handlers(*modules: ModuleType) -> dict[type, Any]:
    """Return the marked functions of these modules by command."""
    functions = [function for module in modules for function in vars(module).values() if hasattr(function, _COMMANDS)]
    return {command: function for function in functions for command in getattr(function, _COMMANDS)}
