"""Displayed names of fields, and texts of their values.

They are for tables that can contain any field, such as the changes of an operation. `vms` adds its own.
"""

from collections.abc import Callable, Mapping
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django_stubs_ext import StrPromise

from clusters.domain.values.registries import Registry
from clusters.presenters.words import actions, questions, replication, states, values
from clusters.presenters.words.catalogue.backups import BACKUP_STATES

Format = Callable[[Any], str]

FIELDS: Registry[str, StrPromise] = Registry(
    {
        "name": lazy("name"),
        "cluster": lazy("cluster"),
        "profile": lazy("profile"),
        "quorum_model": lazy("quorum model"),
        "has_quorum": lazy("has quorum"),
        "forced": lazy("forced"),
        "current_host": lazy("current host server"),
        "votes": lazy("votes"),
        "votes_needed": lazy("votes needed"),
        "votes_present": lazy("votes present"),
        "survives": lazy("nodes that can fail"),
        "state": lazy("state"),
        "status": lazy("status"),
        "health": lazy("health status"),
        "paused": lazy("paused"),
        "drain": lazy("drain"),
        "assigned_vote": lazy("assigned vote"),
        "current_vote": lazy("current vote"),
        "memory_mb": lazy("memory (MB)"),
        "memory_used_mb": lazy("memory in use (MB)"),
        "use": lazy("use"),
        "subnet": lazy("subnet"),
        "migration_rank": lazy("rank for live migration"),
        "metric": lazy("metric"),
        "automatic_metric": lazy("automatic metric"),
        "speed": lazy("speed"),
        "speed_mbit": lazy("speed (Mbit/s)"),
        "node": lazy("node"),
        "network": lazy("network"),
        "address": lazy("address"),
        "role": lazy("role"),
        "owner": lazy("owner"),
        "capacity_mb": lazy("capacity (MB)"),
        "used_mb": lazy("used (MB)"),
        "file_system": lazy("file system"),
        "unreachable_from": lazy("unreachable from"),
        "replacement": lazy("new disk"),
        "assigned_role": lazy("assigned to"),
        "new_name": lazy("name"),
        "path": lazy("path"),
        "disk": lazy("disk"),
        "reason": lazy("reason"),
        "why": lazy("reason"),
        "type": lazy("type"),
        "vote": lazy("vote"),
        "share": lazy("file share"),
        "account": lazy("storage account"),
        "voters": lazy("nodes with a vote"),
        "dynamic": lazy("dynamic quorum"),
        "disk_only": lazy("only the disk decides"),
        "networks": lazy("networks for live migration"),
        "checked_at": lazy("state recorded at"),
        "restart_action": lazy("response to failure"),
        "locked": lazy("locked"),
        "members": lazy("members"),
        "rule_type": lazy("rule"),
        "strength": lazy("strength"),
        "providers": lazy("dependencies"),
        "trigger": lazy("trigger"),
        "startup_delay_s": lazy("startup delay (s)"),
        "source": lazy("source"),
        "target": lazy("target"),
        "resource": lazy("resource"),
        "interface": lazy("network connection"),
        "by": lazy("by"),
        "since": lazy("since"),
        "priority": lazy("priority"),
        "preferred_owners": lazy("preferred owners"),
        "seq": lazy("number of the last change"),
        "gone": lazy("gone"),
        "power": lazy("power"),
        "offline_action": lazy("offline action"),
        "cpus": lazy("processors"),
        "heartbeat": lazy("heartbeat"),
        "migration": lazy("migration"),
        "guest_cluster": lazy("guest cluster"),
        "depends_on": lazy("depends on all of"),
        "depends_on_any": lazy("depends on one of"),
        "separate_monitor": lazy("separate Resource Monitor"),
        "read_only_properties": lazy("read-only properties"),
        "empty_sites": lazy("sites without nodes"),
        "updating": lazy("Cluster-Aware Updating"),
        "role_type": lazy("type"),
        "resource_type": lazy("type"),
        "runs": lazy("name or command"),
        "access_name": lazy("client access name"),
        "folder": lazy("folder"),
        "adapter": lazy("network adapter"),
        "shares": lazy("file shares"),
        "backup": lazy("backup"),
        "replication": lazy("replication"),
        "replication_mode": lazy("replication mode"),
        "replication_health": lazy("replication health"),
        "setting": lazy("setting"),
        "restarts": lazy("restarts"),
        "failovers": lazy("failovers"),
        "action": lazy("operation"),
        "subject_name": lazy("object"),
        "progress": lazy("progress"),
        "requested_by_name": lazy("requested by"),
        "token_name": lazy("token"),
        "requested_at": lazy("requested at"),
        "ended_at": lazy("ended at"),
        "returned_at": lazy("returned at"),
        "kind": lazy("kind"),
        "tried_steps": lazy("tried steps"),
        "dismissed": lazy("dismissed"),
        "names": lazy("hidden columns"),
        "key": lazy("key"),
        "what": lazy("what"),
        "before": lazy("before"),
        "after": lazy("after"),
        "cause": lazy("cause"),
        "at": lazy("at"),
        "level": lazy("level"),
        "code": lazy("event ID"),
        "text": lazy("text"),
        "user": lazy("user"),
        "group": lazy("group"),
        "expires_at": lazy("valid until"),
        "limit_kind": lazy("limit"),
        "limit_value": lazy("tag, or id of the machine or node"),
        "action_set": lazy("permitted actions"),
        "slug": lazy("name in the URL"),
        "backend": lazy("backend"),
        "options": lazy("options"),
        "time_zone": lazy("time zone"),
        "description": lazy("description"),
        "enabled": lazy("enabled"),
        "tier": lazy("right"),
        "slot": lazy("place"),
        "minute": lazy("minute"),
        "tries": lazy("tries"),
        "last_at": lazy("last attempt"),
        "asked_by": lazy("requested by"),
        "asked_at": lazy("requested at"),
        "answered_at": lazy("completed at"),
        "as_of": lazy("data version"),
        "answer": lazy("answer"),
        "commands": lazy("commands"),
        "rule": lazy("rule"),
        "highest_level": lazy("highest level"),
        "began_at": lazy("began at"),
        "cause_ended_at": lazy("cause ended at"),
        "changed_at": lazy("changed at"),
        "recorded_at": lazy("recorded at"),
        "times": lazy("times"),
        "summary": lazy("summary"),
        "acknowledged_by_name": lazy("acknowledged by"),
        "acknowledged_at": lazy("acknowledged at"),
        "note": lazy("note"),
        "count": lazy("count"),
        "minutes": lazy("minutes"),
        "hours": lazy("hours"),
        "seconds": lazy("seconds"),
    }
)
"""Names of fields. Other fields are shown by their name in the code."""


