"""Dialogs that are shown again with the answers that were entered."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from django.http import QueryDict

from clusters.presenters.actions.dialog import Dialog
from clusters.presenters.actions.fields import Field, in_order

Entered = Mapping[str, Sequence[str]]
"""The posted values by field name. Browsers do not send check boxes that are not selected."""


def refill(dialog: Dialog, entered: Entered) -> Dialog:
    """Return the dialog with the answers that were entered, without the password."""
    return replace(
        dialog,
        fields=tuple(_filled(field, entered.get(field.name, ())) for field in dialog.fields),
        reason=_last(entered.get("reason", ())),
        typed_name=_last(entered.get("typed", ())),
    )


def prefill(dialog: Dialog, answers: Entered) -> Dialog:
    """Return the dialog with the answers that a link contains. All other fields stay as they are."""
    return replace(dialog, fields=prefilled(dialog.fields, answers))


def prefilled(fields: Sequence[Field], answers: Entered) -> tuple[Field, ...]:
    return tuple(_filled(field, answers[field.name]) if field.name in answers else field for field in fields)


def preselected(fields: Sequence[Field]) -> QueryDict:
    """Return what a browser posts if the user changes none of the fields."""
    posted = QueryDict(mutable=True)
    for field in fields:
        values = [option.value for option in field.options if option.selected]
        if field.widget == "select" and not values:
            values = [option.value for option in field.options if not option.refused][:1]
        posted.setlist(field.name, values if field.options else [field.value])
    return posted


def reordered(entered: Entered) -> Entered:
    """Return the answers after Up or Down in an ordered list, for browsers without scripts."""
    step = -1 if "up" in entered else 1
    node = _last(entered.get("up", entered.get("down", ())))
    return {name: _moved(values, node, step) for name, values in entered.items()}


def _moved(values: Sequence[str], node: str, step: int) -> Sequence[str]:
    if node not in values or not 0 <= values.index(node) + step < len(values):
        return values
    position = values.index(node)
    changed = list(values)
    changed[position], changed[position + step] = changed[position + step], changed[position]
    return changed


def _filled(field: Field, values: Sequence[str]) -> Field:
    if field.options and (values or field.widget in ("several", "ordered")):
        options = tuple(
            replace(option, selected=option.value in values and not option.refused) for option in field.options
        )
        return replace(field, options=in_order(options, values) if field.widget == "ordered" else options)
    return replace(field, value=_last(values)) if values or field.widget == "flag" else field


def _last(values: Sequence[str]) -> str:
    return values[-1] if values else ""
