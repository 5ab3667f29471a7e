"""The notifications of WMI (`MSCluster_Event`) that follow from changed rows. They have names, not ids."""

from collections.abc import Iterator, Sequence

from tests.winlab.tables.columns import ROW, Row, Rows
from tests.winlab.tables.groups import Group, Member

CLUSTER, NODE, GROUP, RESOURCE, NETWORK, INTERFACE, REGISTRY, QUORUM = 1, 2, 3, 4, 6, 7, 8, 9
STATE_CHANGES = {NODE: 0x1, RESOURCE: 0x100, GROUP: 0x1000, NETWORK: 0x100000, INTERFACE: 0x1000000}
"""By type of object: its CLUSTER_CHANGE of clusapi.h. The next three bits are: deleted, added, property."""
DELETED, ADDED, PROPERTY = 2, 4, 8
OTHER_CHANGES = {CLUSTER: 0x40000000, REGISTRY: 0x40, QUORUM: 0x10000000}
OF_THE_STATE = ("State", "OwnerNode")


def notification(kind: int, name: str, change: int = 1, **values: object) -> Row:
    return ROW["events"](kind, 1, OTHER_CHANGES.get(kind) or STATE_CHANGES[kind] * change, name, **values)


def of_rows(kind: int, before: Rows, after: Rows) -> Iterator[Row]:
    old, new = ({row.Id: row for row in rows or ()} for rows in (before, after))
    for identity in old | new:
        yield from of_row(kind, old.get(identity), new.get(identity))


def of_row(kind: int, before: Row | None, after: Row | None) -> Iterator[Row]:
    if before is None or after is None:
        yield notification(kind, (before or after).Name, DELETED if before else ADDED)
        return
    changed = [name for name, old, new in zip(after._fields, before, after, strict=True) if _differs(name, old, new)]
    if any(name in OF_THE_STATE for name in changed):
        node, group = getattr(after, "OwnerNode", None), getattr(after, "OwnerGroup", None)
        yield notification(kind, after.Name, EventNewState=after.State, EventNode=node, EventGroup=group)
    # Only a change of its state says which group a resource is in.
    yield from (notification(kind, after.Name, PROPERTY) for n in changed if n not in OF_THE_STATE)


def of_group(before: Group | None, after: Group | None) -> Iterator[Row]:
    old, new = (_by_id(group.members if group else ()) for group in (before, after))
    for identity in old | new:
        was, now = old.get(identity), new.get(identity)
        if was != now:
            yield from of_row(RESOURCE, was and was.row, now and now.row)
            if was and now and (was.parameters, was.unlisted) != (now.parameters, now.unlisted):
                yield notification(RESOURCE, now.row.Name, PROPERTY)
    yield from of_row(GROUP, before and before.row, after and after.row)
    if before and after and before.unlisted != after.unlisted:
        yield notification(GROUP, after.row.Name, PROPERTY)


def _by_id(members: Sequence[Member]) -> dict[str, Member]:
    return {member.row.Id: member for member in members}


def _differs(column: str, old: object, new: object) -> bool:
    """The progress of a move raises no notification."""
    return int(old) >> 32 != int(new) >> 32 if column == "ResourceSpecificData1" else old != new
