"""Says why a role or one of its resources cannot be removed."""

from clusters.domain.commands import Command, RemoveResource, RemoveRole
from clusters.domain.editing import dependencies
from clusters.domain.items import Resource, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleType


def refusal(state: State, command: Command) -> Message:
    """Return why the role or resource has to stay, or NOTHING."""
    if isinstance(command, RemoveRole):
        return _role_refusal(state.find(Role, command.role))
    if not isinstance(command, RemoveResource):
        return NOTHING
    resource = state.find(Resource, command.resource)
    role = state.find(Role, resource.role) if resource else None
    if resource is None or (reason := _role_refusal(role)):
        return reason if resource else say("no-such-object")
    return say("resource-locked") if resource.locked else detachment_refusal(state, resource)


def detachment_refusal(state: State, resource: Resource) -> Message:
    """Return why the role cannot do without this resource, or NOTHING."""
    parts = state.resources_of(resource.role)
    # With another alternative, a resource does not need this one, unless that is offline.
    dependents = dependencies.dependents(resource.id, parts)
    online = [dependent.id for dependent in dependents if dependent.state in dependencies.AVAILABLE]
    users = [part for part in parts if dependencies.depends_on(part, resource.id)]
    needing = [user.name for user in users if _is_last(user, resource) or user.id in online]
    if needing:
        return say("resource-is-needed", names=", ".join(needing))
    role = state.find(Role, resource.role)
    shares = [share.name for share in (role.shares if role else ()) if share.disk == resource.id]
    return say("disk-has-shares", names=", ".join(shares)) if shares else NOTHING


def _role_refusal(role: Role | None) -> Message:
    if role is None:
        return say("no-such-object")
    is_special = role.type is RoleType.VIRTUAL_MACHINE or role.type in INTERNAL_ROLES
    return say("not-for-this-role") if is_special else NOTHING


def _is_last(resource: Resource, provider: Resource) -> bool:
    return provider.id in resource.depends_on or resource.depends_on_any == (provider.id,)
