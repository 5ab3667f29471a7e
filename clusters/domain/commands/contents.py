"""Reads the fields that several commands have in common, from a command of any class."""

from collections.abc import Callable
from dataclasses import fields
from typing import TypeVar, cast

from clusters.domain.commands.definition import C, Command, OfRole, WithTarget, WithValues
from clusters.domain.commands.nodes import PauseNode
from clusters.domain.commands.values import Values
from clusters.domain.state import State

R = TypeVar("R")


def values_in(command: Command) -> Values:
    """Return the settings that the command changes."""
    return command.values if isinstance(command, WithValues) else ()


def role_in(command: Command) -> str:
    """Return the id of the existing role that the command is for, or ""."""
    return command.role if isinstance(command, OfRole) else ""


def target_in(command: Command) -> str:
    """Return the node or volume that the command moves something to, or "" if it names none."""
    return command.target if isinstance(command, WithTarget | PauseNode) else ""


def fields_in(command: Command) -> dict[str, object]:
    """Return the values of all fields by name, in their order."""
    return {field.name: getattr(command, field.name) for field in fields(command)}


def for_command(kind: type[C], function: Callable[[State, C], R]) -> tuple[type, Callable[[State, Command], R]]:
    """Return a row for a table by class of command. The type checker compares the function with the class."""
    return kind, cast("Callable[[State, Command], R]", function)
