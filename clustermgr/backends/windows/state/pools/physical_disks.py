"""The physical disks of pools, and the faults that the Health Service reports."""

from collections.abc import Iterator, Mapping

from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.pools import meanings
from clustermgr.backends.windows.state.pools.identities import identified, storage_id
from clustermgr.backends.windows.state.records import Record, safe_text
from clusters.domain.messages import Message, say
from clusters.domain.pools.items import PhysicalDisk

MAX_FAULTS = 50


def physical_disks(facts: Facts, answer: TableAnswer, pools: Mapping[str, str]) -> Iterator[PhysicalDisk]:
    for identity, row in identified(answer.records("physical")):
        old = facts.draft.find(PhysicalDisk, identity) or PhysicalDisk(identity, identity)
        yield PhysicalDisk(
            identity,
            row.text("FriendlyName").strip() or old.name,
            pool=pools.get(storage_id(row, "ParentId"), ""),
            node=_node(facts, row, old),
            serial=row.text("SerialNumber").strip() or old.serial,
            location=row.text("PhysicalLocation").strip() or old.location,
            media=meanings.MEDIA.of(row.raw("MediaType")),
            usage=meanings.USAGE.of(row.raw("Usage")),
            health=meanings.health_of(row),
            status=meanings.status_of(row),
            size_mb=row.megabytes("Size", MAX_DISK_MB) or old.size_mb,
        )


def _node(facts: Facts, row: Record, old: PhysicalDisk) -> str:
    """A lost disk is connected to no node, and keeps its last one. One in a shared enclosure belongs to none."""
    if not row.texts("Nodes"):
        return old.node if old.node in facts.nodes else ""
    nodes = facts.node_ids(row.texts("Nodes"))
    return nodes[0] if len(nodes) == 1 else ""


def faults_in(answer: TableAnswer) -> tuple[Message, ...]:
    if reason := answer.problem("faults"):
        return (say("windows-table-failed", node=answer.first("begin").text("Node"), data="faults", reason=reason),)
    texts = sorted({_fault_text(row) for row in answer.records("faults")})
    return tuple(say("windows-pool-fault", text=text) for text in texts[:MAX_FAULTS])


def _fault_text(row: Record) -> str:
    subject = f"{row.text('FaultingObjectDescription')} {row.text('FaultingObjectLocation')}".strip()
    advice = safe_text(" ".join(row.texts("RecommendedActions")))
    return " ".join(filter(None, (subject and f"{subject}:", row.text("Reason"), advice)))
