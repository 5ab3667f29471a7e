"""The versions of Windows Server, with their limits, defaults and features. The simulator can imitate each of them.

Real clusters report their own properties. Default properties have the names and values of `ClusterInfo.properties`.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from clusters.domain.items import ClusterInfo
from clusters.domain.states import QuorumModel, WitnessKind
from clusters.domain.values.traits import Trait

STATIC_MODELS = (
    QuorumModel.NODE_MAJORITY,
    QuorumModel.NODE_AND_DISK,
    QuorumModel.NODE_AND_SHARE,
    QuorumModel.DISK_ONLY,
)


@dataclass(frozen=True, slots=True)
class Profile:
    """One version. `properties` are the defaults of a new cluster."""

    name: str
    label: str
    max_live_migrations: int  # per node at the same time, incoming and outgoing together (F05, D01)
    refuses_second_migration: bool  # beyond the limit, migrations are refused (2008 R2) instead of queued (F05)
    cluster_limits_migrations: bool  # the cluster's MaximumParallelMigrations replaces the host's setting (D02)
    dynamic_quorum: bool
    heartbeat_delay_ms: int
    heartbeat_threshold: int  # missed heartbeats until a node counts as lost
    drain: bool  # since 2012, a pause can drain the node
    priorities: bool  # start priorities and preemption, since 2012; before only automatic start or not
    storage_resiliency: bool  # since 2016, a VM that loses its disk is paused instead of failed (R07)
    live_storage: bool  # since 2012, the disks of a running machine can move to another volume
    live_disk_size: bool  # since 2012 R2, the disks of a running machine can grow
    live_memory_limits: bool  # since 2012, a running machine can get a wider range of dynamic memory
    live_hardware: bool  # since 2016, a running machine can get other static memory, and more or fewer adapters
    application_monitoring: bool  # P20, since 2012
    protected_network: bool  # P21, since 2012 R2
    generation_2: bool  # since 2012 R2, virtual machines can have UEFI with Secure Boot
    secure_boot_templates: bool  # since 2016, Secure Boot also starts other systems than Windows
    production_checkpoints: bool  # since 2016, a running machine can get a checkpoint without its memory
    start_sets: bool  # sets for start order (C06), and sites, since 2016
    affinity_rules: bool  # since 2022; before only anti-affinity names
    quorum_models: tuple[QuorumModel, ...]
    witnesses: tuple[WitnessKind, ...]
    max_nodes: int
    max_vms_per_node: int  # running virtual machines
    max_vms: int  # running virtual machines in the whole cluster
    properties: tuple[tuple[str, str], ...]


DWORD_DIGITS = 10  # number of digits of 4294967295, because Windows stores these properties in 32 bits


def migration_limit(profile: Profile, cluster_setting: int, host_setting: int) -> int:
    """Return the maximum number of live migrations on a node: the cluster's setting if the version has one (D02)."""
    if profile.refuses_second_migration:
        return profile.max_live_migrations
    return cluster_setting if profile.cluster_limits_migrations else host_setting


def number(properties: Mapping[str, str] | tuple[tuple[str, str], ...], name: str, default: int) -> int:
    """Return a cluster property as a number, or the default if it is missing, not a number or too long for Windows."""
    text = dict(properties).get(name, "")
    # Users can enter any text. `isdigit` also accepts characters such as "²", which `int` refuses.
    digits = text.removeprefix("-")
    is_number = digits.isascii() and digits.isdigit() and len(digits) <= DWORD_DIGITS
    return int(text) if is_number else default


Defaults = dict[str, int | str]


def _properties(values: Defaults) -> tuple[tuple[str, str], ...]:
    return tuple((name, str(value)) for name, value in values.items())


_SINCE_2008: Defaults = {
    "SameSubnetDelay": 1000, "SameSubnetThreshold": 5, "CrossSubnetDelay": 1000, "CrossSubnetThreshold": 5,
    "ClusterGroupWaitDelay": 120, "ClusterEnforcedAntiAffinity": 0, "RootMemoryReserved": 512,
    "HangRecoveryAction": 3, "ClusterLogSize": 100, "ClusterLogLevel": 3, "SharedVolumesRoot": "C:\\ClusterStorage",
}  # fmt: skip
_SINCE_2012_R2: Defaults = _SINCE_2008 | {
    "SameSubnetThreshold": 10, "CrossSubnetThreshold": 20, "DynamicQuorum": 1, "WitnessDynamicWeight": 0,
    "LowerQuorumPriorityNodeId": 0, "DrainOnShutdown": 1, "MoveTypeThreshold": 2000, "BlockCacheSize": 512,
    "MinimumNeverPreemptPriority": 3000, "MinimumPreemptorPriority": 1, "CsvBalancer": 1, "ClusterLogSize": 300,
    "MaximumVirtualMachineMigrations": 2,
}  # fmt: skip
_SINCE_2016: Defaults = _SINCE_2012_R2 | {
    "ResiliencyLevel": 2, "ResiliencyDefaultPeriod": 240, "QuarantineThreshold": 3, "QuarantineDuration": 7200,
    "AutoBalancerMode": 2, "AutoBalancerLevel": 1, "CrossSiteDelay": 1000, "CrossSiteThreshold": 20,
    "BlockCacheSize": 1024, "PreferredSite": "", "AutoAssignNodeSite": 0, "ClusterFunctionalLevel": 9,
}  # fmt: skip
_SINCE_2019: Defaults = _SINCE_2016 | {"SameSubnetThreshold": 20, "ClusterFunctionalLevel": 10}
# One migration at a time, as observed since the update of September 2022.
_SINCE_2022: Defaults = _SINCE_2019 | {
    "MaximumParallelMigrations": 1, "SetSMBBandwidthLimit": 1, "SMBBandwidthLimitFactor": 2500,
    "ClusterFunctionalLevel": 11,
}  # fmt: skip
_SINCE_2025: Defaults = _SINCE_2022 | {"ClusterFunctionalLevel": 12}

