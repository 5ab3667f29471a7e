"""Creates, changes and removes sets for the start order. Windows finds sets and their members by name."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, WsfcKind, pipeline, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import (
    CLUSTER,
    Change,
    achieve_all,
    achieve_removal,
    leaving,
    refuse,
    row_named,
)
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clustermgr.backends.windows.state.rules import WHEN_ONLINE
from clusters.domain.actions.start_sets import FIELDS
from clusters.domain.commands import AddStartSet, ChangeStartSet, RemoveStartSet
from clusters.domain.editing import start_sets
from clusters.domain.items import GroupSet
from clusters.domain.messages import say
from clusters.domain.versions.features import not_in_version

LISTS = (
    ("members", "GroupNames", "Group", "Remove-ClusterGroupFromSet", "Add-ClusterGroupToSet"),
    ("providers", "ProviderNames", "Provider", "Remove-ClusterGroupSetDependency", "Add-ClusterGroupSetDependency"),
)
"""The field of the item, the column of its table, the parameter, and the cmdlets that remove and add one name."""
Plan = tuple[GroupSet | None, GroupSet]
"""The set before and after the command, with names as Windows has them, also for its members and providers."""


@handles(AddStartSet)
async def add_start_set(run: Run, command: AddStartSet) -> None:
    def is_created(row: Record) -> bool:
        """A set with members or providers is somebody else's."""
        return row is not NO_RECORD and not row.texts("GroupNames") and not row.texts("ProviderNames")

    present, wanted = await run.step("plan", lambda: _plan(run, command))
    if present:  # it is the same set
        return
    steps = step("New-ClusterGroupSet", Name=wanted.name), NO_OUTPUT
    await run.send("set", Call(steps), _of_set(wanted.name, is_created))
    with leaving(say("windows-set-incomplete", name=wanted.name)):
        # A new set has the trigger "delay". Its delay is sent in any case.
        await achieve_all(run, tuple(_changes(GroupSet("", "", startup_delay_s=-1), wanted)))


@handles(ChangeStartSet)
async def change_start_set(run: Run, command: ChangeStartSet) -> None:
    present, wanted = await run.step("plan", lambda: _plan(run, command))
    assert present is not None
    await achieve_all(run, tuple(_changes(present, wanted)))


@handles(RemoveStartSet)
async def remove_start_set(run: Run, command: RemoveStartSet) -> None:
    async def real_name() -> str:
        return str(row_named(await _checked(run, command), "sets", command.start_set).raw("Name"))

    name = await run.step("plan", real_name)
    call = Call(pipeline(WsfcKind.GROUP_SET, name, "Remove-ClusterGroupSet", Confirm=False))
    await achieve_removal(run, "set", call, _of_set(name, lambda row: row is NO_RECORD))


async def _checked(run: Run, command: AddStartSet | ChangeStartSet | RemoveStartSet) -> View:
    view = await run.read(CLUSTER)
    try:
        refuse(not_in_version(view.state, command) or start_sets.refusal(view.state, command))
    except ValueError as wrong:
        raise Failed(say("not-a-value", value=wrong)) from None
    return view


async def _plan(run: Run, command: AddStartSet | ChangeStartSet) -> Plan:
    if unknown := next((name for name, _ in command.values if name not in FIELDS), ""):
        raise Failed(say("no-such-property", name=unknown))
    view = await _checked(run, command)
    present = view.state.find(GroupSet, command.start_set)
    row = row_named(view, "sets", command.start_set)
    if present is None and row is not NO_RECORD:  # with other capital letters
        raise Failed(say("rule-name-in-use", name=command.start_set))
    names = {group.guid("Id"): group.raw("Name") for group in view.records("groups")}

    def with_real_names(group: GroupSet) -> GroupSet:
        providers = tuple(row_named(view, "sets", provider).raw("Name") for provider in group.providers)
        members = tuple(names[member] for member in group.members if member in names)
        return replace(group, name=row.raw("Name") or command.start_set, members=members, providers=providers)

    return present and with_real_names(present), with_real_names(start_sets.set_of(command, view.state))


def _changes(present: GroupSet, wanted: GroupSet) -> Iterator[Change]:
    def is_set(row: Record) -> bool:
        has_trigger = (row.code("StartupDelayTrigger") == WHEN_ONLINE) == (wanted.trigger == "online")
        return has_trigger and row.number("StartupDelay") == wanted.startup_delay_s

    for field, column, parameter, remove, add in LISTS:
        before, after = dict.fromkeys(getattr(present, field)), dict.fromkeys(getattr(wanted, field))
        for name in (name for name in (*before, *after) if (name in before) != (name in after)):
            call = Call(
                pipeline(WsfcKind.GROUP_SET, wanted.name, add if name in after else remove, **{parameter: name})
            )
            yield Change(f"{field} {name}", call, _of_set(wanted.name, _lists(column, name, name in after)))
    values: dict[str, Any] = (
        {"StartupDelayTrigger": wanted.trigger.title()} if present.trigger != wanted.trigger else {}
    )
    values |= {"StartupDelay": wanted.startup_delay_s} if present.startup_delay_s != wanted.startup_delay_s else {}
    if values:
        call = Call(pipeline(WsfcKind.GROUP_SET, wanted.name, "Set-ClusterGroupSet", **values))
        yield Change("settings", call, _of_set(wanted.name, is_set))


def _lists(column: str, name: str, is_wanted: bool) -> Callable[[Record], bool]:
    return lambda row: (name.casefold() in map(str.casefold, row.texts(column))) == is_wanted


def _of_set(name: str, result: Callable[[Record], bool]) -> Check[bool]:
    return Check(lambda view: result(row_named(view, "sets", name)), reads=[CLUSTER])
