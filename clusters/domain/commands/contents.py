"""Reads the fields that several commands have in common, from a command of any class."""

from dataclasses import fields

from clusters.domain.commands.definition import Command, OfRole, WithTarget, WithValues
from clusters.domain.commands.nodes import PauseNode
from clusters.domain.commands.values import Values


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
