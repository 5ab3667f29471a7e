"""Creates, changes and removes affinity rules. Windows finds rules and their members by name."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, WsfcKind, pipeline, step
from clustermgr.backends.windows.acting.checks import Check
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
from clustermgr.backends.windows.state.rules import RULE_TYPES
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.commands import AddAffinityRule, RemoveAffinityRule, SetAffinityRule
from clusters.domain.editing import affinity_changes
from clusters.domain.messages import say
from clusters.domain.versions.features import has_preferred_rules, not_in_version

TYPE_NAMES = {
    RuleType.SAME_SITE: "SameFaultDomain", RuleType.SAME_NODE: "SameNode",
    RuleType.DIFFERENT_SITES: "DifferentFaultDomain", RuleType.DIFFERENT_NODES: "DifferentNode",
}  # fmt: skip
Plan = tuple[AffinityRule | None, AffinityRule]
"""The rule before and after the command, with names as Windows has them, also for its members."""


@handles(AddAffinityRule)
async def add_affinity_rule(run: Run, command: AddAffinityRule) -> None:
    def is_created(row: Record) -> bool:
        """A rule of another type, or with members, is somebody else's."""
        return RULE_TYPES.get(row.code("RuleType")) is wanted.rule_type and not row.texts("Groups")

    present, wanted = await run.step("plan", lambda: _plan(run, command))
    if present:  # it is the same rule
        return
    steps = step("New-ClusterAffinityRule", Name=wanted.name, RuleType=TYPE_NAMES[wanted.rule_type]), NO_OUTPUT
    await run.send("rule", Call(steps), _of_rule(wanted.name, is_created))
    soft = {"SoftAntiAffinity": _is_soft(wanted)} if has_preferred_rules(run.state) else {}
    with leaving(say("windows-rule-incomplete", name=wanted.name)):
        changes = (*_member_changes(replace(wanted, members=()), wanted), _setting(wanted, Enabled=1, **soft))
        await achieve_all(run, changes)


@handles(SetAffinityRule)
async def set_affinity_rule(run: Run, command: SetAffinityRule) -> None:
    present, wanted = await run.step("plan", lambda: _plan(run, command))
    assert present is not None
    values: dict[str, Any] = {"RuleType": TYPE_NAMES[wanted.rule_type]} if present.rule_type != wanted.rule_type else {}
    values |= {"SoftAntiAffinity": _is_soft(wanted)} if present.strength != wanted.strength else {}
    await achieve_all(run, (*_member_changes(present, wanted), *([_setting(wanted, **values)] if values else [])))


@handles(RemoveAffinityRule)
async def remove_affinity_rule(run: Run, command: RemoveAffinityRule) -> None:
    async def real_name() -> str:
        view = await run.read(CLUSTER)
        refuse(not_in_version(view.state, command) or affinity_changes.refusal(view.state, command))
        return str(row_named(view, "rules", command.rule).raw("Name"))

    name = await run.step("plan", real_name)
    call = Call(pipeline(WsfcKind.AFFINITY_RULE, name, "Remove-ClusterAffinityRule", Confirm=False))
    await achieve_removal(run, "rule", call, _of_rule(name, lambda row: row is NO_RECORD))


async def _plan(run: Run, command: AddAffinityRule | SetAffinityRule) -> Plan:
    view = await run.read(CLUSTER)
    if unknown := next((name for name, _ in command.values if name not in ("rule_type", "strength", "members")), ""):
        raise Failed(say("no-such-property", name=unknown))
    try:
        wanted = affinity_changes.rule_of(command, view.state)
        complete = replace(command, values=(*command.values, ("strength", wanted.strength)))
        refuse(not_in_version(view.state, complete) or affinity_changes.refusal(view.state, command))
    except ValueError as wrong:
        raise Failed(say("not-a-value", value=wrong)) from None
    present = view.state.find(AffinityRule, command.rule)
    row = row_named(view, "rules", command.rule)
    if present is None and row is not NO_RECORD:  # it is disabled, or has other capital letters
        raise Failed(say("rule-name-in-use", name=command.rule))
    names = {group.guid("Id"): group.raw("Name") for group in view.records("groups")}

    def with_real_names(rule: AffinityRule) -> AffinityRule:
        members = tuple(names[member] for member in rule.members if member in names)
        return replace(rule, name=row.raw("Name") or command.rule, members=members)

    return present and with_real_names(present), with_real_names(wanted)


def _member_changes(present: AffinityRule, wanted: AffinityRule) -> Iterator[Change]:
    def members(row: Record) -> set[str]:
        return {name.casefold() for name in row.texts("Groups")}

    before = set(present.members)
    after = set(wanted.members)
    if left := [name for name in present.members if name not in after]:
        call = Call(pipeline(WsfcKind.AFFINITY_RULE, wanted.name, "Remove-ClusterGroupFromAffinityRule", Groups=left))
        yield Change("left", call, _of_rule(wanted.name, lambda row: members(row).isdisjoint(map(str.casefold, left))))
    if new := [name for name in wanted.members if name not in before]:
        call = Call(pipeline(WsfcKind.AFFINITY_RULE, wanted.name, "Add-ClusterGroupToAffinityRule", Groups=new))
        yield Change("new", call, _of_rule(wanted.name, lambda row: members(row).issuperset(map(str.casefold, new))))


def _setting(rule: AffinityRule, **values: Any) -> Change:
    def is_set(row: Record) -> bool:
        is_same = RULE_TYPES.get(row.code("RuleType")) is rule.rule_type
        return is_same and bool(row.is_on("Enabled")) and bool(row.is_on("SoftAntiAffinity")) == bool(_is_soft(rule))

    call = Call(pipeline(WsfcKind.AFFINITY_RULE, rule.name, "Set-ClusterAffinityRule", **values))
    return Change("settings", call, _of_rule(rule.name, is_set))


def _is_soft(rule: AffinityRule) -> int:
    return int(rule.strength is Strength.PREFERRED)


def _of_rule(name: str, result: Callable[[Record], bool]) -> Check[bool]:
    return Check(lambda view: result(row_named(view, "rules", name)), reads=[CLUSTER])