_W2008R2 = Profile(
    name="2008R2",
    label="Windows Server 2008 R2",
    max_live_migrations=1,
    refuses_second_migration=True,
    cluster_limits_migrations=False,
    dynamic_quorum=False,
    heartbeat_delay_ms=1000,
    heartbeat_threshold=5,
    drain=False,
    priorities=False,
    storage_resiliency=False,
    live_storage=False,
    live_disk_size=False,
    live_memory_limits=False,
    live_hardware=False,
    application_monitoring=False,
    protected_network=False,
    generation_2=False,
    secure_boot_templates=False,
    production_checkpoints=False,
    start_sets=False,
    affinity_rules=False,
    quorum_models=STATIC_MODELS,
    witnesses=(WitnessKind.NONE, WitnessKind.DISK, WitnessKind.SHARE),
    max_nodes=16,
    max_vms_per_node=384,
    max_vms=1000,
    properties=_properties(_SINCE_2008),
)


def _since_2012_r2(
    name: str,
    *,
    migrations: int,
    threshold: int,
    resilient: bool,
    cluster_limits: bool,
    properties: Defaults,
) -> Profile:
    """Return a version since 2012 R2. `resilient` includes all features that 2016 introduced (R01-R07)."""
    witnesses = (WitnessKind.NONE, WitnessKind.DISK, WitnessKind.SHARE)
    return Profile(
        name=name,
        label=f"Windows Server {name.replace('R2', ' R2')}",
        max_live_migrations=migrations,
        refuses_second_migration=False,
        cluster_limits_migrations=cluster_limits,
        dynamic_quorum=True,
        heartbeat_delay_ms=1000,
        heartbeat_threshold=threshold,
        drain=True,
        priorities=True,
        storage_resiliency=resilient,
        live_storage=True,
        live_disk_size=True,
        live_memory_limits=True,
        live_hardware=resilient,
        application_monitoring=True,
        protected_network=True,
        generation_2=True,
        secure_boot_templates=resilient,
        production_checkpoints=resilient,
        start_sets=resilient,
        affinity_rules=cluster_limits,
        quorum_models=(QuorumModel.MAJORITY, QuorumModel.DISK_ONLY),
        witnesses=(*witnesses, WitnessKind.CLOUD) if resilient else witnesses,
        max_nodes=64,
        max_vms_per_node=1024,
        max_vms=8000,
        properties=_properties(properties),
    )


PROFILES: dict[str, Profile] = {
    profile.name: profile
    for profile in (
        _W2008R2,
        _since_2012_r2(
            "2012R2", migrations=2, threshold=10, resilient=False, cluster_limits=False, properties=_SINCE_2012_R2
        ),
        _since_2012_r2(
            "2016", migrations=2, threshold=10, resilient=True, cluster_limits=False, properties=_SINCE_2016
        ),
        _since_2012_r2(
            "2019", migrations=2, threshold=20, resilient=True, cluster_limits=False, properties=_SINCE_2019
        ),
        _since_2012_r2("2022", migrations=1, threshold=20, resilient=True, cluster_limits=True, properties=_SINCE_2022),
        _since_2012_r2("2025", migrations=1, threshold=20, resilient=True, cluster_limits=True, properties=_SINCE_2025),
    )
}
"""All profiles by name; the newest is last."""


def simulated_version(info: ClusterInfo) -> Profile | None:
    """Return the version of Windows that a simulated cluster behaves like; None for a real cluster.

    Rules that also hold for real Windows clusters use `windows_version`.
    """
    return PROFILES.get(info.profile) if Trait.SIMULATED in info.traits else None


def find_profile(text: str) -> Profile | None:
    """Return the version from its usual names ("2012R2", "2012 R2", "Windows Server 2012 R2"), or None."""
    spelled = "".join(text.upper().split()).removeprefix("WINDOWSSERVER")
    return PROFILES.get(spelled)
