"""Keeps the pools current, and says when their health is not known."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.windows.reads import OF_POOLS, Part, Read
from clustermgr.backends.windows.state.answers import TableAnswer, node_id
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import POOL, POOL_TYPE
from clustermgr.backends.windows.state.plans import SOON_SECONDS
from clustermgr.backends.windows.state.pools.identities import pool_ids, resources_by_id, storage_id
from clustermgr.backends.windows.state.pools.meanings import health_of, status_of
from clustermgr.backends.windows.state.pools.physical_disks import faults_in, physical_disks
from clustermgr.backends.windows.state.pools.virtual_disks import storage_jobs, virtual_disks
from clustermgr.backends.windows.state.records import Record
from clustermgr.backends.windows.state.resources import error_of, state_of
from clusters.domain.editing.disk_changes import WORKING
from clusters.domain.items import Disk, Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob, StoragePool
from clusters.domain.states import ResourceState

BEING_READ = say("windows-pool-being-read")
NOT_LISTED = say("windows-pool-not-listed")
NEEDED = {Part.POOLS: ("pools", "spaces", "repairs"), Part.POOL_DISKS: ("physical",)}
"""The first table of each part must have rows."""
SUBJECTS = {Part.POOLS: "pools", Part.POOL_DISKS: "physical-disks"}
UNHEALTHY_SECONDS = 60.0  # between reads of the physical disks while a virtual disk is not healthy


class PoolMirror:
    """A reply counts only until a node leaves, returns, or is paused or resumed. Stored health never counts."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._resources: dict[str, StoragePool] = {}
        self._answers: dict[Part, TableAnswer] = {}  # the last complete ones
        self._unread = dict.fromkeys(OF_POOLS, BEING_READ)
        self._situation: object = None
        self._changed = 0  # the order of the read that showed this situation first
        self._at: datetime | None = None

    def take(self, answer: TableAnswer, *, has_other_resources: bool) -> None:
        part = answer.read.part
        self._at = answer.at
        if has_other_resources:
            self._resources = {pool.id: pool for pool in _resources(self._facts)}
            self._follow_situation(answer.order)
            self._update()
        elif part in OF_POOLS and self._is_expected():
            self._keep(answer)
            self._update()
        elif part is Part.STORAGE and self._is_expected():  # it follows each change of a cluster disk
            self._facts.plans.add(Read(Part.POOLS))

    def miss(self, read: Read, reason: Message) -> None:
        """Without a reason the read was given up, and the observer does not repeat it."""
        if self._is_expected():
            self._unread[read.part] = reason or BEING_READ
            if not reason:
                self._facts.plans.add(read, SOON_SECONDS)
            self._update()

    def _is_expected(self) -> bool:
        return bool(self._resources or self._facts.setting("S2DEnabled").is_on("Value"))

    def _follow_situation(self, order: int) -> None:
        if not self._is_expected():
            self._answers = {}
            self._situation = None
            return
        nodes = {node.id: (node.state, node.drain) for node in self._facts.draft.all(Node)}
        situation = nodes, {pool.id: pool.state for pool in self._resources.values()}
        if situation != self._situation:
            self._situation = situation
            self._changed = order
            for part in OF_POOLS:
                self._unread[part] = self._unread[part] or BEING_READ
                self._facts.plans.add(Read(part))

    def _keep(self, answer: TableAnswer) -> None:
        facts = self._facts
        part = answer.read.part
        before = self._answers.get(part)
        if before and before.order > answer.order:
            return
        self._unread[part] = _lack(answer) or _missing_volumes(facts, answer)
        if self._unread[part]:
            return
        self._answers[part] = answer
        if answer.order < self._changed:
            self._unread[part] = BEING_READ
            facts.plans.add(answer.read)
        elif _states(answer.records("members")) != _states(facts.nodes.values()):
            self._unread[part] = BEING_READ
            facts.plans.add(Read(Part.CLUSTER), SOON_SECONDS)
            facts.plans.add(answer.read, SOON_SECONDS)
        if part is Part.POOLS and before and _health(before) != _health(answer):
            facts.plans.add(Read(Part.POOL_DISKS))

    def _update(self) -> None:
        draft = self._facts.draft
        pools = dict(self._resources)
        if answer := self._answers.get(Part.POOLS):
            ids = pool_ids(answer, pools)
            rows = {ids[storage_id(row)]: row for row in answer.records("pools")}
            pools = {identity: replace(pool, unread=NOT_LISTED) for identity, pool in pools.items()}
            pools |= {identity: self._with_health(identity, row) for identity, row in rows.items()}
            self._update_contents(answer, ids)
        elif not pools:
            for kind in (PoolVirtualDisk, PhysicalDisk, StorageJob):
                draft.keep_only(kind, ())
        draft.replace_all(StoragePool, map(self._with_reasons, pools.values()))

    def _update_contents(self, answer: TableAnswer, ids: Mapping[str, str]) -> None:
        draft = self._facts.draft
        volumes = list(virtual_disks(answer, ids, draft.all(Disk)))
        draft.replace_all(PoolVirtualDisk, volumes)
        draft.replace_all(StorageJob, storage_jobs(answer, volumes, min(ids.values())))
        if disks := self._answers.get(Part.POOL_DISKS):
            draft.replace_all(PhysicalDisk, physical_disks(self._facts, disks, ids))
        if not all(volume.is_healthy or volume.is_detached_on_purpose for volume in volumes):
            self._facts.plans.add(Read(Part.POOL_DISKS), UNHEALTHY_SECONDS)

    def _with_health(self, identity: str, row: Record) -> StoragePool:
        name = row.text("FriendlyName") or identity
        return replace(
            self._resources.get(identity) or StoragePool(identity, name, ResourceState.UNKNOWN),
            health=health_of(row),
            status=status_of(row),
            size_mb=row.megabytes("Size", MAX_DISK_MB),
            allocated_mb=row.megabytes("AllocatedSize", MAX_DISK_MB),
            is_read_only=bool(row.is_on("IsReadOnly")),
        )

    def _with_reasons(self, pool: StoragePool) -> StoragePool:
        old = self._facts.draft.find(StoragePool, pool.id) or pool
        unread = self._unread[Part.POOLS] or pool.unread
        # Physical disks are shown only when their pool has been read.
        drives_unread = self._unread[Part.POOL_DISKS] or (NOTHING if Part.POOLS in self._answers else unread)
        disks = self._answers.get(Part.POOL_DISKS)
        return replace(
            pool,
            faults=faults_in(disks) if disks else old.faults,
            unread=unread,
            drives_unread=drives_unread,
            unread_since=(old.unread_since or self._at) if unread or drives_unread else None,
        )


