"""A replication belongs to the machine. It is kept outside the cluster, and ends when the machine is deleted."""

import json
from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.replicas import ages, states, triggers
from clusters.domain import codec
from clusters.domain.items import Role


def keep(engine: Engine, identity: str) -> None:
    """Remember the replication of a role that is about to be removed. It makes no copies meanwhile."""
    role = engine.facts.role(identity)
    if role.replication_mode and triggers.REPLICATES in engine.memo:
        if role.replication:
            role = replace(role, replication=replace(role.replication, stuck_at=ages.last_copy(engine, identity)))
        engine.memo[_note(identity)] = json.dumps(codec.encode(role))
        _set_test_role(engine, role, "")


def restore(engine: Engine, identity: str) -> None:
    """Give a machine that is a role again its replication."""
    if text := engine.memo.pop(_note(identity), ""):
        old: Role = codec.decode(json.loads(str(text)))
        engine.change(engine.facts.role(identity), replication_mode=old.replication_mode, replication=old.replication)
        _set_test_role(engine, old, identity)
        if old.replication:
            ages.stop(engine, identity, old.replication.stuck_at)
            states.force(engine, identity, old.replication.state)


def forget(engine: Engine, identity: str) -> None:
    """End the test whose machine is deleted."""
    for replica in states.replicated(engine) if triggers.REPLICATES in engine.memo else ():
        if replica.replication and replica.replication.test and replica.replication.test.role == identity:
            engine.change(replica, replication=replace(replica.replication, test=None))


def _set_test_role(engine: Engine, machine: Role, identity: str) -> None:
    for replica in states.replicated(engine):
        test = replica.replication.test if replica.replication else None
        if replica.replication and test and test.name == machine.name:
            engine.change(replica, replication=replace(replica.replication, test=replace(test, role=identity)))


def _note(identity: str) -> str:
    return f"replication-without-role/{identity}"  # with a colon, it would be removed with the role
