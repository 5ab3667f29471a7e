"""Keeps replicas with their test machines. Windows moves each role by itself, and Hyper-V then loses the test."""

from collections.abc import Awaitable, Callable
from functools import partial

from clustermgr.backends.windows.acting.checks import existing, read_on
from clustermgr.backends.windows.acting.endings import Cancelled, Failed, Unknown, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.role_moves import move_group, plan_move
from clustermgr.backends.windows.reads import Part
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement.replicas import drain_refusal
from clusters.domain.states import RoleState
from clusters.domain.values.replication import IN_FAILOVER, RECEIVING, ReplicationMode

Work = Callable[[], Awaitable[Message | None]]


async def drain_with_tests(run: Run, node: str, drain: Work) -> Message:
    """Return the remarks on the drain. Raises Failed before it if a test machine cannot leave the node."""
    return await _keeping(run, await run.step("tests", partial(_read_tests, run, node)), drain)


async def fail_back_with_tests(run: Run, node: str, fail_back: Work) -> Message:
    def returning() -> dict[str, str]:
        drained = {role.id for role in run.state.all(Role) if role.home == node}
        return {replica: test for replica, test in _tests(run).items() if test and drained & {replica, test}}

    return await _keeping(run, run.remember("tests", returning), fail_back)


def _tests(run: Run) -> dict[str, str]:
    """Return the role of each test machine or "", by the role of its replica."""
    roles = run.state.all(Role)
    return {role.id: role.replication.test.role for role in roles if role.replication and role.replication.test}


async def _read_tests(run: Run, node: str) -> dict[str, str]:
    """A node whose Hyper-V does not answer can still be drained."""
    replicas = {role.id for role in run.state.roles_on(node) if role.replication_mode in RECEIVING}
    is_read = bool(replicas & _tests(run).keys()) and await _read(run, node)
    tests = {replica: test for replica, test in _tests(run).items() if replica in replicas}
    if is_read and (reason := drain_refusal(run.state, node)):
        raise Failed(reason)
    return _parted(run, node) | {replica: test for replica, test in tests.items() if test}


def _parted(run: Run, node: str) -> dict[str, str]:
    """Return the test machines that a failed drain has left behind. Only their names still show their replicas."""
    tests = (role for role in run.state.roles_on(node) if role.replication_mode is ReplicationMode.TEST_REPLICA)
    linked = _tests(run)
    left = {test.name.rpartition(" - ")[0]: test.id for test in tests if test.id not in linked.values()}
    replicas = (role for role in run.state.all(Role) if role.replication_mode in RECEIVING and role.id not in linked)
    return {replica.id: left[replica.name] for replica in replicas if replica.name in left}


async def _read(run: Run, node: str) -> bool:
    try:
        view = await run.read(read_on(run.state, node, Part.REPLICATION))
    except Unread:
        return False
    return any(answer.is_complete("replication") for answer in view.answers)


async def _keeping(run: Run, tests: dict[str, str], work: Work) -> Message:
    async def join_all(result: Message) -> Message:
        remarks = [await run.step(f"joined {one}", partial(_join, run, one, test)) for one, test in tests.items()]
        why = to_parameter([*filter(None, (result, *remarks))])
        return say("windows-tests-parted", why=why) if any(remarks) else result

    try:
        remark = await work() or NOTHING
    except (Cancelled, Failed) as ended:
        if run.has_begun:
            ended.message = await join_all(ended.message)
        raise
    return await join_all(remark)


async def _join(run: Run, replica: str, test: str) -> Message:
    """Move the replica to its test machine, and return a remark unless Hyper-V knows the test afterwards."""
    name = f"join {replica}"
    try:
        await run.read(roles=(replica, test))
        if run.state.find(Role, test) is None:
            return NOTHING
        target = existing(run.state, Role, test).owner
        if run.has_sent(name) or _may_follow(existing(run.state, Role, replica), target):
            plan = await plan_move(run, replica, lambda role: target if _may_follow(role, target) else "", name)
            if plan.target:
                await move_group(run, plan.before, plan.target, name)
        if await _read(run, existing(run.state, Role, replica).owner) and _tests(run).get(replica) == test:
            return NOTHING
    except (Failed, Unknown) as ended:
        return say("windows-test-not-joined", role=replica, why=to_parameter([ended.message]))
    return say("windows-test-lost", role=replica)


def _may_follow(replica: Role, target: str) -> bool:
    """A move would stop a replica that runs after a real failover."""
    is_in_use = replica.replication is None or replica.replication.state in IN_FAILOVER
    is_off = replica.state is RoleState.OFFLINE or replica.status == "off"
    return replica.owner != target and is_off and not is_in_use
