"""A lab for moves: web01 runs on N1 and web02 on N2, so that N3 is the best node for both."""

from clusters.domain.items import Node, Role
from clusters.domain.messages import from_parameter
from tests.winlab.lab import Lab
from vms.domain.items import VirtualMachine

VM = "web01"


def lab_with(options="", *lines, version="2025", nodes=3, german=False):
    """`options` are those of web01. Both machines have run for a while."""
    lab = Lab.scenario(
        "\n".join((
            f"cluster profile={version} nodes={nodes} witness=disk", "csv vol1", f"vm {VM} on=N1 memory=8g {options}",
            "vm web02 on=N2 memory=8g", *lines, "----", "ok",
        )),
        german=german,
    )  # fmt: skip
    lab.advance(600)
    return lab


def runs_on(node, status="running"):
    return lambda facts: (facts.find(Role, VM).owner, facts.find(Role, VM).status) == (node, status)


def is_on(node, status="running"):
    """The console shows web01 at rest on this node."""

    def is_shown(console):
        role = console.find(Role, VM)
        return (console.owner(VM), role.status, role.target) == (node, status, "")

    return is_shown


def command(console, kind, role=VM, to=None, **fields):
    """Return a command for the role and the node with these names."""
    return kind(console.id(Role, role), **({"target": console.id(Node, to)} if to else {}), **fields)


def in_lab(console, name=VM):
    """Return the machine as the simulator has it."""
    return console.lab.engine.facts.find(VirtualMachine, name)


async def accepted(console, kind, role=VM, to=None, **fields):
    """Begin a command, and return its key when the lab has received a call. Its clock has not moved."""
    calls = len(console.lab.commands.calls)
    key = await console.begin(command(console, kind, role, to, **fields))
    await console.until(lambda: len(console.lab.commands.calls) > calls and _is_at_work(console.lab.engine, role))
    return key


def sent(console):
    """Return the cmdlets of all changing calls."""
    return [steps[1][0] for _, steps in console.lab.commands.calls]


def codes(message):
    """Return the code of a message, and those of its reasons."""
    why = dict(message.params).get("why")
    return [message.code, *(code for reason in (from_parameter(why) if why else ()) for code in codes(reason))]


def _is_at_work(engine, role):
    return role in engine.transfers or role in engine.role_changes or role in engine.awaiting_providers
