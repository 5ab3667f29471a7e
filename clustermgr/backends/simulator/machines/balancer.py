"""The balancer of a simulated cluster: it moves virtual machines away from overloaded nodes, as the cluster's settings
say (C10 to C13)."""

from collections.abc import Sequence
from datetime import datetime

from clustermgr.backends.simulator.engine import readings
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.roles import moves
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.items import Role
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.placement.balancing import Mode, Recommendation, mode, recommend
from clusters.domain.placement.recovery import MoveMethod
from vms.domain.items import Power, VirtualMachine

EVERY_MS = 1_800_000
AFTER_JOIN_MS = 300_000
"""Roles return to a node that has joined before the balancer measures the nodes."""
MINUTES = 5
"""The processor use is the mean of so many minutes."""


def start(engine: Engine) -> None:
    """Begin to check the nodes regularly, in clusters of a version that has a balancer."""
    has_balancer = "AutoBalancerMode" in dict(engine.facts.cluster.properties)
    if has_balancer and not engine.timeline.is_running("balance"):
        engine.after(EVERY_MS, "balance", "balance")


def check_regularly(engine: Engine) -> None:
    """Timer: balance the nodes if the cluster always does so."""
    if mode(engine.facts.cluster) is Mode.ALWAYS:
        balance(engine)
    engine.after(EVERY_MS, "balance", "balance")


def node_joined(engine: Engine) -> None:
    """Balance the nodes once, soon after a node has joined (C13)."""
    if mode(engine.facts.cluster) is not Mode.NEVER:
        engine.after(AFTER_JOIN_MS, "balance-after-join", "balance-after-join")


def balance(engine: Engine) -> None:
    """Timer: live migrate virtual machines away from overloaded nodes."""
    moments = [engine.moment(-60_000 * ago) for ago in range(MINUTES)]
    # The present moment first: in a large cluster, the mean of five minutes takes long, and is rarely needed.
    for recommendation in _recommended(engine, moments) if _recommended(engine, moments[:1]) else ():
        why = ChangeReason(Cause.BALANCER, say("balanced", source=recommendation.source, target=recommendation.target))
        moves.move(engine, engine.facts.role(recommendation.role), recommendation.target, why, MoveMethod.LIVE)


def _recommended(engine: Engine, moments: Sequence[datetime]) -> tuple[Recommendation, ...]:
    state = engine.state()

    def can_move(role: Role) -> bool:
        machine = state.find(VirtualMachine, role.id)
        is_free = role.id not in engine.transfers and not role.backup
        return machine is not None and machine.power is Power.RUNNING and is_free

    use = readings.processor_use(engine.tables.usage, state, moments)
    return tuple(recommend(state, use, can_move, free_capacity(engine)))
