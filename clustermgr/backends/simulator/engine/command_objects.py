"""Checks that the objects of a command exist."""

from clustermgr.backends.simulator.engine.facts import Facts
from clusters.domain.commands import Command, fields_in, target_in
from clusters.domain.items import Disk, Node, Role
from clusters.domain.messages import NOTHING, Message, say

CHECKED: dict[str, type[Node] | type[Role] | type[Disk]] = {"node": Node, "role": Role, "disk": Disk}


def unknown_object(facts: Facts, command: Command) -> Message:
    """Return why a command is refused whose object or target node does not exist, or NOTHING."""
    subject = command.subject
    kind = CHECKED.get(subject.kind)
    # A command that creates its object does not name it as one.
    if kind is not None and subject.kind in fields_in(command) and facts.find(kind, subject.id) is None:
        return say("no-such-object", key=subject)
    target = target_in(command)
    if target and not any(facts.find(kind, target) for kind in (Node, Disk)):
        return say("no-such-object", key=f"node/{target}")
    return NOTHING
