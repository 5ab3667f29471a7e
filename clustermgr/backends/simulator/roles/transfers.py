"""Live migrations: a queue with a limit for each node, progress, cancelling and failures.

`Migration.plan` returns the stages of a migration. The owner changes after the last stage.
"""

from collections.abc import Iterator
from functools import cache

from clustermgr.backends.simulator.engine.engine import Engine, Migration
from clustermgr.backends.simulator.engine.readings import Copying
from clustermgr.backends.simulator.engine.records import Transfer
from clustermgr.backends.simulator.quorum import services
from clustermgr.backends.simulator.roles import migration_network, role_changes, status
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.items import ActiveFault, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase
from clusters.domain.placement import choice, migration_slots
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.needs import ArrivalMethod

TICK_MS = 1_000


def queue(engine: Engine, transfer: Transfer) -> None:
    """Queue a live migration, or start it if the limits allow that."""
    engine.transfers[transfer.role] = transfer
    # The caller may be placing several roles, and would not know that another migration has taken their room.
    start_waiting(engine, may_choose_again=False)
    if transfer.role in engine.transfers and not transfer.running:
        with engine.caused_by(transfer.why):
            status.refresh(engine, transfer.role)


def limit(engine: Engine) -> int:
    """Return how many live migrations a node may take part in, incoming and outgoing together (D01, D02)."""
    maximum = migration_slots.max_per_node(engine.facts.cluster)
    return engine.profile.max_live_migrations if maximum is None else maximum


def limit_reached(engine: Engine, source: str, target: str) -> Message:
    """Return the limit because of which a migration between these nodes waits or is refused, or NOTHING."""
    maximum = limit(engine)
    for node in (source, target):
        busy = [other for other in engine.transfers.values() if other.running and node in (other.source, other.target)]
        if len(busy) >= maximum:
            roles = ",".join(sorted(other.role for other in busy))
            return say("migration-limit", node=node, limit=maximum, behind=roles)
    return NOTHING


def start_waiting(engine: Engine, *, may_choose_again: bool = True) -> None:
    """Start the waiting migrations that the limits allow: by priority, then in the order of their requests."""
    waiting = [transfer for transfer in engine.transfers.values() if not transfer.running]
    # Thousands can wait for the same few nodes. The answers hold until a migration starts.
    limit_of = cache(lambda node: limit_reached(engine, node, node))
    for transfer in sorted(waiting, key=lambda transfer: (-engine.facts.role(transfer.role).priority, transfer.order)):
        if may_choose_again and transfer.is_to_best and not limit_of(transfer.source):
            _choose_again(engine, transfer)
        behind = limit_of(transfer.source) or limit_of(transfer.target)
        if behind:
            # Only a change is reported: with hundreds of waiting migrations, each end would otherwise write hundreds of
            # rows.
            if behind != transfer.behind:
                transfer.behind = behind
                engine.report(transfer.task, Phase.WAITING, behind)
                status.refresh(engine, transfer.role)
        else:
            _start(engine, transfer)
            limit_of.cache_clear()
    adjust_speed(engine)


def _choose_again(engine: Engine, transfer: Transfer) -> None:
    """Give a waiting migration the best node, if its target accepts no roles any more."""
    if not node_refusal(engine.facts.node(transfer.target)):
        return
    role = engine.facts.role(transfer.role)
    if target := choice.best(role, free_capacity(engine), {transfer.source}, ArrivalMethod.LIVE):
        transfer.target = target
        with engine.caused_by(transfer.why):
            status.refresh(engine, role.id)


def adjust_speed(engine: Engine) -> None:
    """Continue running migrations at the present speed of the network."""
    for transfer in engine.transfers.values():
        can_adjust = transfer.running and transfer.stages[transfer.stage].revocable
        if can_adjust and (speed := _speed(engine, transfer)) != transfer.mb_s:
            _plan(engine, transfer, speed)
            _next_tick(engine, transfer)


def link_changed(engine: Engine, node: str, network: str) -> None:
    """Continue migrations on the next network if theirs has failed."""
    adjust_speed(engine)


def advance(engine: Engine, role: str) -> None:
    """Timer: a second has passed, or a stage has ended."""
    transfer = engine.transfers[role]
    if migration_network.between(engine, transfer.source, transfer.target) is None:
        _wait_for_connection(engine, transfer)
        return
    with engine.caused_by(transfer.why):
        if engine.now >= transfer.stage_began + transfer.stages[transfer.stage].ms:
            transfer.stage += 1
            transfer.stage_began = engine.now
        if transfer.stage >= len(transfer.stages):
            _change_owner(engine, transfer)
            return
        _report_progress(engine, transfer)
        fault = engine.facts.find(ActiveFault, f"migration-fails:{role}")
        if fault is not None and transfer.percent >= int(dict(fault.params).get("percent", "50")):
            abort(engine, role, say("migration-failed", percent=transfer.percent))
            return
        # As on Windows, the target node only refuses after copying has begun (F21).
        if failure := _migration(engine, role).refusal(engine, engine.facts.role(role), transfer.target):
            abort(engine, role, failure)
            return
    _next_tick(engine, transfer)


def abort(engine: Engine, role: str, failure: Message) -> None:
    """End the migration as failed; the role stays where it is."""
    transfer = engine.transfers.pop(role, None)
    if transfer is None:
        return
    engine.timeline.stop(f"transfer:{role}")
    with engine.caused_by(transfer.why):
        item = engine.facts.role(role)
        if transfer.running:
            _migration(engine, role).aborted(engine, item, failure)
            engine.log(21502, Key("role", role), transfer.source, role=item.name, target=transfer.target)
        else:
            engine.log(1155, Key("role", role), transfer.source, role=item.name)
        status.refresh(engine, role)
    _finish(engine, transfer, failure)


