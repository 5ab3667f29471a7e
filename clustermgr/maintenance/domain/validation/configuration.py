"""Tests of the cluster as a whole: its core resources, fencing, options, heartbeats and functional level."""

from datetime import datetime

from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    has_trait,
    on_windows,
    unknown,
    warning,
)
from clusters.domain.items import Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.placement.subnets import spare_addresses
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleType
from clusters.domain.text.name_lists import listed
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts import recovery
from clusters.domain.verdicts.outage import Manner
from clusters.domain.versions.profiles import PROFILES, number
from clusters.domain.versions.windows_versions import windows_version

HEARTBEATS = "SameSubnetDelay", "SameSubnetThreshold"
LEVEL = "ClusterFunctionalLevel"
DRAIN = "DrainOnShutdown"


def core_online(state: State, at: datetime) -> Findings:
    """Find core resources of the cluster, such as its name and address, that are not online."""
    resources = [
        resource
        for role in _core_roles(state)
        for resource in state.resources_of(role)
        if resource not in spare_addresses(state, role)
    ]
    if found := [resource for resource in resources if resource.state is ResourceState.UNKNOWN]:
        yield unknown(say("found-resources-unknown", resources=listed(found)), found)
    up_or_unknown = (ResourceState.ONLINE, ResourceState.UNKNOWN)
    if found := [resource for resource in resources if resource.state not in up_or_unknown]:
        yield failed(say("found-core-resources-down", resources=listed(found), count=len(found)), found)


def fencing_works(state: State, at: datetime) -> Findings:
    """Find out whether the cluster can cut the power of a node that does not respond."""
    hint = state.cluster.hint.code
    if hint == "no-fencing-device":
        yield failed(say("found-no-fencing-device"))
    elif hint == "fencing-disabled":
        yield failed(say("found-fencing-disabled"))
    elif hint == "cluster-maintenance-mode":
        yield unknown(say("found-fencing-unknown"))  # this hint replaces the others
    for node in state.nodes():
        if against := recovery.unfenceable_refusal(node):
            yield failed(say("found-failure-not-survived", why=to_parameter([against])), [node])
        elif doubt := recovery.doubt_about_recovery(node, Manner.FAIL):
            yield unknown(say("found-failure-unknown", why=to_parameter([doubt])), [node])
    failures = [dict(remark.params) for remark in state.cluster.remarks if remark.code == "node-fencing-failed"]
    if failures:
        yield failed(say("found-fencing-failed", nodes=", ".join(failure.get("node", "") for failure in failures)))


def options_allow_roles(state: State, at: datetime) -> Findings:
    """Find options that stop all roles, or that let a part without quorum continue."""
    codes = {state.cluster.hint.code, *(remark.code for remark in state.cluster.remarks)}
    if "why-all-stopped" in codes:
        yield failed(say("found-all-roles-stopped"))
    if "quorum-ignored" in codes:
        yield failed(say("found-quorum-ignored"))
    if "cluster-maintenance-mode" in codes:
        yield warning(say("found-maintenance-mode"))


def patient_heartbeats(state: State, at: datetime) -> Findings:
    """Compare the time after which a node counts as failed with the default of the version."""
    version = windows_version(state.cluster)
    properties = state.cluster.properties
    if version is None:
        return
    # A simulated cluster uses the default of a missing property.
    if Trait.WINDOWS in state.cluster.traits and any(number(properties, name, 0) <= 0 for name in HEARTBEATS):
        yield unknown(say("found-no-heartbeat-settings"))
        return
    if not state.cluster.profile:
        yield unknown(say("found-no-version"))
        return
    tolerated_ms, usual_ms = (
        number(values, HEARTBEATS[0], version.heartbeat_delay_ms)
        * number(values, HEARTBEATS[1], version.heartbeat_threshold)
        for values in (properties, version.properties)
    )
    if tolerated_ms < usual_ms:
        yield warning(say("found-short-heartbeats", seconds=tolerated_ms / 1000, usual=usual_ms // 1000))


def latest_level(state: State, at: datetime) -> Findings:
    """Find out whether the cluster still works like an older version after an upgrade of its nodes."""
    version = windows_version(state.cluster)
    latest = number(version.properties, LEVEL, 0) if version else 0
    level = number(state.cluster.properties, LEVEL, latest)
    if not state.cluster.profile:
        yield unknown(say("found-no-version"))
    elif level < latest:
        yield warning(say("found-old-functional-level", level=level, latest=latest))
    elif version and state.cluster.profile not in PROFILES:
        yield unknown(say("found-highest-level-unknown", version=version.label))


def drains_on_shutdown(state: State, at: datetime) -> Findings:
    """Find out whether a node that shuts down moves its roles away first."""
    if number(state.cluster.properties, DRAIN, 1) == 0:
        yield warning(say("found-no-drain-on-shutdown"))


def _core_roles(state: State) -> frozenset[str]:
    return frozenset(role.id for role in state.all(Role) if role.type is RoleType.CORE)


TESTS = (
    ValidationTest(
        "core-resources", Category.CONFIGURATION, core_online, lambda state: bool(_core_roles(state))
    ),
    ValidationTest("fencing", Category.CONFIGURATION, fencing_works, has_trait(Trait.FENCING)),
    ValidationTest("cluster-options", Category.CONFIGURATION, options_allow_roles, has_trait(Trait.MAINTENANCE)),
    ValidationTest("heartbeats", Category.CONFIGURATION, patient_heartbeats, on_windows),
    ValidationTest(
        "functional-level", Category.CONFIGURATION, latest_level,
        lambda state: LEVEL in dict(state.cluster.properties),
    ),
    ValidationTest(
        "drain-on-shutdown", Category.CONFIGURATION, drains_on_shutdown,
        lambda state: DRAIN in dict(state.cluster.properties),
    ),
)  # fmt: skip
