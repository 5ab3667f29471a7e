"""The resources of a role: states, policies, dependencies and possible owners."""

import re

from clustermgr.backends.windows.state.disks import use_of, witness_resource
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import DISK_TYPE, Group, GroupMember
from clustermgr.backends.windows.state.records import MAX_INT, UNLIMITED, Record
from clusters.domain.items import Resource
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DiskUse, ResourceState
from clusters.domain.values.item_copies import updated

STATES = {
    2: ResourceState.ONLINE, 3: ResourceState.OFFLINE, 4: ResourceState.FAILED, 130: ResourceState.OFFLINE_PENDING,
    **dict.fromkeys((1, 128, 129), ResourceState.ONLINE_PENDING),
}  # fmt: skip
MACHINE = "virtual machine"
CONFIGURATION = "virtual machine configuration"
TYPES = {
    name: name.replace(" ", "-")
    for name in (
        MACHINE, CONFIGURATION, DISK_TYPE, "ip address", "network name", "file server", "generic service",
        "generic application", "generic script",
    )
}  # fmt: skip
WITNESS_TYPES = ("file share witness", "cloud witness")
MAX_TYPE = 64
MAX_EXPRESSION = 10_000
LOCKED = 1
# Names may contain brackets, so one ends only before an operator, a closing parenthesis or the end.
TERM = re.compile(r"\[(.*?)\](?=[\s)]*(?:(and|or)[\s(]*\[|$))", re.IGNORECASE)
DEFAULTS = Resource("", "", "")


def state_of(member: GroupMember) -> ResourceState:
    return STATES.get(member.row.code("State"), ResourceState.UNKNOWN)


def resources_of(facts: Facts, group: Group) -> list[Resource]:
    """Return the resources of a role. The witness and disks without a role have items of their own."""
    witness = witness_resource(facts)
    members = [
        member
        for member in group.members
        if member.type not in WITNESS_TYPES and member.id != witness
        if member.type != DISK_TYPE or use_of(facts, group, member) is DiskUse.ROLE
    ]
    return [_with_dependencies(facts, group, members, member, _resource(facts, group, member)) for member in members]


def _resource(facts: Facts, group: Group, member: GroupMember) -> Resource:
    row = member.row
    state = state_of(member)
    old = facts.draft.find(Resource, member.id) or DEFAULTS
    retry_ms = row.number_or("RetryPeriodOnFailure", (old.retry_period_s or 0) * 1000 or UNLIMITED, UNLIMITED)
    return Resource(
        member.id, row.text("Name") or member.id, group.id, TYPES.get(member.type) or row.text("Type", MAX_TYPE), state,
        depends_on=old.depends_on, depends_on_any=old.depends_on_any, possible_owners=old.possible_owners,
        restart_action=row.number_or("RestartAction", old.restart_action, 2),
        restart_threshold=row.number_or("RestartThreshold", old.restart_threshold, UNLIMITED),
        restart_period_s=row.number_or("RestartPeriod", old.restart_period_s * 1000, UNLIMITED) // 1000,
        restart_delay_ms=min(row.number_or("RestartDelay", old.restart_delay_ms, UNLIMITED), MAX_INT),
        retry_period_s=None if retry_ms == UNLIMITED else retry_ms // 1000,
        pending_timeout_s=row.number_or("PendingTimeout", old.pending_timeout_s * 1000, UNLIMITED) // 1000,
        looks_alive_ms=_interval(facts, member, "LooksAlivePollInterval", old.looks_alive_ms),
        is_alive_ms=_interval(facts, member, "IsAlivePollInterval", old.is_alive_ms),
        locked=bool(row.flags("StatusInformation") & LOCKED), setting=member.parameters.text("Setting"),
        separate_monitor=bool(row.is_on("SeparateMonitor")), information=error_of(row, state) or _expression_note(old),
    )  # fmt: skip


def has_other_intervals(facts: Facts, member: GroupMember) -> bool:
    """Return whether the type of the resource has other intervals than those that its item has."""
    old = facts.draft.find(Resource, member.id)
    return old is not None and any(
        _interval(facts, member, column, interval) != interval
        for column, interval in (
            ("LooksAlivePollInterval", old.looks_alive_ms),
            ("IsAlivePollInterval", old.is_alive_ms),
        )
    )


