"""The possible owners of virtual machines. A reply may have them for only some machines, so each row is kept."""

from clustermgr.backends.windows.state.answers import Rows, TableAnswer
from clustermgr.backends.windows.state.records import Record

TABLE = "owners"


class MachineOwners:
    """The newest row of each resource, with the order of its read."""

    def __init__(self) -> None:
        self._by_resource: dict[str, Rows] = {}

    def take(self, answer: TableAnswer) -> set[str]:
        """Keep the rows of a reply, and return the ids of the roles of those that say something new."""
        changed = set[str]()
        for row in answer.records(TABLE) if answer.is_complete(TABLE) else ():
            resource = row.guid("ResourceId")
            known = self._by_resource.get(resource)
            if known is None or known.order <= answer.order:
                self._by_resource[resource] = Rows(answer.order, [row])
                if known is None or known.records != [row]:
                    changed.add(row.guid("GroupId"))
        return changed

    def row_of(self, resource: str) -> Record | None:
        known = self._by_resource.get(resource)
        return known.records[0] if known else None

    def forget(self, resource: str) -> None:
        self._by_resource.pop(resource, None)
