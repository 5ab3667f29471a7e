"""The ids of storage objects, and their cluster resources."""

from collections.abc import Collection, Iterable, Iterator
from uuid import NAMESPACE_OID, UUID, uuid5

from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.records import Record

NO_IDS = ("", str(UUID(int=0)))


def storage_id(row: Record, column: str = "Id") -> str:
    """Return a GUID, also for an id of another form; "" if there is none."""
    text = row.lookup(column)
    return row.guid(column) or (text and str(uuid5(NAMESPACE_OID, ascii(text))))


def identified(rows: Iterable[Record]) -> Iterator[tuple[str, Record]]:
    """Return each row with an id of its own: a missing or repeated one must not hide an unhealthy object."""
    used = {""}
    for place, row in enumerate(rows):
        identity = storage_id(row)
        yield f"row-{place}" if identity in used else identity, row
        used.add(identity)


def resources_by_id(answer: TableAnswer) -> dict[str, str]:
    """Return the ids of cluster resources, by those of their pools and virtual disks."""
    return {
        storage_id(row): row.guid("ResourceId") for row in answer.records("pooled") if storage_id(row) not in NO_IDS
    }


def pool_ids(answer: TableAnswer, resources: Collection[str]) -> dict[str, str]:
    """Return the ids of the items by those in the tables. A pool without a known resource keeps its own."""
    pools = [storage_id(row) for row in answer.records("pools")]
    if len(pools) == len(resources) == 1:
        return dict(zip(pools, resources, strict=True))
    linked = resources_by_id(answer)
    return {pool: linked[pool] if linked.get(pool, "") in resources else pool or "pool" for pool in pools}