def _interval(facts: Facts, member: GroupMember, column: str, old: int) -> int:
    """Return the resource's own interval, or else that of its type."""
    for row in (member.row, *facts.rows_with("types", "Name", member.type)):
        if (interval := row.number(column, UNLIMITED - 1)) is not None:
            return min(interval, MAX_INT)
    return old


def error_of(row: Record, state: ResourceState) -> Message:
    code = row.flags("LastOperationStatusCode") & UNLIMITED  # the upper half says what kind of code it is
    return say("windows-resource-error", error=code) if code and state is ResourceState.FAILED else NOTHING


def _expression_note(resource: Resource) -> Message:
    return resource.information if resource.information.code == "windows-dependencies" else NOTHING


def _with_dependencies(
    facts: Facts, group: Group, members: list[GroupMember], member: GroupMember, resource: Resource
) -> Resource:
    if member.type == MACHINE:  # those of machines are not read, because there may be thousands
        needed = [other.id for kind in (CONFIGURATION, DISK_TYPE) for other in members if other.type == kind]
        resource = updated(resource, depends_on=tuple(needed))
    if facts.is_read_since("dependencies", max(group.named, facts.nodes_named)):
        for row in facts.rows_with("dependencies", "ResourceId", resource.id)[:1]:
            resource = updated(_with_expression(resource, row, members), possible_owners=_possible_owners(facts, row))
    if (row_of_machine := facts.owners.row_of(resource.id)) is not None:
        # The machine's own resource lists all nodes, too. Without a list, its owners count as not read.
        everywhere = tuple(facts.nodes) if member.type == MACHINE else None
        owners = _possible_owners(facts, row_of_machine)
        resource = updated(resource, possible_owners=everywhere if owners is None else owners)
    if resource.depends_on or resource.depends_on_any or resource.possible_owners:
        return _without_departed(facts, resource, {other.id for other in members})
    return resource


def _possible_owners(facts: Facts, row: Record) -> tuple[str, ...] | None:
    nodes = facts.node_ids(row.texts("PossibleOwners"))
    return None if row.raw("PossibleOwners") is None or len(nodes) == len(facts.nodes) else nodes


def _with_expression(resource: Resource, row: Record, members: list[GroupMember]) -> Resource:
    """Return the resource with the dependencies of an expression such as `([A]) and ([B] or [C])`."""
    ids = {member.row.lookup("Name"): member.id for member in members} | {member.id: member.id for member in members}
    choices: list[list[str]] = [[]]
    for name, operator in TERM.findall(row.lookup("Expression")[:MAX_EXPRESSION]):
        choices[-1] += [ids[name]] if name in ids else []
        choices += [[]] if operator == "and" else []
    alternatives = [choice for choice in choices if len(choice) > 1]
    any_of = alternatives[0] if len(alternatives) == 1 else []
    all_of = [identity for choice in choices if choice is not any_of for identity in choice]
    # A resource has only one list of alternatives.
    note = say("windows-dependencies", expression=row.text("Expression", 1000)) if len(alternatives) > 1 else NOTHING
    return updated(
        resource, depends_on=tuple(dict.fromkeys(all_of)), depends_on_any=tuple(dict.fromkeys(any_of)),
        information=note if resource.information == _expression_note(resource) else resource.information,
    )  # fmt: skip


def _without_departed(facts: Facts, resource: Resource, members: set[str]) -> Resource:
    """Return the resource without references to resources and nodes that have left since they were read."""
    owners = resource.possible_owners
    if members.issuperset(resource.depends_on + resource.depends_on_any) and facts.nodes.keys() >= set(owners or ()):
        return resource
    return updated(
        resource, depends_on=tuple(other for other in resource.depends_on if other in members),
        depends_on_any=tuple(other for other in resource.depends_on_any if other in members),
        possible_owners=None if owners is None else tuple(node for node in owners if node in facts.nodes),
    )  # fmt: skip
