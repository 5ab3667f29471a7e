"""The parents of differencing disks. Reading them opens each file, so a node is asked only for a reason."""

import re
from collections.abc import Collection, Iterator
from datetime import datetime, timedelta

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.shares import MAX_PATH
from clusters.domain.values.item_copies import updated
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.items import VirtualMachine

READABLE = re.compile(r".:.*\.a?vhdx?", re.IGNORECASE)
MAX_AGE = timedelta(hours=24)
COLLECT_SECONDS = 60.0  # for more new disks, as during a backup


class ParentDisks:
    """Paths are kept in small letters."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._parents: dict[str, str] = {}
        self._failed: set[str] = set()
        self._due: dict[str, dict[str, str]] = {}  # by host and path: the machine
        self._read_at: dict[str, datetime] = {}

    def plan(self, answer: TableAnswer) -> None:
        """Plan a read if the reply has new disks."""
        is_first = answer.host not in self._read_at
        is_old = is_first or answer.at - self._read_at[answer.host] > MAX_AGE
        paths = {row.lookup("Path"): row.guid("VMId") for row in answer.records("drives")}
        due = {
            path: machine
            for path, machine in paths.items()
            if READABLE.fullmatch(path) and (is_old or path not in self._parents)
        }
        if due:
            self._due.setdefault(answer.host, {}).update(due)
            self._facts.plan_on(self._facts.node_id(answer.host), Part.PARENTS, 0.0 if is_first else COLLECT_SECONDS)

    def take(self, answer: TableAnswer) -> Collection[str]:
        """Keep the parents, and return the machines that were waiting for them."""
        self._read_at[answer.host] = answer.at
        self._parents |= {row.lookup("Path"): row.text("ParentPath", MAX_PATH) for row in answer.records("parents")}
        return self._due.pop(answer.host, {}).values() if answer.is_complete("parents") else self.miss(answer.host)

    def miss(self, host: str) -> Collection[str]:
        due = self._due.pop(host, {})
        self._failed |= due.keys() - self._parents.keys()
        return due.values()

    def with_parents(self, machine: VirtualMachine) -> VirtualMachine:
        """Return the machine with its parents in other folders. Until its disks are read, it keeps the former ones."""
        paths = [disk.path for disk in machine.disks if READABLE.fullmatch(disk.path)]
        unread = [path for path in paths if path.casefold() not in self._parents]
        parents = [parent for path in paths for parent in self._chain(path)]
        others = tuple(node for node in self._facts.nodes if node != machine.owner) if unread else ()
        failed = (path for path in unread if path.casefold() in self._failed)
        return updated(
            machine,
            parent_disks=tuple(dict.fromkeys((*parents, *machine.parent_disks) if unread else parents)),
            unmet_needs=tuple(UnmetNeed(path, NeedKind.PARENTS, Shortfall.UNREAD, others) for path in failed),
        )

    def _chain(self, path: str) -> Iterator[str]:
        seen = [path.casefold()]
        while (parent := self._parents.get(seen[-1])) and parent.casefold() not in seen:
            seen.append(parent.casefold())
            if seen[-1].rpartition("\\")[0] != seen[0].rpartition("\\")[0]:
                yield parent