def field_word(field: str) -> str:
    """Return the displayed name of a field."""
    return values.word(FIELDS, field)


def value_word(kind: str, field: str, value: Any) -> str:
    """Return the displayed text of a value."""
    if value is None or value == "":
        return "–"
    return VALUES.get((kind, field), _plain)(value)


def text_from(table: Mapping[Any, Promise]) -> Format:
    """Return the formatter for values that have a text in the table."""
    by_text = {str(value): word for value, word in table.items()}
    return lambda value: values.word(by_text, str(value))


def state_from(table: Mapping[Any, states.Entry]) -> Format:
    """Return the formatter for values that are states."""
    return text_from({value: word for value, (_shape, _tone, word) in table.items()})


def _plain(value: Any) -> str:
    if value in ("true", "false"):  # the form in which transitions are stored
        return _("Yes") if value == "true" else _("No")
    return ", ".join(map(str, value)) if isinstance(value, list | tuple) else str(value)


STORAGE_HEALTH = {
    "healthy": lazy("Healthy"),
    "warning": lazy("Warning"),
    "unhealthy": lazy("Unhealthy"),
    "unknown": lazy("Unknown"),
}
VALUES: Registry[tuple[str, str], Format] = Registry(
    {
        ("cluster", "quorum_model"): text_from(values.QUORUM_MODELS),
        ("cluster", "speed"): lambda value: f"{float(value):g}×",
        ("node", "state"): state_from(states.NODE),
        ("node", "drain"): text_from(values.DRAINS),
        ("network", "state"): state_from(states.NETWORK),
        ("network", "use"): text_from(values.NETWORK_USES),
        ("interface", "state"): state_from(states.NETWORK),
        ("disk", "state"): state_from(states.DISK),
        ("disk", "use"): text_from(values.DISK_USES),
        ("pool", "state"): state_from(states.RESOURCE),
        **{(kind, "health"): text_from(STORAGE_HEALTH) for kind in ("pool", "virtual-disk", "physical-disk")},
        ("access", "state"): state_from(states.ACCESS),
        ("witness", "type"): text_from(values.WITNESSES),
        ("witness", "state"): state_from(states.RESOURCE),
        ("role", "type"): text_from(values.ROLE_TYPES),
        ("role", "state"): state_from(states.ROLE),
        ("role", "status"): state_from(states.ROLE),
        ("role", "priority"): text_from(values.PRIORITIES),
        ("role", "backup"): text_from(BACKUP_STATES),
        ("disk", "backup"): text_from(BACKUP_STATES),
        ("role", "replication_mode"): text_from(replication.MODES),
        ("role", "replication_health"): text_from(replication.HEALTH),
        ("resource", "type"): text_from(values.RESOURCE_TYPES),
        ("role", "role_type"): text_from(values.ROLE_TYPES),
        ("role", "resource_type"): lambda value: questions.choice_label("resource_type", str(value)),
        ("resource", "state"): state_from(states.RESOURCE),
        ("resource", "restart_action"): lambda value: questions.choice_label("restart_action", str(value)),
        ("set", "trigger"): text_from(values.TRIGGERS),
        ("fault", "type"): lambda value: actions.action_label(f"break-{value}").removeprefix("break-"),
    }
)
"""By kind and field."""
