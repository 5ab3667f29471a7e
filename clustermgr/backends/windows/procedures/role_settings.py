"""Changes the settings of roles and resources."""

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline, properties
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Declined, Failed, Unread
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import ROLES, confirm, rows
from clustermgr.backends.windows.procedures.property_values import changed_properties
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.commands import SetResource, SetRole, Values
from clusters.domain.items import Node, Resource, Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.state import State
from clusters.domain.text.name_lists import split_names
from clusters.domain.unread import is_windows_machine

Plan = tuple[Mapping[str, Any], tuple[str, ...] | None]
"""The properties that change, and the ids of the new owners if the command has any."""


@handles(SetRole)
async def set_role(run: Run, command: SetRole) -> None:
    await change_role(run, command.role, command.values)


@handles(SetResource)
async def set_resource(run: Run, command: SetResource) -> None:
    await _change(run, run.original(Resource, command.resource), command.values)


async def change_role(run: Run, role: str, values: Values) -> None:
    """Change settings of a role, as `SetRole` does. A command can take this step once for each role."""
    await _change(run, run.original(Role, role), values)


async def _change(run: Run, shown: Role | Resource, values: Values) -> None:
    changed, owners = await run.step(f"settings of {shown.id}", lambda: _plan(run, shown, dict(values)))
    if owners is not None:
        await _set_owners(run, shown, owners)
    if changed:
        has_others = owners is not None or len(changed) > 1
        await _set_properties(run, shown, changed, has_others=has_others)


async def _plan(run: Run, shown: Role | Resource, values: dict[str, str]) -> Plan:
    text = values.pop("preferred_owners" if isinstance(shown, Role) else "possible_owners", None)
    compares_owners = text is not None and _are_owners_read(run.state, shown)
    view = await run.read(*([ROLES] if compares_owners else []), roles=(_group_of(shown),))
    present = view.item(type(shown), shown.id)
    changed = changed_properties(present, values)
    owners = None if text is None else _nodes(view.state, shown, text)
    if compares_owners:
        rows(view, "preferred" if isinstance(shown, Role) else "dependencies")
        # Owners are read rarely: the form may have shown an older list, or none yet.
        if _owners_of(view.state, present) not in (_owners_of(view.state, shown), set(owners or ())):
            raise Failed(say("windows-setting-was-different"))
    return changed, owners


def _nodes(state: State, item: Role | Resource, text: str) -> tuple[str, ...]:
    if isinstance(item, Resource) and text.strip().lower() == "all":
        return tuple(node.id for node in state.nodes())
    nodes = split_names(text)
    if isinstance(item, Resource) and not nodes:
        raise Failed(say("not-a-value", value=text))
    if unknown := next((node for node in nodes if state.find(Node, node) is None), ""):
        raise Failed(say("no-such-node", node=unknown))
    return nodes


async def _set_owners(run: Run, item: Role | Resource, owners: Collection[str]) -> None:
    def has_owners(view: View) -> bool:
        return _owners_of(view.state, view.item(type(item), item.id)) == set(owners)

    step = f"owners of {item.id}"
    names = [run.original(Node, node).name for node in owners]
    # Windows refuses an empty list.
    await run.send(step, Call(pipeline(_kind_of(item), item.id, "Set-ClusterOwnerNode", Owners=names or "")))
    if _are_owners_read(run.state, item):
        await confirm(run, step, Check(has_owners, reads=[ROLES]))
    else:
        with suppress(Unread):  # verdicts must not rest on the former owners
            await run.read(roles=(_group_of(item),))


async def _set_properties(run: Run, item: Role | Resource, changed: Mapping[str, Any], *, has_others: bool) -> None:
    """The call itself reads the values again. The read after it is for the state, also if some were refused."""
    step = f"properties of {item.id}"
    group = _group_of(item)
    name = await run.step(f"name of {group}", lambda: run.group_name(group))
    # With only one of its two names, a renamed role might seem to be deleted.
    names = (name, changed.get("Name", name)) if isinstance(item, Role) else (name,)
    read = Read(Part.GROUPS, groups=tuple({name.casefold(): name for name in names}.values()))
    try:
        await run.send(step, Call(properties(_kind_of(item), item.id, **changed)))
    except Declined as declined:
        with suppress(Unread):
            await run.read(read)
        if has_others and declined.error_id == "WsfcPropertyNotSet":
            raise Failed(say("windows-other-settings-saved", why=to_parameter([declined.message]))) from declined
        raise
    await run.wait(f"{step}: end", Check(lambda view: True, reads=[read]))


def _owners_of(state: State, item: Role | Resource) -> set[str]:
    owners = item.preferred_owners if isinstance(item, Role) else item.possible_owners
    return {node.id for node in state.all(Node)} if owners is None else set(owners)


def _are_owners_read(state: State, item: Role | Resource) -> bool:
    """A read of all roles may leave out some machines."""
    return isinstance(item, Role) or not is_windows_machine(state, item.role)


def _group_of(item: Role | Resource) -> str:
    return item.id if isinstance(item, Role) else item.role


def _kind_of(item: Role | Resource) -> WsfcKind:
    return WsfcKind.GROUP if isinstance(item, Role) else WsfcKind.RESOURCE
