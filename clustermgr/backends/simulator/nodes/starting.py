"""Ends the tasks that start nodes, after booting, joining and forming a cluster."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.simulator.quorum.services import without_quorum
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Phase

CHECK_MS = 1_000
MAX_RESTART_MS = 900_000  # from the shutdown until the node is a member again


def check_cluster_start(engine: Engine, key: str) -> None:
    """Timer: end the task that starts the cluster when no node is starting any more. Without quorum it has failed."""
    if any(timer == "form" or timer.startswith(("boot:", "join:")) for timer in engine.timeline.timers):
        engine.after(CHECK_MS, f"start-cluster:{key}", "start-cluster", key)
    else:
        engine.finish(key, without_quorum(engine))


def check_node_start(engine: Engine, node: str, key: str) -> None:
    """Timer: end the task that starts a node when it is a member, or waits for other nodes to form a cluster."""
    service = engine.services.get(node)
    is_starting = any(map(engine.timeline.is_running, (f"boot:{node}", f"join:{node}", "form")))
    if service is not Service.MEMBER and is_starting:
        engine.after(CHECK_MS, f"start-node:{key}", "start-node", node, key)
    elif service is Service.OFF:
        engine.finish(key, say("node-has-no-power", node=node))
    else:
        engine.finish(key, NOTHING if service else say("no-such-object"))


def follow_restart(engine: Engine, node: str, key: str) -> None:
    """Follow the restart of a node until it is a member again."""
    engine.report(key, Phase.RUNNING, say("node-restarts"))
    check_restart(engine, node, key, engine.now + MAX_RESTART_MS)


def check_restart(engine: Engine, node: str, key: str, until: int) -> None:
    """Timer: end the task that restarts a node when it is a member again, or cannot become one."""
    service = engine.services.get(node)
    is_starting = node in engine.world.powered or engine.timeline.is_running(f"boot:{node}")
    if service in (None, Service.MEMBER) or not is_starting:
        check_node_start(engine, node, key)
    elif engine.now < until:
        engine.after(CHECK_MS, f"start-node:{key}", "node-returns", node, key, until)
    else:
        engine.finish(key, say("node-not-returned", node=node, minutes=MAX_RESTART_MS // 60_000))
