"""The name under which an operation is shown. One command can do things that people know by different names."""

from clusters.domain.commands import PauseNode, ShutDownNode

_BY_OPTION = {PauseNode.name: ("drain", "drain-node"), ShutDownNode.name: ("restart", "restart-node")}


def shown_name(action: str, command: object) -> str:
    """Return the name for a stored operation, whose `command` is JSON."""
    option, name = _BY_OPTION.get(action, ("", action))
    return name if isinstance(command, dict) and command.get(option) else action
