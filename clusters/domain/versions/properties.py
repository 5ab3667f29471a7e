"""The properties of a cluster, with their allowed values, and which of them the simulator supports.

Windows stores numbers in 32 bits. Other properties can be set in simulated clusters, but have no effect.
"""

from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.commands import Command, SetCluster
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.text.amounts import amount, is_between
from clusters.domain.versions.profiles import simulated_version
from clusters.domain.versions.windows_versions import is_windows, windows_version

MAX_DWORD = 2**32 - 1


class PropertyKind(StrEnum):
    """The kind of a value."""

    NUMBER = "number"
    NODE = "node"  # a node, or 0 for none
    FOLDER = "folder"
    TEXT = "text"
    READ_ONLY = "read-only"  # computed by the cluster


@dataclass(frozen=True, slots=True)
class Property:
    """The allowed values of a property. `unit` is "ms", "s", "mb" or ""."""

    least: int = 0
    most: int = MAX_DWORD
    unit: str = ""
    kind: PropertyKind = PropertyKind.NUMBER
    simulated: bool = True


def _ignored(
    least: int = 0, most: int = MAX_DWORD, unit: str = "", kind: PropertyKind = PropertyKind.NUMBER
) -> Property:
    return Property(least, most, unit, kind, simulated=False)


PROPERTIES = {
    "SameSubnetDelay": Property(250, 2000, "ms"),
    "SameSubnetThreshold": Property(3, 120),
    "CrossSubnetDelay": _ignored(250, 4000, "ms"),
    "CrossSubnetThreshold": _ignored(3, 120),
    "CrossSiteDelay": _ignored(250, 4000, "ms"),
    "CrossSiteThreshold": _ignored(3, 120),
    "ClusterGroupWaitDelay": _ignored(unit="s"),
    "ClusterEnforcedAntiAffinity": Property(most=1),
    "RootMemoryReserved": _ignored(unit="mb"),
    "HangRecoveryAction": _ignored(most=3),
    "ClusterLogSize": _ignored(least=1, unit="mb"),
    "ClusterLogLevel": _ignored(most=5),
    "SharedVolumesRoot": Property(kind=PropertyKind.FOLDER),
    "DynamicQuorum": Property(most=1),
    "WitnessDynamicWeight": Property(kind=PropertyKind.READ_ONLY),
    "LowerQuorumPriorityNodeId": Property(kind=PropertyKind.NODE),
    "DrainOnShutdown": Property(most=1),
    "MoveTypeThreshold": Property(),
    "BlockCacheSize": _ignored(unit="mb"),
    "MinimumNeverPreemptPriority": Property(),
    "MinimumPreemptorPriority": Property(),
    "CsvBalancer": _ignored(most=1),
    "MaximumVirtualMachineMigrations": Property(least=1),
    "MaximumParallelMigrations": Property(least=1),
    "ResiliencyLevel": _ignored(1, 2),
    "ResiliencyDefaultPeriod": Property(unit="s"),
    "QuarantineThreshold": Property(),
    "QuarantineDuration": Property(unit="s"),
    "AutoBalancerMode": Property(most=2),
    "AutoBalancerLevel": Property(1, 3),
    "PreferredSite": _ignored(kind=PropertyKind.TEXT),
    "AutoAssignNodeSite": _ignored(most=1),
    "ClusterFunctionalLevel": Property(kind=PropertyKind.READ_ONLY),
    "SetSMBBandwidthLimit": _ignored(most=1),
    "SMBBandwidthLimitFactor": _ignored(most=10_000),
}
"""By the names in FCM."""


def has_effect(info: ClusterInfo, name: str) -> bool:
    """Return whether the property has an effect. In a simulated cluster some have none."""
    version = simulated_version(info)
    definition = PROPERTIES.get(name)
    if version is None or definition is None:
        return True
    # If the cluster has its own limit, the limit of the hosts has no effect (D02).
    overruled = name == "MaximumVirtualMachineMigrations" and version.cluster_limits_migrations
    return definition.simulated and not overruled


def changed_properties(info: ClusterInfo) -> tuple[tuple[str, str], ...]:
    """Return the properties that differ from those of a new cluster of this version, with their values.

    These are only numbers that the simulator supports, because the defaults of others are less certain.
    """
    version = windows_version(info)
    defaults = dict(version.properties) if version else {}
    return tuple(
        (name, value)
        for name, value in info.properties
        if defaults.get(name, value) != value
        and PROPERTIES[name].simulated
        and PROPERTIES[name].kind is PropertyKind.NUMBER
    )


def can_be_set(info: ClusterInfo, name: str) -> bool:
    """Return whether administrators can set the property."""
    if name in info.read_only_properties:
        return False
    definition = PROPERTIES.get(name)
    return not is_windows(info) or definition is None or definition.kind is not PropertyKind.READ_ONLY


def normalized(name: str, text: str) -> str:
    """Return the value as the cluster stores it: "2 s" is 2000 for a property in milliseconds."""
    definition = PROPERTIES.get(name)
    if definition is None or definition.kind is not PropertyKind.NUMBER:
        return text.strip()
    try:
        return str(amount(text, definition.unit))
    except ValueError:
        return text


def only_in_scenarios(name: str, text: str) -> bool:
    """Return whether scenario files may set a value that the console refuses.

    These are numbers for computed properties, and a `ResiliencyLevel` of 0, with which no node is isolated.
    """
    value = normalized(name, text)
    if name in PROPERTIES and PROPERTIES[name].kind is PropertyKind.READ_ONLY:
        return is_between(value, 0, MAX_DWORD)
    return (name, value) == ("ResiliencyLevel", "0")


def refusal(state: State, command: Command) -> Message:
    """Return the first value that Windows does not accept, with the reason, or NOTHING.

    A real cluster has more properties than `PROPERTIES`, and checks their values itself.
    """
    if not isinstance(command, SetCluster) or not is_windows(state.cluster):
        return NOTHING
    reasons = (value_refusal(state, name, text) for name, text in command.values if name in PROPERTIES)
    fixed = (name for name, _text in command.values if name in state.cluster.read_only_properties)
    return next(filter(None, (*reasons, *(say("windows-property-read-only", name=name) for name in fixed))), NOTHING)


def value_refusal(state: State, name: str, text: str) -> Message:
    """Return why Windows does not accept the value of one of the `PROPERTIES`, or NOTHING."""
    definition = PROPERTIES[name]
    value = normalized(name, text)
    match definition.kind:
        case PropertyKind.READ_ONLY:
            return say("property-read-only", name=name)
        case PropertyKind.NODE:
            is_node = value == "0" or state.find(Node, value) is not None
            return NOTHING if is_node else say("property-needs-node", name=name, value=text)
        case PropertyKind.FOLDER:
            is_folder = value[:1].isalpha() and value[1:3] == ":\\" and len(value) > 3
            return NOTHING if is_folder else say("property-needs-folder", name=name, value=text)
        case PropertyKind.TEXT:
            return NOTHING
    if is_between(value, definition.least, definition.most):
        return NOTHING
    return say("property-out-of-range", name=name, value=text, least=definition.least, most=definition.most)
