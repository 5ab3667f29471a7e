"""Columns of the CSV file of operations that show what each operation changed: settings and owner node."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.commands.values import setting_text
from clusters.models import Change, Operation, Resource, Transition
from clusters.presenters.words.fields import VALUES, field_word, value_word
from clusters.presenters.words.names import Names
from clusters.presenters.words.references import field_with_names

NEW_OBJECTS = frozenset({"clusters.create-role", "clusters.add-resource", "clusters.add-share"})
"""Commands whose fields are all settings of a new object."""
REMOVALS = {"clusters.remove-role": ("type",), "clusters.remove-resource": ("type", "setting")}
"""Commands that remove an object: the settings that it had."""
OF_OBJECT = frozenset({"$", "role", "new_role"})
SET_DEPENDENCIES = "clusters.set-dependencies"
SET_CLOCK = "clusters.set-clock"

HEADS: tuple[Promise, ...] = (lazy("Settings"), lazy("From"), lazy("To"))
SETTINGS = {"action": "offline_action", "replacement": "replacement"}
"""Fields of commands that contain a single setting, with the name of the setting."""
OWNERS = ("owner", "current_host")
"""The fields with the owner node: of roles and disks, and of the cluster itself."""
NO_SETTINGS = frozenset({"$", "values", "target", *SETTINGS})
"""Fields of commands that are shown otherwise, or not at all."""


def with_moves(operations: QuerySet[Operation]) -> QuerySet[Operation]:
    """Return the operations, each with the owner nodes before and after it, in one query."""
    moves = Transition.objects.filter(
        cluster=OuterRef("cluster"), operation=OuterRef("pk"), key=OuterRef("subject"), what__in=OWNERS
    )
    return operations.annotate(
        moved_from=Subquery(moves.order_by("id").values("before")[:1]),
        moved_to=Subquery(moves.order_by("-id").values("after")[:1]),
    )


def cells(operation: Any, names: Names) -> tuple[str, str, str]:
    """Return the cells of an operation from `with_moves`."""
    command = operation.command if isinstance(operation.command, dict) else {}
    source = operation.moved_from or ""
    target = operation.moved_to or str(command.get("target") or "")
    return _settings(operation, command, names), names.get(source, source), names.get(target, target)


def _settings(operation: Operation, command: Mapping[str, Any], names: Names) -> str:
    before, after = _before_and_after(operation, command)
    if command.get("$") == SET_DEPENDENCIES:
        names = {**names, **_resource_names(operation, (*before.values(), *after.values()))}
    return ", ".join(
        f"{field_word(field)}: {_value_text(operation.subject_kind, field, before.get(field), names)}"
        f" → {_value_text(operation.subject_kind, field, value, names)}"
        if field in before
        else f"{field_word(field)}: {_value_text(operation.subject_kind, field, value, names)}"
        for field, value in after.items()
        if before.get(field) != value
    )


def _before_and_after(operation: Operation, command: Mapping[str, Any]) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the settings before and after the operation. Without former ones, the object is new."""
    tag = command.get("$")
    undo = operation.undo if isinstance(operation.undo, dict) else {}
    if tag == SET_CLOCK:
        return _former_values(operation, ("speed",), "cluster"), {"speed": setting_text(command.get("speed"))}
    if tag in NEW_OBJECTS:
        return {}, _settings_of_new_object(command)
    if tag in REMOVALS or undo.get("$") in NEW_OBJECTS:
        removed = _former_values(operation, REMOVALS[tag]) if tag in REMOVALS else _settings_of_new_object(undo)
        return removed, dict.fromkeys(removed, "")
    undo = undo if undo.get("$") == tag else {}
    before = _values(undo)
    after = _values(command)
    if undo:
        # These commands have the same fields, so those that differ are settings, such as the type of a witness.
        before |= {field: value for field, value in undo.items() if field not in NO_SETTINGS}
        after |= {field: value for field, value in command.items() if field in before and field not in NO_SETTINGS}
        after = {field: value for field, value in after.items() if value is not None}  # None: unchanged
    elif after:
        before = _former_values(operation, after)
    return before, after


def _settings_of_new_object(command: Mapping[str, Any]) -> dict[str, Any]:
    return {field: value for field, value in command.items() if field not in OF_OBJECT and value not in ("", None)}


def _resource_names(operation: Operation, lists: Iterable[str]) -> Names:
    """Return the names of resources by their id, also of those that were removed."""
    ids = {part for text in lists for part in str(text).split(",") if part}
    resources = Resource.objects.filter(cluster=operation.cluster_id, key__in=ids)
    return dict(resources.values_list("key", "name"))


def _former_values(operation: Operation, fields: Iterable[str], kind: str = "") -> dict[str, Any]:
    """Return the values of these fields from the history, as commands write them."""
    history = Change.objects.filter(
        cluster=operation.cluster_id, kind=kind or operation.subject_kind, key=operation.subject,
        recorded_at__lt=operation.requested_at,
    )  # fmt: skip
    stored = history.order_by("-seq").values_list("after", flat=True).first() or {}
    values = stored | dict(stored.get("properties") or ())
    return {field: setting_text(values[field]) for field in fields if field in values}


def _values(command: Mapping[str, Any]) -> dict[str, Any]:
    single = {setting: command[field] for field, setting in SETTINGS.items() if field in command}
    return dict(command.get("values") or ()) | single


def _value_text(kind: str, field: str, value: Any, names: Names) -> str:
    """Return the text of a value."""
    # Settings of a virtual machine belong to operations on its role, so the kind may differ.
    kind = kind if (kind, field) in VALUES else next((candidate for candidate, name in VALUES if name == field), kind)
    text = value_word(kind, field, str(value).lower() if isinstance(value, bool) else value)
    return field_with_names(field, text, names)
