"""Roles that would start again, but without their current data. That is never safe, and never a reason to refuse."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.values.registries import ListRegistry

LOSES_DATA = "loses_data"
"""A parameter of those changes in `Role.drift` that cause such a loss."""


@dataclass(frozen=True, slots=True)
class DataLoss:
    """What a role loses when it is stopped. The message names the role and the remedy, which may be an `action`."""

    role: str
    message: Message
    in_failure: bool  # also when its node fails
    in_drain: bool
    action: str = ""


DATA_LOSSES: ListRegistry[Callable[[State, str], Iterable[DataLoss]]] = ListRegistry()


def data_losses(state: State, role: str = "") -> list[DataLoss]:
    """Return those of one role, or else of all."""
    return [loss for find in DATA_LOSSES for loss in find(state, role)]
