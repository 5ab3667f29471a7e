from clusters.domain.commands import MoveCore, MoveRole, StartRole, StopRole
from clusters.domain.items import Node, Role
from clusters.domain.states import NodeState, RoleState
from tests.backends.windows.acting.case import Case
from tests.backends.windows.acting.two_machines import VM, is_on, lab_with, runs_on


def has_lost_a_node(console):
    return any(node.state is NodeState.DOWN for node in console.state.nodes())


CASES = [
    Case(
        "stop a role",
        lab=lab_with,
        command=lambda console: StopRole(console.id(Role, VM)),
        effect=lambda facts: facts.find(Role, VM).state is RoleState.OFFLINE,
        # A node that loses power cannot finish saving. The role is offline all the same.
        shown=lambda console: console.find(Role, VM).status == ("off" if has_lost_a_node(console) else "saved"),
    ),
    Case(
        "start a role",
        lab=lab_with,
        before=f"stop {VM}\nsettle",
        command=lambda console: StartRole(console.id(Role, VM)),
        effect=lambda facts: facts.find(Role, VM).state is RoleState.ONLINE,
        shown=lambda console: console.find(Role, VM).status == "running",
    ),
    Case(
        "move a role",
        lab=lab_with,
        command=lambda console: MoveRole(console.id(Role, VM), console.id(Node, "N2")),
        effect=runs_on("N2"),
        shown=is_on("N2"),
    ),
    Case(
        "move a role to the best node",
        lab=lab_with,
        command=lambda console: MoveRole(console.id(Role, VM)),
        effect=runs_on("N3"),
        shown=is_on("N3"),
    ),
    Case(
        "move the core resources",
        lab=lambda: lab_with(german=True),
        command=lambda console: MoveCore(console.id(Node, "N3")),
        effect=lambda facts: facts.cluster.current_host == "N3",
        shown=lambda console: console.state.cluster.current_host == console.id(Node, "N3"),
    ),
]
