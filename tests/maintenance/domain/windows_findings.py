"""Cases for the validation tests on a cluster that was read from Windows."""

from dataclasses import replace

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clusters.domain.items import Disk, Node, Resource, Witness
from clusters.domain.messages import say
from clusters.domain.states import (
    AccessState,
    DiskUse,
    NetworkState,
    NetworkUse,
    NodeState,
    ResourceState,
    RoleState,
    WitnessKind,
)
from clusters.domain.values.traits import Trait
from tests.maintenance.domain.validated_cluster import (
    ACCESSES,
    ADAPTERS,
    DB_VM,
    FAST,
    INFO,
    LAN,
    N3,
    OFFERS,
    VOLUME,
    WEB,
    WEB_VM,
    WITNESS,
    WITNESS_DISK,
    every,
)
from vms.domain.hardware import NetworkAdapter, VirtualDisk
from vms.domain.items import Heartbeat

FAILED, WARNING, NOT_RUN = ValidationVerdict.FAILED, ValidationVerdict.WARNING, ValidationVerdict.NOT_RUN
WINDOWS = replace(INFO, traits=(Trait.WINDOWS,))
SHARE = Witness("witness", "\\\\files.contoso.com\\witness", WitnessKind.SHARE)
CARD = NetworkAdapter("a", "Production", "00:15:5d:00:00:01")
# HV03 is behind a router, with a subnet of its own for each network.
FAR_LAN, FAR_FAST = replace(LAN, id="lan2", subnet="10.3.0.0/24"), replace(FAST, id="fast2", subnet="10.4.0.0/24")
FAR_ADAPTERS = replace(ADAPTERS[2], network="lan2"), replace(ADAPTERS[5], network="fast2")
TWO_LOCATIONS = (FAR_LAN, FAR_FAST, *FAR_ADAPTERS)


def windows(*remarks, profile="2025", **properties):
    values = {name: value for name, value in (dict(INFO.properties) | properties).items() if value is not None}
    return replace(WINDOWS, remarks=remarks, profile=profile, properties=tuple(values.items()))


def addresses(role, *states):
    return tuple(Resource(f"ip{n}", f"IP {n}", role, "ip-address", state) for n, state in enumerate(states))


def disk_at(path):
    return replace(WEB_VM, disks=(VirtualDisk("d", "Disk", path=path),))


def share_on(server):
    return replace(SHARE, name=f"\\\\{server}\\witness")


WITHOUT_QUORUM = windows(say("windows-quorum-not-read")), replace(WITNESS, type=WitnessKind.NONE)

