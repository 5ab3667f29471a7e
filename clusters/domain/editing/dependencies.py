"""What resources depend on: all of some resources, and one of others.

A resource comes online after what it needs, and goes offline before it. Of the resources in `depends_on_any`, one that
is online is enough.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence, Set
from dataclasses import replace

from clusters.domain.commands import Command, SetDependencies
from clusters.domain.items import Resource
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.observing.lifecycle import role_state
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState
from clusters.domain.text.name_lists import split_names
from clusters.domain.unread import has_unread_dependencies

AVAILABLE = frozenset({ResourceState.ONLINE, ResourceState.ONLINE_PENDING})


def depends_on(resource: Resource, provider: str) -> bool:
    """Return whether the resource names the other one in its dependencies."""
    return provider in resource.depends_on or provider in resource.depends_on_any


def is_satisfied(resource: Resource, online: Set[str]) -> bool:
    """Return whether the resource has what it needs if these resources are online."""
    if not online >= {*resource.depends_on}:
        return False
    return not resource.depends_on_any or not online.isdisjoint(resource.depends_on_any)


def needed_by(resource: str, resources: Iterable[Resource]) -> tuple[str, ...]:
    """Return the resource and all that must come online first. If one of several alternatives is online, the others
    stay as they are."""
    by_id = {part.id: part for part in resources}
    needed = [resource]
    for identity in needed:
        current = by_id[identity]
        is_enough = any(by_id[provider].state in AVAILABLE for provider in current.depends_on_any if provider in by_id)
        providers = dict.fromkeys((*current.depends_on, *(() if is_enough else current.depends_on_any)))
        needed += [provider for provider in providers if provider in by_id and provider not in needed]
    return tuple(needed)


def dependents(resource: str, resources: Iterable[Resource]) -> tuple[Resource, ...]:
    """Return the resources that cannot stay online without this one, directly or through others."""
    parts = tuple(resources)
    online = {part.id for part in parts if part.state in AVAILABLE}
    lost = {resource}
    affected = list[Resource]()
    while more := [part for part in parts if part.id not in lost and _needs_one_of(part, lost, online)]:
        affected += more
        lost |= {part.id for part in more}
    return tuple(affected)


def main_resources(state: State, roles: Sequence[Key]) -> tuple[Key, ...]:
    """Return the resource of each role that needs all others, such as the virtual machine itself.

    A role that has several such resources is omitted.
    """
    members: dict[str, list[Resource]] = {role.id: [] for role in roles}
    for resource in state.all(Resource):
        if resource.role in members:
            members[resource.role].append(resource)
    main = ([one for one in resources if not dependents(one.id, resources)] for resources in members.values())
    return tuple(Key("resource", found[0].id) for found in main if len(found) == 1)


def _needs_one_of(resource: Resource, lost: Set[str], online: Set[str]) -> bool:
    if not lost.isdisjoint(resource.depends_on):
        return True
    return not lost.isdisjoint(resource.depends_on_any) and (online - lost).isdisjoint(resource.depends_on_any)


def role_state_of(resources: Collection[Resource]) -> RoleState:
    """Return the state of a role. A failed resource counts as offline if another one has replaced it."""
    states = [resource.state for resource in resources]
    if ResourceState.FAILED in states:
        failed = [resource for resource in resources if resource.state is ResourceState.FAILED]
        replaced = {resource.id for resource in failed if _is_replaced(resource, resources)}
        states = [ResourceState.OFFLINE if resource.id in replaced else resource.state for resource in resources]
    return role_state(states)


def _is_replaced(resource: Resource, resources: Collection[Resource]) -> bool:
    """Return whether everything that depends on the resource is online with an alternative, or replaced itself."""
    users = [part for part in resources if depends_on(part, resource.id)]
    return bool(users) and all(
        (user.state is ResourceState.ONLINE and resource.id not in user.depends_on) or _is_replaced(user, resources)
        for user in users
    )


def without_provider(resource: Resource, provider: str) -> Resource:
    """Return the resource without its dependency on the other one."""
    all_of = tuple(identity for identity in resource.depends_on if identity != provider)
    any_of = tuple(identity for identity in resource.depends_on_any if identity != provider)
    return replace(resource, depends_on=all_of, depends_on_any=any_of)


def with_dependencies(resource: Resource, command: SetDependencies) -> Resource:
    """Return the resource with the dependencies of the command. Lists that it does not contain stay."""
    values = {name: split_names(text) for name, text in command.values}
    return replace(
        resource,
        depends_on=values.get("depends_on", resource.depends_on),
        depends_on_any=values.get("depends_on_any", resource.depends_on_any),
    )


def refusal(state: State, command: Command) -> Message:
    """Return why the resource cannot have these dependencies, or NOTHING."""
    if not isinstance(command, SetDependencies):
        return NOTHING
    resource = state.find(Resource, command.resource)
    if resource is None:
        return say("no-such-object")
    if has_unread_dependencies(state, resource):
        return say("windows-dependencies-not-read")
    if unknown := next((name for name, _ in command.values if name not in ("depends_on", "depends_on_any")), ""):
        return say("no-such-property", name=unknown)
    changed = with_dependencies(resource, command)
    parts = {part.id: part for part in state.resources_of(resource.role)}
    for identity in (*changed.depends_on, *changed.depends_on_any):
        if reason := _provider_refusal(state, parts, changed, identity):
            return reason
    online = {part.id for part in parts.values() if part.state is ResourceState.ONLINE}
    if resource.state is ResourceState.ONLINE and not is_satisfied(changed, online):
        return say("dependency-not-online", name=resource.name)
    return NOTHING


def _provider_refusal(state: State, parts: Mapping[str, Resource], resource: Resource, provider: str) -> Message:
    part = parts.get(provider)
    if part is None:
        elsewhere = state.find(Resource, provider)
        if elsewhere is None:
            return say("no-resource-named", name=provider)
        return say("dependency-in-other-role", name=elsewhere.name)
    if provider in resource.depends_on and provider in resource.depends_on_any:
        return say("dependency-chosen-twice", name=part.name)
    if provider == resource.id:
        return say("dependency-on-itself")
    if resource.id in _all_providers(provider, parts):
        return say("dependencies-in-a-circle", name=part.name, other=resource.name)
    return NOTHING


def _all_providers(resource: str, parts: Mapping[str, Resource]) -> frozenset[str]:
    """Return everything that the resource depends on, directly or through others."""
    reached = [resource]
    for identity in reached:
        current = parts.get(identity)
        providers = (*current.depends_on, *current.depends_on_any) if current else ()
        reached += [provider for provider in dict.fromkeys(providers) if provider not in reached]
    return frozenset(reached[1:])
