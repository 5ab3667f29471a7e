"""Nodes outside the cluster that are running: each searches for the cluster, or for enough nodes to form it."""

from collections.abc import Sequence

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.nodes import isolation
from clustermgr.backends.simulator.quorum import services, votes
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.keys import Key
from clusters.domain.messages import say

JOIN_MS = 5_000
FORM_MS = 8_000


def find_cluster(engine: Engine, main: Sequence[str]) -> None:
    """Let every running node outside the cluster try to join it."""
    for node, service in sorted(engine.services.items()):
        reachable = reaches_member(engine, node, main)
        if service is Service.ISOLATED and reachable:
            isolation.reconnect(engine, node)
        elif service is Service.RIVAL and reachable:
            _join_forced(engine, node)
        elif service is Service.TRYING and reachable and not services.quarantined(engine, node):
            services.set_service(engine, node, Service.JOINING)
            engine.after(engine.with_jitter(JOIN_MS), f"join:{node}", "join", node)
        # Otherwise it would still join minutes after its connection was cut.
        elif service is Service.JOINING and not reachable:
            engine.timeline.stop(f"join:{node}")
            services.set_service(engine, node, Service.TRYING)
    if not main and not members(engine):
        _form_if_possible(engine)
    elif engine.facts.cluster.forced:
        _claim_quorum(engine, main)


def forming_nodes(engine: Engine) -> list[str]:
    """Return the nodes that can form the cluster now, or nothing."""
    nodes = candidates(engine)
    return votes.side_with_quorum(engine, nodes) or votes.side_with_witness_disk(engine, nodes)


def candidates(engine: Engine) -> list[str]:
    """Return the nodes that would form a cluster if they had enough votes."""
    return sorted(
        node
        for node, service in engine.services.items()
        if service in (Service.TRYING, Service.ISOLATED) and services.may_form(engine, node)
    )


def reaches_member(engine: Engine, node: str, main: Sequence[str]) -> bool:
    """Return whether the node has power and can communicate with a member."""
    return node in engine.world.powered and any(engine.world.can_communicate(node, member) for member in main)


def _form_if_possible(engine: Engine) -> None:
    if forming_nodes(engine) and not engine.memo.get("stopped"):
        if not engine.timeline.is_running("form"):
            engine.after(engine.with_jitter(FORM_MS), "form", "form")
    else:
        engine.timeline.stop("form")


def _claim_quorum(engine: Engine, main: Sequence[str]) -> None:
    """Let nodes that do not know of forced quorum claim quorum with their old votes (Q13)."""
    outside = [node for node in candidates(engine) if not reaches_member(engine, node, main)]
    for group in engine.world.connected_groups(outside):
        # They do not know later votes.
        if votes.would_form(engine, group):
            for node in group:
                services.set_service(engine, node, Service.RIVAL, say("quorum-in-other-partition"))


def _join_forced(engine: Engine, node: str) -> None:
    """Let the partition without forced quorum end (event 5396) and join the other one."""
    engine.log(5396, Key("node", node), node, node=engine.facts.node(node).name)
    services.set_service(engine, node, Service.JOINING)
    engine.after(engine.with_jitter(JOIN_MS), f"join:{node}", "join", node)
