"""Records changes of rights and settings, with the values before and after, wherever they are made.

It receives the signals of the tables in `RECORDED`. `QuerySet.update` and `bulk_create` send none.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.apps import apps
from django.db.models import Field, Model
from django.db.models.signals import m2m_changed, post_save, pre_delete, pre_save
from django.utils import translation

from clusters.audit import entries, origin
from clusters.domain.audit.entry import time_text
from clusters.domain.audit.events import AuditEvent
from clusters.domain.values.registries import Registration
from clusters.extending import on
from clusters.models import Cluster, LimitedPermission

BEFORE = "_audit_before"
IS_LOADED = "_audit_is_loaded"
RIGHTS_OF_USERS = frozenset({"is_superuser", "is_staff", "is_active"})


@dataclass(frozen=True, slots=True)
class Watch:
    """How the changes of a table are recorded. Of `hidden` fields, only the name is recorded. Each is a list of words.

    Without `shown`, all fields are shown that are not hidden.
    """

    event: AuditEvent
    kind: str
    shown: str = ""
    hidden: str = ""


RECORDED = {
    "auth.User": Watch(
        AuditEvent.ACCOUNT_CHANGED, "account", "username email is_superuser is_staff is_active", "password"
    ),
    "auth.Group": Watch(AuditEvent.RIGHTS_CHANGED, "group"),
    "clusters.Grant": Watch(AuditEvent.RIGHTS_CHANGED, "permission"),
    "clusters.GroupGrant": Watch(AuditEvent.RIGHTS_CHANGED, "permission of a group"),
    "clusters.LimitedPermission": Watch(
        AuditEvent.RIGHTS_CHANGED,
        "limited permission",
        "user group cluster limit_kind limit_value action_set actions expires_at",
    ),
    "clusters.DirectoryGroup": Watch(AuditEvent.RIGHTS_CHANGED, "mapped group"),
    "clusters.ApiToken": Watch(AuditEvent.TOKEN_CHANGED, "token", "owner scopes clusters networks expires_at"),
    "clusters.Program": Watch(AuditEvent.ACCOUNT_CHANGED, "program", "description"),
    "clusters.Cluster": Watch(
        AuditEvent.CLUSTER_CHANGED, "cluster", "name backend time_zone description enabled", "options"
    ),
    "clusters.Credential": Watch(AuditEvent.CLUSTER_CHANGED, "credential", "name fingerprint", "ciphertext"),
    "clusters.AlertAddress": Watch(
        AuditEvent.SETTING_CHANGED,
        "alert address",
        "name service shown least_level all_clusters language",
        "ciphertext",
    ),
    "clusters.AlertRule": Watch(AuditEvent.SETTING_CHANGED, "alert rule"),
    "clusters.QuietHours": Watch(AuditEvent.SETTING_CHANGED, "quiet hours"),
    "clusters.Silence": Watch(AuditEvent.SETTING_CHANGED, "silence", "node begins_at ends_at reason"),
    "clusters.KeptFinding": Watch(AuditEvent.SETTING_CHANGED, "kept finding", "kind reason until kept_by_name"),
    "clusters.Wall": Watch(AuditEvent.SETTING_CHANGED, "wall"),
    "clusters.Screen": Watch(AuditEvent.SETTING_CHANGED, "screen of a wall", "name wall"),
    "clusters.AuditReceiver": Watch(
        AuditEvent.SETTING_CHANGED, "audit receiver", "name format host port", "path authority"
    ),
}
NAMES = {"ciphertext": "secret", "tier": "permission", "user_permissions": "permissions"}


def receivers() -> Iterator[Registration]:
    """Yield the receivers for the signals of all these tables."""
    for model in apps.get_models():
        if model._meta.label in RECORDED:
            yield on(pre_save, _remember, sender=model)
            yield on(post_save, _saved, sender=model)
            yield on(pre_delete, _deleted, sender=model)
            for field in model._meta.many_to_many:
                yield on(m2m_changed, _members_changed, sender=field.remote_field.through)


def record_change(row: Model, change: str, details: Mapping[str, object], event: AuditEvent | None = None) -> None:
    """Record what the user of the request has done with a row of one of these tables."""
    watch = RECORDED[row._meta.label]
    user = origin.current().user()
    cluster = row if isinstance(row, Cluster) else getattr(row, "cluster", None)
    details = {"object": watch.kind, "change": change, **details}
    slug = cluster.slug if cluster else ""
    with translation.override("en"):  # the same subject, whatever language the person uses
        subject = row.audit_subject if isinstance(row, LimitedPermission) else str(row)
    entries.store(entries.compose(event or watch.event, entries.name_of(user), "", subject, slug, details))


def _fields(row: Model) -> list[Field[Any, Any]]:
    watch = RECORDED[row._meta.label]
    names = f"{watch.shown} {watch.hidden}".split()
    return [f for f in row._meta.concrete_fields if (f.name in names if watch.shown else not f.primary_key)]


def _is_hidden(row: Model, field: Field[Any, Any]) -> bool:
    return field.name in RECORDED[row._meta.label].hidden.split()


def _remember(
    sender: type[Model], instance: Model, raw: bool, update_fields: Collection[str] | None, **also: Any
) -> None:
    names = {name for field in _fields(instance) for name in (field.name, field.attname)}
    may_differ = not raw and instance.pk is not None and (update_fields is None or not names.isdisjoint(update_fields))
    stored = sender._default_manager.filter(pk=instance.pk).first() if may_differ else None
    vars(instance).update({BEFORE: stored, IS_LOADED: raw})


def _saved(sender: type[Model], instance: Model, created: bool, raw: bool, **also: Any) -> None:
    before = vars(instance).pop(BEFORE, None)
    if created and not raw:
        record_change(instance, "added", {"after": _texts(instance, _fields(instance))}, _event(instance, None))
    elif before and not _is_new_hash(instance, also["update_fields"]):
        after = sender._default_manager.get(pk=instance.pk)  # as stored: `update_fields` may leave changes out
        if changed := [f for f in _fields(after) if f.value_from_object(before) != f.value_from_object(after)]:
            details = {"before": _texts(before, changed), "after": _texts(after, changed)}
            details["replaced"] = [name for f in changed if _is_hidden(after, f) for name in _names(f, before, after)]
            stated = {name: texts for name, texts in details.items() if texts}
            record_change(after, "changed", stated, _event(after, changed))


def _is_new_hash(row: Any, update_fields: Collection[str] | None) -> bool:
    """Return whether Django has stored the same password with a stronger hash, as it does at a sign-in."""
    return set(update_fields or ()) == {"password"} and row._password is None and row.has_usable_password()


def _event(row: Model, changed: Collection[Field[Any, Any]] | None) -> AuditEvent | None:
    """Return the event for a new superuser, and for changed flags of a user. Otherwise the table decides."""
    if changed is None:
        return AuditEvent.RIGHTS_CHANGED if getattr(row, "is_superuser", False) else None
    return AuditEvent.RIGHTS_CHANGED if any(field.name in RIGHTS_OF_USERS for field in changed) else None


def _deleted(instance: Model, **also: Any) -> None:
    # Memberships are deleted with their user or group, without a signal.
    related = {name: getattr(instance, name, None) for name in ("groups", "user_set")}
    members = [f"{'group' if name == 'groups' else 'member'}: {row}" for name, rows in related.items() if rows
               for row in rows.all()]  # fmt: skip
    record_change(instance, "removed", {"before": [*_texts(instance, _fields(instance)), *members]})


def _members_changed(
    sender: type[Model], instance: Model, action: str, reverse: bool, model: type[Model], pk_set: Any, **also: Any
) -> None:
    """Record the list of each row whose list has changed, from whichever side that was done."""
    if vars(instance).get(IS_LOADED) or pk_set == set():  # `loaddata` brings its own audit log
        return
    owner = model if reverse else instance._meta.model
    field = next(field for field in owner._meta.many_to_many if field.remote_field.through is sender)
    if action.startswith("pre_"):
        chosen = {field.name: instance} if pk_set is None else {"pk__in": pk_set}
        rows = owner._default_manager.filter(**chosen) if reverse else [instance]
        vars(instance)[BEFORE] = [(row, _members(row, field.name)) for row in rows]
        return
    event = AuditEvent.RIGHTS_CHANGED if owner._meta.app_label == "auth" else None
    for row, before in vars(instance).pop(BEFORE, None) or ():
        if (after := _members(row, field.name)) != before:
            differences = {"added": sorted(after - before), "removed": sorted(before - after)}
            details = {"list": NAMES.get(field.name, field.name), "before": sorted(before), "after": sorted(after)}
            record_change(row, "changed", details | {name: part for name, part in differences.items() if part}, event)


def _members(row: Model, name: str) -> set[str]:
    return {str(member) for member in getattr(row, name).filter()}  # `all` may return what was read before


def _texts(row: Model, fields: Collection[Field[Any, Any]]) -> list[str]:
    shown = (field for field in fields if not _is_hidden(row, field))
    return [f"{NAMES.get(field.name, field.name)}: {_text(row, field)}" for field in shown]


def _text(row: Model, field: Field[Any, Any]) -> str:
    value = getattr(row, field.name)
    if field.name == "tier":
        return "operator" if int(value) > 1 else "reader"
    if field.name == "clusters" and value:  # a token has their ids
        value = list(Cluster.objects.filter(pk__in=value).values_list("slug", flat=True))
    match value:
        case None:
            return "all" if field.name in ("cluster", "clusters") else "-"
        case bool():
            return "yes" if value else "no"
        case datetime():
            return time_text(value)
        case list() | tuple():
            return ", ".join(map(str, value)) or "-"
    return str(value) or "-"


def _names(field: Field[Any, Any], before: Model, after: Model) -> list[str]:
    """Return the name of a hidden field, or those of its changed options."""
    old = field.value_from_object(before)
    new = field.value_from_object(after)
    if isinstance(old, dict) and isinstance(new, dict):
        return sorted(name for name in {*old, *new} if old.get(name) != new.get(name))
    return [NAMES.get(field.name, field.name)]
