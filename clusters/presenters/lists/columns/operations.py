"""The columns of the list of operations."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.models import Operation
from clusters.presenters.lists.definition import Cell, Column, Width
from clusters.presenters.words import states
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, subject_name
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence


def _operation(operation: Operation, names: Names) -> Cell:
    return Cell(operation_label(operation.action, operation.command), "name", "clipboard-list")


def _progress(operation: Operation, names: Names) -> str:
    return "" if operation.progress is None else _("%(percent)s %%") % {"percent": operation.progress}


OPERATION_COLUMNS = (
    Column(
        "action",
        lazy("Operation"),
        _operation,
        ("action", "-id"),
        "name",
        width=Width("minmax(150px, 220px)", dutch="minmax(130px, 200px)"),
    ),
    Column(
        "subject",
        lazy("Object"),
        subject_name,
        ("subject_name", "-id"),
        "cell-node",
        width=Width("minmax(130px, 0.8fr)"),
    ),
    Column(
        "status",
        lazy("Status"),
        lambda row, names: states.mark(states.OPERATION, row.status),
        ("status", "-id"),
        "cell-state",
        width=Width("112px", dutch="122px"),
    ),
    Column(
        "information",
        lazy("Information"),
        lambda row, names: sentence(row.message, names),
        (),
        "info",
        width=Width("minmax(170px, 2fr)"),
    ),
    Column(
        "who",
        lazy("Requested by"),
        lambda row, names: requester(row),
        ("requested_by_name", "-id"),
        width=Width("minmax(104px, 1fr)", dutch="minmax(134px, 1fr)"),
    ),
    Column(
        "at",
        lazy("Requested"),
        lambda row, names: Cell(at=row.requested_at, show="wall"),
        ("-id",),
        width=Width("128px"),
    ),
    Column("progress", lazy("Progress"), _progress, (), "num", width=Width("76px", dutch="94px")),
)
