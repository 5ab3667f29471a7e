"""Ends stored operations, and tells the audit log."""

from django.db.models import QuerySet
from django.dispatch import Signal

from clusters.models import Operation

operation_ended = Signal()
"""Sent with `operation` in the transaction that ends it."""


def end_operations(rows: QuerySet[Operation], **fields: object) -> None:
    """Store the result in these operations. The caller has locked the ledger."""
    ended = list(rows.select_related("cluster"))
    rows.update(**fields)
    for operation in ended:
        vars(operation).update(fields)
        operation_ended.send(Operation, operation=operation)