def _resources(facts: Facts) -> Iterator[StoragePool]:
    """Return the pools that are cluster resources, with the health that was seen last."""
    for group in (group for group in facts.groups.by_id.values() if group.type == POOL):
        for member in group.of_type(POOL_TYPE):
            state = state_of(member)
            yield replace(
                facts.draft.find(StoragePool, member.id) or StoragePool(member.id, member.id),
                name=member.row.text("Name") or member.id,
                state=state,
                owner=facts.node_id(group.row.text("OwnerNode")),
                information=error_of(member.row, state),
                unread=NOTHING,
            )


def _lack(answer: TableAnswer) -> Message:
    tables = NEEDED[answer.read.part]
    node = answer.first("begin").text("Node")
    subject = SUBJECTS[answer.read.part]
    if reason := next(filter(None, map(answer.problem, tables)), ""):
        return say("windows-table-failed", node=node, data=subject, reason=reason)
    is_whole = all(answer.is_complete(table) and not answer.is_unsupported(table) for table in tables)
    if is_whole and answer.records(tables[0]) and answer.records("members"):
        return NOTHING
    return say("windows-table-empty", node=node, data=subject)


def _missing_volumes(facts: Facts, answer: TableAnswer) -> Message:
    """Each cluster disk of a pool that is online must have its virtual disk."""
    disks = (facts.draft.find(Disk, resource) for resource in resources_by_id(answer).values())
    online = sum(disk is not None and disk.state in WORKING for disk in disks)
    return NOT_LISTED if online > len(answer.records("spaces")) else NOTHING


def _states(nodes: Iterable[Record]) -> dict[str, int]:
    return {node_id(row): row.code("State") for row in nodes}


def _health(answer: TableAnswer) -> object:
    rows = (*answer.records("pools"), *answer.records("spaces"))
    return {storage_id(row): (health_of(row), status_of(row)) for row in rows}
