from clusters.domain import commands
from clusters.domain.commands import Failback
from clusters.domain.items import Node
from clusters.domain.states import INTERNAL_ROLES, DrainState, NodeState
from tests.backends.windows.acting.case import Case
from tests.winlab.lab import Lab

DRAINED = "pause N2 drain\nsettle"
STOPPED = "stop-node N2\nsettle"
QUARANTINED = "fail flap N2\nrun 600s\nheal\nrun 300s\nexpect N2 state quarantined"


def node(state, name="N2"):
    return next((found for found in state.nodes() if found.name == name), None)


def roles_on(state, name="N2"):
    return [role for role in state.roles_on(node(state, name).id) if role.type not in INTERNAL_ROLES]


def case(name, command, holds, **rest):
    """`command` gets the ids of the nodes by name. `holds` is true for the lab and for the console."""
    return Case(
        name,
        lambda console: command({found.name: found.id for found in console.state.all(Node)}),
        holds,
        lambda console: holds(console.state),
        **rest,
    )


def has_state(wanted, name="N2"):
    return lambda state: node(state, name).state is wanted


def is_drained(state):
    return node(state).drain is DrainState.DRAINED and not roles_on(state)


def has_restarted(facts):
    return node(facts).state is NodeState.UP and not roles_on(facts)


def sized(version="2025", nodes=3):
    return lambda: Lab.sized(version, nodes=nodes, machines=3)


UP, DOWN, PAUSED = map(has_state, (NodeState.UP, NodeState.DOWN, NodeState.PAUSED))
CASES = [
    case("drain a node", lambda ids: commands.PauseNode(ids["N2"]), is_drained, is_typical=True),
    case(
        "drain a node to a target",
        lambda ids: commands.PauseNode(ids["N2"], target=ids["N3"]),
        lambda state: is_drained(state) and len(roles_on(state, "N3")) == 2,
    ),
    case("drain a paused node", lambda ids: commands.PauseNode(ids["N2"]), is_drained, before="pause N2"),
    case(
        "pause a node",
        lambda ids: commands.PauseNode(ids["N2"], drain=False),
        lambda state: PAUSED(state) and roles_on(state),
    ),
    *(
        case(
            f"resume a node with failback in {version}",
            lambda ids: commands.ResumeNode(ids["N2"]),
            lambda state: UP(state) and roles_on(state),
            lab=sized(version),
            observed=DRAINED,
        )
        for version in ("2025", "2012R2")
    ),
    *(
        case(
            f"resume a node, failback {failback}",
            lambda ids, failback=failback: commands.ResumeNode(ids["N2"], failback),
            lambda state: UP(state) and not roles_on(state),
            before=DRAINED,
        )
        for failback in (Failback.NONE, Failback.POLICY)
    ),
    case("start a node", lambda ids: commands.StartNode(ids["N2"]), UP, before=STOPPED),
    case("start a node to join", lambda ids: commands.StartNode(ids["N2"], prevent_quorum=True), UP, before=STOPPED),
    case(
        "start a node with forced quorum",
        lambda ids: commands.StartNode(ids["N2"], force_quorum=True),
        lambda state: UP(state) and state.cluster.forced,
        observed="stop-cluster\nsettle",
    ),
    case(
        "start a node out of quarantine",
        lambda ids: commands.StartNode(ids["N2"], clear_quarantine=True),
        UP,
        before=QUARANTINED,
    ),
    case("stop a node", lambda ids: commands.StopNode(ids["N2"]), DOWN, leaves_no_trace=True),
    case(
        "stop the node that is read",
        lambda ids: commands.StopNode(ids["N1"]),
        has_state(NodeState.DOWN, "N1"),
        leaves_no_trace=True,
    ),
    case("shut down a node", lambda ids: commands.ShutDownNode(ids["N2"]), DOWN),
    # Without a drain, so that only the restart can have moved the roles. The shutdown above has one.
    case(
        "restart a node",
        lambda ids: commands.ShutDownNode(ids["N2"], restart=True),
        has_restarted,
        before="set cluster DrainOnShutdown=0",
    ),
    case("evict a node", lambda ids: commands.EvictNode(ids["N2"]), lambda state: not node(state), is_typical=True),
    case(
        "remove the vote of a node",
        lambda ids: commands.SetNode(ids["N2"], (("assigned_vote", "0"),)),
        lambda state: node(state).assigned_vote == 0,
    ),
    case("put a node in a new site", lambda ids: commands.SetSite(ids["N2"], "Köln"), lambda s: node(s).site == "Köln"),
    case(
        "take a node out of its site",
        lambda ids: commands.SetSite(ids["N2"], ""),
        lambda state: not node(state).site,
        before="set-site N2 site=Utrecht",
    ),
    # With a node that loses power meanwhile, the quorum of a stopped cluster is unknown, and that node stays down.
    case(
        "stop the cluster",
        lambda ids: commands.StopCluster(),
        lambda state: not state.cluster.has_quorum,
        leaves_no_trace=True,
    ),
    case(
        "start the cluster",
        lambda ids: commands.StartCluster(),
        lambda state: state.cluster.has_quorum,
        observed="stop-cluster\nsettle",
    ),
]
