"""Virtual disks with their layouts and cluster disks, and their repairs."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.pools import meanings
from clustermgr.backends.windows.state.pools.identities import identified, resources_by_id, storage_id
from clustermgr.backends.windows.state.records import MB, Record
from clusters.domain.items import Disk
from clusters.domain.pools.items import PoolVirtualDisk, StorageJob
from clusters.domain.pools.states import FaultDomain, Resiliency, StorageStatus

MAX_COPIES = 100
MAX_BYTES = MAX_DISK_MB * MB
NESTED = frozenset({(Resiliency.MIRROR, 4), (Resiliency.PARITY, 2)})  # with the number of copies
WEAKEST_FIRST = (FaultDomain.UNKNOWN, *FaultDomain)


def virtual_disks(answer: TableAnswer, pools: Mapping[str, str], disks: Sequence[Disk]) -> Iterator[PoolVirtualDisk]:
    """`pools` has the ids of the items, by those in the tables."""
    resources = resources_by_id(answer)
    known = {disk.id for disk in disks}
    for identity, row in identified(answer.records("spaces")):
        name = row.text("FriendlyName") or identity
        status = meanings.status_of(row)
        is_by_policy = meanings.BY_POLICY.of(row.raw("DetachedReason"))
        volume = PoolVirtualDisk(
            identity,
            name,
            pool=pools.get(storage_id(row, "ParentId"), ""),
            disk=resources[identity] if resources.get(identity) in known else _named_after(name, disks),
            health=meanings.health_of(row),
            status=status,
            is_detached_on_purpose=is_by_policy and StorageStatus.DETACHED in status,
            size_mb=row.megabytes("Size", MAX_DISK_MB),
            footprint_mb=row.megabytes("FootprintOnPool", MAX_DISK_MB),
        )
        tiers = [tier for tier in answer.records("tiers") if storage_id(tier, "ParentId") == identity]
        yield _with_layout(volume, tiers if tiers and answer.is_complete("tiers") else [row])


def _named_after(name: str, disks: Sequence[Disk]) -> str:
    """Windows names the resource "Cluster Virtual Disk (name)", in its language."""
    found = [disk.id for disk in disks if disk.name == name or disk.name.endswith(f"({name})")]
    return found[0] if len(found) == 1 else ""


def _with_layout(volume: PoolVirtualDisk, tiers: Sequence[Record]) -> PoolVirtualDisk:
    kinds = [meanings.RESILIENCY.of(tier.raw("ResiliencySettingName")) for tier in tiers]
    copies = [tier.number("NumberOfDataCopies", MAX_COPIES) for tier in tiers]
    domains = (meanings.FAULT_DOMAIN.of(tier.raw("FaultDomainAwareness")) for tier in tiers)
    return replace(
        volume,
        resiliency=_combined(set(kinds)),
        copies=_least(copies),
        redundancy=_least([tier.number("PhysicalDiskRedundancy", MAX_COPIES) for tier in tiers]),
        is_nested=NESTED.issuperset(zip(kinds, copies, strict=True)),
        fault_domain=min(domains, key=WEAKEST_FIRST.index),
    )


def _combined(kinds: set[Resiliency]) -> Resiliency:
    if kinds == {Resiliency.MIRROR, Resiliency.PARITY}:
        return Resiliency.MIRROR_AND_PARITY
    return next(iter(kinds)) if len(kinds) == 1 else Resiliency.UNKNOWN


def _least(numbers: Sequence[int | None]) -> int | None:
    return None if None in numbers else min(number or 0 for number in numbers)


def storage_jobs(answer: TableAnswer, volumes: Sequence[PoolVirtualDisk], usual_pool: str) -> Iterator[StorageJob]:
    """Only the name of a job says what it is for: "volume-Repair". In older versions it is just "Repair"."""
    by_name = {volume.name: volume for volume in volumes}
    for identity, row in identified(answer.records("repairs")):
        if state := meanings.JOB_STATE.of(row.raw("JobState")):
            volume = by_name.get(row.text("Name").rpartition("-")[0])
            yield StorageJob(
                identity,
                row.text("Name") or identity,
                pool=volume.pool if volume else usual_pool,
                virtual_disk=volume.id if volume else "",
                state=state,
                bytes_done=row.number("BytesProcessed", MAX_BYTES),
                bytes_total=row.number("BytesTotal", MAX_BYTES),
            )
