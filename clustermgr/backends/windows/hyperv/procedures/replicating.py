"""Pauses and resumes replications, and tests failovers. The node checks again that no real failover has begun."""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import NamedTuple

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Failed, NoEffect, Unknown, Unread
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.replication_rows import NAMED_MODES, own_rows, replication_in
from clustermgr.backends.windows.hyperv.summaries import RUNNING
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE
from clustermgr.backends.windows.procedures.goals import achieve, leaving, refuse, rows
from clustermgr.backends.windows.procedures.group_removal import remove_group
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clusters.domain.commands import OfRole
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState
from vms.domain.commands import PauseReplication, ResumeReplication, Resynchronize, StartTestFailover, StopTestFailover
from vms.domain.items import VirtualMachine
from vms.domain.replicas import rules

LIMIT_SECONDS = 600.0


class Side(NamedTuple):
    """A role with the replication that its owner has just reported, and the id of its test machine or ""."""

    role: Role
    test_machine: str


@handles(PauseReplication)
async def pause_replication(run: Run, command: PauseReplication) -> None:
    await _change(run, command, "Pause")


@handles(ResumeReplication)
async def resume_replication(run: Run, command: ResumeReplication) -> None:
    await _change(run, command, "Resume")


@handles(Resynchronize)
async def resynchronize(run: Run, command: Resynchronize) -> None:
    await _change(run, command, "Resynchronize")


@handles(StartTestFailover)
async def start_test_failover(run: Run, command: StartTestFailover) -> None:
    """A test machine that was there before is left alone: somebody may have given it a network on purpose."""
    role = command.role
    refuse(rules.refusal(StartTestFailover, (await _before(run, role)).role))
    created = _check(role, lambda side: side.test_machine)
    await run.send("create", replace(_call(run, role, "Start-WsfcTestFailover"), once=True), created)
    try:
        test = await run.wait("created", replace(created, result=lambda view: view.expect(created.result(view))))
    except NoEffect:
        raise Unknown(say("windows-test-machine-not-named")) from None
    with leaving(say("windows-test-machine-not-started")):
        runs = Check(lambda view: _summary(view, test).code("EnabledState") == RUNNING, reads=partial(_machines, role))
        await achieve(run, "start", _call(run, role, "Start-WsfcTestMachine", TestId=test), runs)
    await run.read(*COMPLETE)  # the test machine may have become a role
    await run.read(*_machines(role, run.state), *_reads(role, run.state))


@handles(StopTestFailover)
async def stop_test_failover(run: Run, command: StopTestFailover) -> None:
    """The call names the test machine, so a repetition can end neither a later test nor a real failover."""
    role = command.role
    shown = run.original(Role, role).replication
    before = await _before(run, role)
    if rules.is_reached(StopTestFailover, before.role):
        if shown and shown.test and (await run.read(*COMPLETE)).state.find(Role, shown.test.role):
            raise Failed(say("windows-test-machine-left"))
        return
    test = before.test_machine

    async def gate() -> datetime:
        refuse(rules.refusal(StopTestFailover, (await run.watch(_check(role, lambda side: side))).role))
        return clock.now()

    refuse(rules.refusal(StopTestFailover, before.role))
    call = replace(_call(run, role, "Stop-WsfcTestFailover", TestId=test), gate=gate)
    await achieve(run, "stop", call, _check(role, lambda side: side.test_machine != test))
    if left := await run.step("role left", partial(_empty_role, run, role, test)):
        with leaving(say("windows-test-role-left")):
            await remove_group(run, left)


async def _empty_role(run: Run, replica: str, test: str) -> str:
    """Return the role of the deleted test machine, or "". Raises Failed if the machine may still exist."""
    state = (await run.read(*COMPLETE)).state
    role = next((state.find(Role, one.id) for one in state.all(VirtualMachine) if one.uuid == test), None)
    node = run.original(Role, replica).owner
    view = await run.read(read_on(state, role.owner if role else node, Part.LOCAL_MACHINES))
    if _summary(view, test) is not NO_RECORD or (role and role.state in (RoleState.ONLINE, RoleState.UNKNOWN)):
        raise Failed(say("windows-test-machine-left"))
    return role.id if role else ""


async def _change(run: Run, command: OfRole, action: str) -> None:
    kind = type(command)
    before = (await _before(run, command.role)).role
    if not rules.is_reached(kind, before):
        refuse(rules.refusal(kind, before))
        goal = _check(command.role, lambda side: rules.is_reached(kind, side.role))
        await achieve(run, "change", _call(run, command.role, "Set-WsfcReplication", Action=action), goal)


async def _before(run: Run, role: str) -> Side:
    return Side(*await run.wait("before", _check(role, lambda side: (side.role, side.test_machine))))


def _call(run: Run, role: str, function: str, **parameters: str) -> Call:
    machine = run.original(VirtualMachine, role).uuid
    return Call((step(function, Id=machine, **parameters),), owner_of=role, limit_s=LIMIT_SECONDS)


def _check[T](role: str, result: Callable[[Side], T]) -> Check[T | None]:
    """Return a check that uses only the answer of the owner, and no stored value."""

    def checked(view: View) -> T | None:
        row = own_rows(view.records("replication")).get(view.item(VirtualMachine, role).uuid, NO_RECORD)
        problem = "".join(answer.problem("replication") for answer in view.answers)
        if (mode := NAMED_MODES.get(row.text("Mode"))) and not problem:
            read = replace(view.item(Role, role), replication_mode=mode, replication=replication_in(row))
            return result(Side(read, row.guid("TestVMId")))
        node = view.item(Role, role).owner
        if problem:
            raise Unread(say("windows-table-failed", node=node, data="replication", reason=problem))
        raise Unread(say("windows-table-empty", node=node, data="replication"))

    return Check(checked, (role,), partial(_reads, role))


def _reads(role: str, state: State) -> list[Read]:
    machine = existing(state, VirtualMachine, role)
    return [read_on(state, machine.owner, Part.REPLICATION, machine.uuid)]


def _machines(role: str, state: State) -> list[Read]:
    return [read_on(state, existing(state, Role, role).owner, Part.LOCAL_MACHINES)]


def _summary(view: View, machine: str) -> Record:
    return next((row for row in rows(view, "machines") if row.guid("Name") == machine), NO_RECORD)