def cancel(engine: Engine, role: str) -> bool:
    """Cancel a migration; False if it is too late (D03, D04)."""
    transfer = engine.transfers.get(role)
    if transfer is None or (transfer.running and not transfer.stages[transfer.stage].revocable):
        return False
    del engine.transfers[role]
    engine.timeline.stop(f"transfer:{role}")
    with engine.caused_by(transfer.why):
        if transfer.running:
            _migration(engine, role).aborted(engine, engine.facts.role(role), NOTHING)
        status.refresh(engine, role)
    # Before `_ended`, which would report a failure: the first result is final.
    engine.report(transfer.task, Phase.CANCELLED, say("cancelled-by-user"))
    _finish(engine, transfer, say("cancelled-by-user"))
    return True


def node_lost(engine: Engine, node: str) -> None:
    """End all migrations from or to a lost node (F04)."""
    for transfer in list(engine.transfers.values()):
        if node in (transfer.source, transfer.target):
            abort(engine, transfer.role, say("node-lost", node=node))


def copying(engine: Engine) -> Iterator[Copying]:
    """Return the memory that is being copied to other nodes."""
    for transfer in engine.transfers.values():
        if transfer.running:
            yield Copying(transfer.mb_s, transfer.source, transfer.target)


def _start(engine: Engine, transfer: Transfer) -> None:
    role = engine.facts.role(transfer.role)
    with engine.caused_by(transfer.why):
        if failure := _refusal(engine, transfer, role):
            abort(engine, role.id, failure)
            return
        transfer.running = True
        transfer.behind = NOTHING
        _plan(engine, transfer, _speed(engine, transfer))
        engine.log(20413, Key("role", role.id), transfer.source, role=role.name, target=transfer.target)
        _report_progress(engine, transfer)
    _next_tick(engine, transfer)


def _wait_for_connection(engine: Engine, transfer: Transfer) -> None:
    """Wait while nothing can be copied. If no node is about to be removed, only the connection between them has
    failed."""
    if any(services.is_missing(engine, node) for node in (transfer.source, transfer.target)):
        transfer.stage_began += TICK_MS
        engine.after(TICK_MS, f"transfer:{transfer.role}", "transfer", transfer.role)
    else:
        abort(engine, transfer.role, migration_network.refusal(engine, transfer.source, transfer.target))


def _speed(engine: Engine, transfer: Transfer) -> int:
    """Return the speed of this migration; those of the same node share its link."""
    mb_s = migration_network.speed_mb_s(engine, transfer.source, transfer.target)
    running = [other for other in engine.transfers.values() if other.running or other is transfer]
    leaving = sum(other.source == transfer.source for other in running)
    arriving = sum(other.target == transfer.target for other in running)
    return max(mb_s // max(leaving, arriving), 1)


def _plan(engine: Engine, transfer: Transfer, mb_s: int) -> None:
    """Plan the remaining stages at that speed."""
    at = transfer.stages[transfer.stage] if transfer.stages else None
    elapsed_ms = engine.now - transfer.stage_began if at else 0
    role = engine.facts.role(transfer.role)
    transfer.stages = tuple(_migration(engine, role.id).plan(engine, role, transfer.target, mb_s, at, elapsed_ms))
    transfer.mb_s, transfer.stage, transfer.stage_began = mb_s, 0, engine.now


def _refusal(engine: Engine, transfer: Transfer, role: Role) -> Message:
    """Return why a migration that was waiting cannot start any more, or NOTHING."""
    # A node that is being stopped is still up, but would stop the role again.
    if node_refusal(engine.facts.node(transfer.target)):
        return say("target-not-up", node=transfer.target)
    return say("role-moved") if role.owner != transfer.source else NOTHING


def _report_progress(engine: Engine, transfer: Transfer) -> None:
    stage = transfer.stages[transfer.stage]
    share = (engine.now - transfer.stage_began) / stage.ms if stage.ms else 1.0
    transfer.percent = int(stage.begin + (stage.end - stage.begin) * min(share, 1.0))
    _migration(engine, transfer.role).record_progress(engine, engine.facts.role(transfer.role), stage, transfer.percent)
    status.refresh(engine, transfer.role)
    engine.report(transfer.task, Phase.RUNNING, progress=transfer.percent / 100)


def _next_tick(engine: Engine, transfer: Transfer) -> None:
    left = transfer.stage_began + transfer.stages[transfer.stage].ms - engine.now
    engine.after(min(left, TICK_MS), f"transfer:{transfer.role}", "transfer", transfer.role)


def _change_owner(engine: Engine, transfer: Transfer) -> None:
    """Change the owner now that all memory has been copied (F01)."""
    role = engine.facts.role(transfer.role)
    for resource in engine.facts.resources_of(role.id):
        engine.world.stop(transfer.source, resource.id)
        engine.world.start(transfer.target, resource.id)
    del engine.transfers[role.id]
    role = engine.change(role, owner=transfer.target, target="", progress=None)
    migration = _migration(engine, role.id)
    migration.arrived(engine, role, transfer.source, transfer.stages)
    migration.changed(engine, role)
    status.refresh(engine, role.id)
    _finish(engine, transfer, NOTHING)


def _finish(engine: Engine, transfer: Transfer, failure: Message) -> None:
    engine.finish(transfer.task, failure)
    engine.role_ended(transfer.role, failure)
    role_changes.settle(engine, transfer.role)
    start_waiting(engine)
    engine.after(0, "reconsider", "reconsider")


def _migration(engine: Engine, role: str) -> Migration:
    migration = engine.migration_of(engine.facts.role(role))
    if migration is None:
        raise TypeError(f"role {role} cannot be transferred")
    return migration
