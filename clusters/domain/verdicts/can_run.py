"""May this role run on that node?"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Disk, Role, VolumeAccess
from clusters.domain.messages import Message, say
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import TARGET_UNKNOWN, Capacity
from clusters.domain.placement.host_memory import NEAR_LIMIT
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.role_needs import NO_PATH, needed_volumes
from clusters.domain.state import State, for_last_state
from clusters.domain.states import USABLE_ACCESS, AccessState, DiskState, DiskUse
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.verdicts import recovery, votes
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no, remark, unknown

OF_MEMORY = frozenset(
    {
        "not-enough-memory",
        "not-enough-memory-anywhere",
        "not-enough-memory-where-allowed",
        "memory-may-not-suffice",
        NEAR_LIMIT.code,
        TARGET_UNKNOWN.code,
    }
)
OF_STORAGE = frozenset({"volume-not-reached-there", "volume-access-unknown", "disk-paths-unknown"})
UNUSABLE = frozenset({DiskState.OFFLINE, DiskState.FAILED, DiskState.MAINTENANCE})


def can_run(
    state: State, role: Role, node: str, way: ArrivalMethod = ArrivalMethod.STARTS, capacity: Capacity | None = None
) -> Verdict:
    """Return whether the role would run on the node. Pass one `capacity` of the state when you ask for many."""
    capacity = capacity or Capacity(state)
    if refusal := choice.refusal(role, node, capacity, way):
        return no(limit_of(refusal), refusal, [role.id])
    return join((starts_roles(state, [role.id]), *on_chosen_node(state, role, node, capacity, way)))


def starts_roles(state: State, roles: Collection[str] = ()) -> Verdict:
    """Return the part of `can_run` that is the same for all roles and nodes."""
    return YES if _starts_any_role(state) else join((votes.at_present(state), _starts(state, roles)))


@for_last_state
def _starts_any_role(state: State) -> bool:
    return votes.at_present(state) == _starts(state, ()) == YES


def on_chosen_node(
    state: State, role: Role, node: str, capacity: Capacity, way: ArrivalMethod = ArrivalMethod.STARTS
) -> Iterator[Verdict]:
    """Yield the rest of `can_run`, for a node that does not refuse the role."""
    yield from (unknown(limit_of(doubt), doubt, [role.id]) for doubt in choice.doubts(role, node, capacity, way))
    yield from _volumes(state, role, node)


def judged_ranking(
    state: State,
    role: Role,
    exclude: Collection[str] = (),
    way: ArrivalMethod = ArrivalMethod.STARTS,
    capacity: Capacity | None = None,
) -> choice.Ranking:
    """Return the nodes in the order of `choice.rank`, each with the answer of `can_run`.

    A role that is offline only gets another owner, so it needs neither its volumes nor a cluster that starts roles.
    """
    capacity = capacity or Capacity(state)
    ranking = choice.rank(state, role.id, exclude, capacity, way)
    if role.state in INACTIVE:
        return ranking
    candidates = []
    refusals = []
    for candidate in ranking.candidates:
        verdict = can_run(state, role, candidate.node, way, capacity)
        if verdict.reasons and candidate.node != role.owner:
            refusals.append(choice.Refusal(candidate.node, verdict.reasons[0].message))
        else:
            notes = (*candidate.notes, *(reason.message for reason in verdict.missing), *verdict.remarks)
            candidates.append(replace(candidate, notes=tuple(dict.fromkeys(notes)), is_certain=verdict.is_yes))
    return choice.Ranking(tuple(candidates), (*refusals, *ranking.refusals))


def without_volumes(state: State, roles: Iterable[Role]) -> dict[str, Message]:
    """Return the roles that run although they need a volume that no node can use, such as one with an ISO file."""
    accesses = state.all(VolumeAccess)
    reached = {access.disk for access in accesses if access.state is not AccessState.UNAVAILABLE}
    shared = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
    known = {access.disk for access in accesses}
    unusable = {disk.id for disk in shared if disk.id in known and (disk.state in UNUSABLE or disk.id not in reached)}
    if not unusable:
        return {}
    running = (role for role in roles if role.status != RoleStatus.PAUSED_CRITICAL)
    needs = ((role.id, unusable & needed_volumes(state, role.id)) for role in running)
    return {role: say("volume-not-usable", disk=min(volumes)) for role, volumes in needs if volumes}


def limit_of(refusal: Message) -> Limit:
    """Return the limit that a refusal or a doubt of `choice` belongs to."""
    if refusal.code in OF_MEMORY:
        return Limit.MEMORY
    if refusal.code in OF_STORAGE:
        return Limit.STORAGE
    return Limit.OWNERS


def _starts(state: State, roles: Collection[str]) -> Verdict:
    if refusal := recovery.starts_refusal(state):
        return no(Limit.RECOVERY, refusal, roles)
    doubt = recovery.doubt_about_starts(state)
    return unknown(Limit.RECOVERY, doubt, roles) if doubt else YES


def _volumes(state: State, role: Role, node: str) -> Iterator[Verdict]:
    for volume in sorted(needed_volumes(state, role.id)):
        disk = state.find(Disk, volume)
        access = state.find(VolumeAccess, f"{volume}@{node}")
        if disk and access and disk.state in UNUSABLE:
            yield no(Limit.STORAGE, say("volume-not-usable", disk=volume), [role.id])
        elif access and access.state in USABLE_ACCESS and access.reason == NO_PATH:
            yield remark(say("access-redirected-there", node=node))