FOUND = [
    ("node-versions", WARNING, "found-other-windows-versions",
     (windows(say("windows-versions-differ", versions="2022, 2025")),)),
    ("node-versions", NOT_RUN, "found-version-not-reported",
     (windows(say("windows-node-version-missing", nodes="HV03")),)),
    ("node-memory", WARNING, "found-other-memory", (replace(N3, memory_mb=N3.memory_mb - 16 * 1024),)),
    ("node-pauses", NOT_RUN, "found-nodes-unknown", (replace(N3, state=NodeState.UNKNOWN),)),
    ("network-count", WARNING, "found-one-network-each",
     (FAR_LAN, FAR_ADAPTERS[0], replace(FAST, use=NetworkUse.NONE))),
    ("network-connections", WARNING, "found-nodes-not-connected", (replace(ADAPTERS[5], network="lan"),)),
    ("network-states", NOT_RUN, "found-adapters-unknown", (replace(ADAPTERS[0], state=NetworkState.UNKNOWN),)),
    ("network-addresses", NOT_RUN, "found-value-not-reported", (replace(ADAPTERS[0], address=""),)),
    ("network-subnets", NOT_RUN, "found-value-not-reported", (replace(LAN, subnet=""),)),
    ("migration-networks", NOT_RUN, "found-migration-networks-unknown",
     (windows(MoveTypeThreshold=None), replace(FAST, migration_rank=0))),
    ("migration-networks", WARNING, "found-no-migration-network", (replace(FAST, migration_rank=0),)),
    ("migration-networks", NOT_RUN, "found-migrations-routed", TWO_LOCATIONS),
    ("migration-networks", FAILED, "found-nodes-without-migration", (replace(ADAPTERS[3], state=NetworkState.FAILED),)),
    ("disk-states", NOT_RUN, "found-maintenance-unknown", (Disk("d", "D", use=DiskUse.ROLE),)),
    ("volume-direct-access", NOT_RUN, "found-access-unknown", (Node("n4", "HV04"),)),
    *((name, NOT_RUN, "windows-quorum-not-read", WITHOUT_QUORUM)
      for name in ("quorum-witness", "quorum-witness-state", "quorum-failures")),
    ("quorum-witness-place", WARNING, "found-witness-inside", (share_on("hv02.contoso.com"),)),
    ("quorum-witness-place", WARNING, "found-witness-inside", (share_on("10.1.0.2"),)),
    ("quorum-witness-place", WARNING, "found-witness-inside",
     (SHARE, Resource("r", "Name", "web", "network-name", setting="FILES"))),
    ("core-resources", FAILED, "found-core-resources-down", addresses("core", *[ResourceState.OFFLINE] * 2)),
    ("core-resources", FAILED, "found-core-resources-down",
     addresses("core", ResourceState.ONLINE, ResourceState.FAILED)),
    ("heartbeats", NOT_RUN, "found-no-version", (windows(profile="", SameSubnetThreshold="10"),)),
    ("functional-level", NOT_RUN, "found-no-version", (windows(profile="", ClusterFunctionalLevel="9"),)),
    ("functional-level", NOT_RUN, "found-highest-level-unknown", (windows(profile="27000"),)),
    ("drain-on-shutdown", WARNING, "found-no-drain-on-shutdown", (windows(DrainOnShutdown="0"),)),
    ("preferred-owners", NOT_RUN, "windows-owners-not-read", (replace(WEB, preferred_owners=("n1",)),)),
    ("machine-configuration", NOT_RUN, "found-drift-unknown", ()),
    ("machine-switch-types", WARNING, "found-switch-not-external",
     (replace(OFFERS[2], local_switches=("Production",)),)),
    ("machine-switch-types", NOT_RUN, "found-value-not-reported", (Node("n4", "HV04"),)),
    ("machine-tpm", FAILED, "found-tpm-certificates-missing", every((WEB_VM, OFFERS[0]), tpm_certificates=("A", "B"))),
    ("machine-tpm", NOT_RUN, "tpm-unread", (replace(WEB_VM, tpm_certificates=None),)),
    ("machine-macs", WARNING, "found-mac-twice", every((WEB_VM, DB_VM), adapters=(CARD,))),
    ("machine-macs", NOT_RUN, "found-machines-not-read", (replace(WEB_VM, is_hardware_known=False),)),
    ("machine-processors", FAILED, "found-too-many-processors", (replace(N3, cpus=8), replace(WEB_VM, cpus=12))),
    ("machine-processors", NOT_RUN, "found-value-not-reported", (replace(N3, cpus=None),)),
    ("machine-witness", WARNING, "found-witness-inside", (SHARE, replace(WEB_VM, computer_name="Files.contoso.com"))),
    ("machine-files", WARNING, "found-local-disks", (disk_at("D:\\web.vhdx"),)),
    ("machine-files", WARNING, "found-unmet-needs", (replace(WEB_VM, folder="C:\\ProgramData"),)),
    ("machine-files", WARNING, "found-local-media", (replace(WEB_VM, dvd="C:\\tools.iso"),)),
    ("machine-files", NOT_RUN, "found-files-elsewhere", (disk_at("\\\\sofs\\machines\\web.vhdx"),)),
    ("machine-files", NOT_RUN, "found-files-elsewhere", (disk_at("Disk 2 100.00 GB Bus 0 Lun 1 Target 0"),)),
    ("machine-files", NOT_RUN, "found-files-elsewhere",
     (replace(VOLUME, path=""), disk_at("C:\\ClusterStorage\\Volume1\\web.vhdx"))),
    ("machine-files", NOT_RUN, "found-files-elsewhere", (Disk("d", "D", use=DiskUse.ROLE), disk_at("F:\\web.vhdx"))),
    ("machine-files", NOT_RUN, "found-media-not-read", (replace(WEB_VM, dvd=None),)),
    ("machine-heartbeats", NOT_RUN, "found-value-not-reported", (replace(WEB_VM, heartbeat=Heartbeat.NONE),)),
    ("machine-roles", NOT_RUN, "found-value-not-reported", (Node("n4", "HV04"),)),
    ("volume-direct-access", FAILED, "found-access-paused",
     (replace(ACCESSES[1], state=AccessState.PAUSED, reason="FileSystemTiering"),)),
]  # fmt: skip
"""The test, its result and message, and the changed items of the good cluster."""

USUAL = [
    ("node-memory", (replace(N3, memory_mb=N3.memory_mb - 130),)),
    ("network-connections", TWO_LOCATIONS),
    ("network-connections", (FAR_FAST, FAR_ADAPTERS[1], replace(N3, site="Utrecht"))),
    ("network-count", TWO_LOCATIONS),
    ("network-subnets", every((LAN, FAST), subnet="fe80::/64")),
    ("volume-direct-access",
     (replace(ACCESSES[1], state=AccessState.BLOCK_REDIRECTED, reason="StorageSpaceNotAttached"),)),
    ("quorum-witness-state", (replace(WITNESS_DISK, capacity_mb=478),)),
    ("quorum-witness-place", (SHARE,)),
    ("core-resources", addresses("core", ResourceState.ONLINE, ResourceState.OFFLINE)),
    ("role-states",
     (replace(WEB, state=RoleState.PARTIAL), *addresses("web", ResourceState.ONLINE, ResourceState.OFFLINE))),
    ("drain-on-shutdown", ()),
    ("machine-switch-types", every(OFFERS, local_switches=("Production",))),
    ("machine-macs", (replace(WEB_VM, adapters=(CARD,)), replace(DB_VM, adapters=(replace(CARD, vlan=7),)))),
    ("machine-tpm", every((WEB_VM, *OFFERS), tpm_certificates=("A", "B"))),
    ("machine-processors", (replace(WEB_VM, cpus=32),)),
    ("machine-witness", (SHARE,)),
]  # fmt: skip
"""The test, and items that are no fault in a Windows cluster."""
