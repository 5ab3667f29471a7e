"""Copies a state through its text, and compares the copy with the original field by field."""

from dataclasses import fields
from datetime import UTC, datetime

from clustermgr.server.backend_table.setups import differences, engine_from_setup, write_setup
from clusters.domain.items import Role
from clusters.domain.states import NodeState, RoleState

AT = datetime(2026, 12, 19, 3, 12, 40, tzinfo=UTC)

LISTED = {
    "copy-without-console-settings": {"cluster.alive", "cluster.speed", "protection"},
    "copy-without-remarks": {
        "cluster.hint", "cluster.remarks", "cluster.updating", "node.remarks", "role.placement_reasons", "role.failing",
        "resource.failing", "vm.remarks", "vm.warnings", "vm.repairs", "network.metric",
    },
    "copy-without-accounts": {"cluster.traits", "cluster.read_only_properties"},
    "copy-follows-windows": {"cluster.profile", "cluster.properties"},
    "copy-of-nearest-version": {"cluster.profile"},
    "copy-has-share-for-device": {"witness.type"},
    "copy-has-routed-network": {"network", "interface"},
    "copy-without-hardware": {"vm"},
    "copy-redirects-volumes": {"access.state", "access.reason", "disk.state", "disk.owner"},
    "copy-derives-pool-health": {"virtual-disk.outdated_on"},
    "copy-gives-owners": {"role.owner", "vm.owner"},
}  # fmt: skip
"""By difference that the page lists: the fields, or kinds of objects, that it explains."""


def text_of(state, at=AT, **options):
    return write_setup(state, at, UTC, state.cluster.name, **options)


def copy_of(state, at=AT, **options):
    return engine_from_setup(text_of(state, at, **options)).state()


def different(original, copy):
    """Return the values that differ, by object and field. An object that only one has is a field without a name."""
    found = {}
    for key in {*original, *copy}:
        if key not in original or key not in copy:
            found[key, key.kind] = original.get(key), copy.get(key)
            continue
        for part in fields(original[key]):
            before, after = getattr(original[key], part.name), getattr(copy[key], part.name)
            if (dict(before) != dict(after)) if part.name == "properties" else (before != after):
                found[key, f"{key.kind}.{part.name}"] = before, after
    return {place: values for place, values in found.items() if place[1] != "limits"}


def unlisted(original, copy):
    """Return what differs although the page does not list it."""
    explained = set().union(*(LISTED.get(found.what.code, ()) for found in differences(original)))
    return {
        place: values
        for place, values in different(original, copy).items()
        if place[1] not in explained and not _is_completed(place[1], *values)
    }


def _is_completed(field, before, after):
    """Return whether the simulator has only added what the original does not report."""
    if field == "cluster.properties":
        return dict(before).items() <= dict(after).items()
    if field in ("access.name", "node.paused"):  # the name of its volume; the state "paused" says the same
        return bool(after)
    return before is None and field in ("host-offer", "access", "vm.guest_shutdown", "vm.stop_action")


def is_calm(state):
    """Return whether the cluster has quorum, knows its nodes, and changes no role."""
    is_changing = any(found.what.code == "copy-repeats-changes" for found in differences(state))
    is_unknown = any(node.state is NodeState.UNKNOWN for node in state.nodes()) or any(
        role.state is RoleState.UNKNOWN for role in state.all(Role)
    )
    return bool(state.cluster.has_quorum) and not is_changing and not is_unknown
