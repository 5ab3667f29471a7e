"""Checks that the objects of a command exist."""

from clustermgr.backends.simulator.engine.facts import Facts
from clusters.domain.commands import ClearFault, Command
from clusters.domain.items import Disk, Node, Role
from clusters.domain.messages import NOTHING, Message, say

CHECKED: dict[str, type[Node] | type[Role] | type[Disk]] = {"node": Node, "role": Role, "disk": Disk}


def unknown_object(facts: Facts, command: Command) -> Message:
    """Return why a command is refused whose object or target node does not exist, or NOTHING."""
    subject = command.subject
    kind = CHECKED.get(subject.kind)
    # A command that creates its object does not name it as one.
    if kind is not None and hasattr(command, subject.kind) and facts.find(kind, subject.id) is None:
        return say("no-such-object", key=subject)
    # The target of a fault may be a role, an adapter or a path; every other target is a node or a disk.
    target = "" if isinstance(command, ClearFault) else getattr(command, "target", "")
    is_known = any(facts.find(kind, target) for kind in (Node, Disk)) if isinstance(target, str) and target else True
    if not is_known:
        return say("no-such-object", key=f"node/{target}")
    return NOTHING
