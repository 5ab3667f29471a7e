"""Asks the rules of the domain, and those of the apps, whether a command may be stored."""

from collections.abc import Callable

from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State, for_last_state
from clusters.domain.values.registries import ListRegistry
from clusters.models import Cluster

COMMAND_REFUSALS: ListRegistry[Callable[[Cluster, Command, State], Message]] = ListRegistry()
"""Functions that return why something outside the cluster's state forbids a command, or NOTHING."""

context_of = for_last_state(ActionContext)
"""Returns the context for checks of a state. It is kept, because adding up the memory of all nodes is slow."""


def refusal(cluster: Cluster, command: Command, state: State) -> Message:
    of_apps = (refuse(cluster, command, state) for refuse in COMMAND_REFUSALS)
    return admission.refusal(command, context_of(state)) or next(filter(None, of_apps), NOTHING)
