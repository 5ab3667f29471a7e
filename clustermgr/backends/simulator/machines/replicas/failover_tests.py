"""Creates and deletes the test machines of replicas, and keeps each replica on the node of its test machine."""

from dataclasses import replace
from uuid import NAMESPACE_OID, uuid5

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import membership
from clustermgr.backends.simulator.machines.lookup import machine_of, unusable_volumes
from clustermgr.backends.simulator.roles import placing, role_changes, role_commands
from clustermgr.backends.simulator.roles.companions import machine_under_test, required_node
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.commands import Command, PauseNode, ShutDownNode
from clusters.domain.items import Disk, Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.replicas import drain_refusal
from clusters.domain.requests.announced_stops import movable_roles
from clusters.domain.states import DiskUse, NodeState
from clusters.domain.values.replication import FailoverTest, ReplicationMode
from vms.domain.items import Power, UnclusteredMachine


def start_refusal(engine: Engine, identity: str) -> Message:
    """Return why a test machine would not start on the node of this replica, or NOTHING."""
    replica = engine.facts.role(identity)
    if unusable_volumes(engine, machine_of(engine, identity), replica.owner):
        return say("storage-unreachable")
    return placement.refusal(replica, replica.owner, free_capacity(engine).without_needs())


def create(engine: Engine, identity: str) -> Message:
    """Add the test machine of a replica: off, without network, and with empty differencing disks. Return why not."""
    replica = machine_of(engine, identity)
    name = f"{replica.name} - Test"
    others: list[Role | UnclusteredMachine] = [*engine.facts.all(Role), *engine.facts.all(UnclusteredMachine)]
    if any(name in (other.id, other.name) for other in others):
        return say("role-name-in-use", name=name)
    disk = engine.facts.find(Disk, replica.disk)
    machine = replace(
        replica, id=name, name=name, role=name, uuid=str(uuid5(NAMESPACE_OID, f"{replica.uuid}/{name}/{engine.now}")),
        power=Power.OFF, created_at=engine.moment(), checkpoints=(), checkpoint="", tags=(), protected_network="",
        disk=disk.id if disk and disk.use is DiskUse.SHARED_VOLUME else "", files=(),
        disks=tuple(replace(part, path="", used_mb=0) for part in replica.disks),
        adapters=tuple(replace(adapter, switch="") for adapter in replica.adapters),
    )  # fmt: skip
    membership.add_role(engine, machine)
    engine.change(engine.facts.role(name), replication_mode=ReplicationMode.TEST_REPLICA)
    _set_test(engine, identity, FailoverTest(name, name, engine.moment()))
    return NOTHING


def delete(engine: Engine, identity: str) -> None:
    """Turn off and delete the test machine of a replica, if it has one."""
    replica = engine.facts.role(identity)
    if test := machine_under_test(engine.facts, replica):
        membership.delete_role(engine, test.id)
    elif outside := _without_role(engine, replica):
        engine.remove(Key(outside.kind, outside.id))
    _set_test(engine, identity, None)
    placing.reconsider(engine)


def holds(engine: Engine, key: str, command: Command) -> bool:
    """Refuse a drain that would leave a test machine behind, as the console does on Windows."""
    if not isinstance(command, PauseNode | ShutDownNode):
        return False
    drains = command.drain if isinstance(command, PauseNode) else bool(movable_roles(engine.facts, command))
    if reason := drain_refusal(engine.facts, command.node) if drains else NOTHING:
        engine.finish(key, reason)
    return bool(reason)


def follow(engine: Engine) -> None:
    """Timer: move each replica to its test machine. One that is parted from it forgets the test, as in Hyper-V."""
    tested = (role for role in engine.facts.all(Role) if role.replication and role.replication.test)
    for replica in sorted(tested, key=lambda role: role.id):
        test = machine_under_test(engine.facts, replica)
        outside = None if test else _without_role(engine, replica)
        if test and test.owner != replica.owner and required_node(engine, replica):
            _move(engine, replica, test)
        elif (test and test.owner != replica.owner) or (outside and outside.node != replica.owner):
            _set_test(engine, replica.id, None)


def _move(engine: Engine, replica: Role, test: Role) -> None:
    if engine.facts.node(test.owner).state is not NodeState.UP or role_commands.busy(engine, replica.id):
        return  # checked again when the node or one of the roles changes
    if placement.refusal(replace(replica, memory_mb=0), test.owner, free_capacity(engine).without_needs()):
        _set_test(engine, replica.id, None)
        return
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("follows-test-machine", name=test.name))):
        role_changes.change_owner(engine, replica.id, test.owner)
        engine.role_ended(replica.id, NOTHING)


def _without_role(engine: Engine, replica: Role) -> UnclusteredMachine | None:
    test = replica.replication.test if replica.replication else None
    return next((found for found in engine.facts.all(UnclusteredMachine) if test and found.name == test.name), None)


def _set_test(engine: Engine, identity: str, test: FailoverTest | None) -> None:
    replica = engine.facts.role(identity)
    assert replica.replication
    engine.change(replica, replication=replace(replica.replication, test=test))
