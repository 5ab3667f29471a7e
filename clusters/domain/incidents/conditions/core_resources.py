"""Finds the resources of the cluster itself that are down: its name and address, or a fencing device."""

from collections.abc import Iterable, Iterator

from clusters.domain.incidents.circumstances import Records
from clusters.domain.incidents.conditions.plans import departure_of, planned
from clusters.domain.incidents.incident import ObjectProblem, problem_of
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Resource, Role, key_of
from clusters.domain.messages import say
from clusters.domain.placement.subnets import ADDRESSES, spare_addresses
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState, RoleType

CORE_OFFLINE = "incident-core-offline"
ACCESS_POINT = ADDRESSES | {"network-name", "distributed network name"}


def core_problems(state: State, roles: Iterable[Role], records: Records) -> Iterator[ObjectProblem]:
    """Yield one problem for each core group. A name is offline while its address has failed."""
    for role in roles:
        if role.type is not RoleType.CORE or role.state is RoleState.ONLINE:
            continue
        resources = sorted(state.resources_of(role.id), key=lambda resource: resource.name)
        failed = (one for one in resources if one.state is ResourceState.FAILED and not _is_witness(one))
        if resource := next(failed, None):
            summary = say("incident-core-failed") if _is_access_point(resource) else say("incident-core-other-failed")
            yield problem_of(RuleCode.CORE_RESOURCE, resource, summary)
            continue
        spare = spare_addresses(state, role.id)
        offline = (one for one in resources if one.state is ResourceState.OFFLINE and one not in spare)
        if resource := next(filter(_is_access_point, offline), None):
            change = records.latest([key_of(role)]).get(key_of(role))
            yield planned(resource, say(CORE_OFFLINE), departure_of(change))


def _is_access_point(resource: Resource) -> bool:
    return resource.type.casefold() in ACCESS_POINT


def _is_witness(resource: Resource) -> bool:
    """The witness has a rule of its own. The only disk of the core group is that of the witness."""
    return resource.type == "disk" or "witness" in resource.type.casefold()
