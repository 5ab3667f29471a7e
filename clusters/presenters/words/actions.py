"""Finds the texts of actions and operations. `of_actions` has the rows of the core, and `vms` adds its own."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.actions.registry import actions_sending
from clusters.domain.requests.operation_names import shown_name
from clusters.domain.values.registries import Registry
from clusters.presenters.words.action_texts import ActionText, FieldWords, OperationText

ACTIONS: Registry[str, ActionText] = Registry()

OTHER_OPERATIONS: Registry[str, OperationText] = Registry(
    {
        "drain-node": OperationText(lazy("Drain")),
        "restart-node": OperationText(lazy("Restart node")),
        "patch-node": OperationText(
            lazy("Run patch command"),
            {
                "return_minutes": FieldWords(lazy("Minutes to wait for each restart")),
                "not_after": FieldWords(lazy("Latest start")),
            },
        ),
        "download-logs": OperationText(lazy("Request cluster logs")),
        "start-recording": OperationText(lazy("Start recording")),
        "stop-recording": OperationText(lazy("Stop recording")),
        "reset-events": OperationText(lazy("Reset recent events")),
        "validate-cluster": OperationText(lazy("Validate cluster")),
    }
)
"""The names under which operations are shown, although no action sends a command with that name."""


def action_label(name: str) -> str:
    """Return the label of the action. An action without texts is shown by its name."""
    return str(ACTIONS[name].label) if name in ACTIONS else name


def action_hint(name: str) -> str:
    """Return what follows from the action, or ""."""
    return str(ACTIONS[name].hint) if name in ACTIONS else ""


def operation_text(command: str) -> OperationText | None:
    """Return the texts for the name that an operation has stored."""
    actions = actions_sending(command)
    if not actions or actions[0].name not in ACTIONS:
        return OTHER_OPERATIONS.get(command)
    text = ACTIONS[actions[0].name]
    return text.operation or OperationText(text.label)


def operation_label(action: str, command: object = None) -> str:
    """Return what the operation does. An operation without texts is shown by its name."""
    name = shown_name(action, command)
    text = operation_text(name)
    return str(text.label) if text else name
