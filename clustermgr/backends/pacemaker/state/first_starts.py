"""Finds clones that Pacemaker is about to start for the first time, such as a volume that was just added. Pure.

Pacemaker first looks for a new resource on every node, and for all resources when the cluster starts. It reports them
as stopped until their start begins, just like one that it will never start.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING, ResourceOperation
from clustermgr.backends.pacemaker.parsing.histories import NOT_RUNNING
from clustermgr.backends.pacemaker.parsing.monitor import Instance
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View

BEGINS_WITHIN = timedelta(minutes=2)
"""After the last probe. The start can wait for other actions, because each node runs only a few at a time."""


def is_start_expected(instance: Instance, chosen: ChosenView, node: str = "") -> bool:
    """Return whether the resource was only probed so far, and that just now: on that node (by name), or on all."""
    until, now = _expected_until(_operations(instance, chosen.view, node)), chosen.time
    return until is not None and now is not None and now < until


def has_not_failed_on(instance: Instance, node: str, view: View) -> bool:
    """Return whether a stopped resource was at most probed on that node (by name), or has stopped there in order."""
    return all(done.rc == 0 or _has_not_found(done) for done in _operations(instance, view, node))


def ends_of_waiting(view: View) -> Iterator[datetime | None]:
    """Yield the times at which `is_start_expected` changes although the cluster does not."""
    clones = (unit for unit in view.monitor.units if unit.kind in ("clone", "bundle"))
    for stopped in dict.fromkeys(member.id for unit in clones for member in unit.members if not member.nodes):
        yield from (_expected_until([operation]) for operation in view.cib.operations.get(stopped, ()))


def _operations(instance: Instance, view: View, node: str) -> list[ResourceOperation]:
    return [done for done in view.cib.operations.get(instance.id, ()) if node in ("", done.node)]


def _expected_until(operations: Sequence[ResourceOperation]) -> datetime | None:
    if not all(map(_has_not_found, operations)):
        return None
    return max((operation.at + BEGINS_WITHIN for operation in operations if operation.at), default=None)


def _has_not_found(operation: ResourceOperation) -> bool:
    is_probe = operation.task == "monitor" and not operation.is_recurring
    return is_probe and operation.rc in (int(NOT_RUNNING), RC_PENDING)
