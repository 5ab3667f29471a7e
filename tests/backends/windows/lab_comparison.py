"""Runs scenarios on a lab, and compares the simulator's state with the one that is read from the lab's tables."""

import re
from dataclasses import fields, is_dataclass
from pathlib import Path
from typing import NamedTuple

from clustermgr.backends.simulator.scenario.language import ScenarioError
from clusters.domain.items import Disk, GroupSet, Network, Node, Resource, Role
from clusters.domain.messages import Message
from clusters.domain.pools.items import PoolVirtualDisk, StoragePool
from clusters.domain.states import INTERNAL_ROLES
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab

ONLY_SIMULATED = "S-a-volume-has-the-name-of"  # a disk and a resource with the same id, which Windows cannot have
FOLDER = Path(__file__).parents[2] / "scenarios"
SCENARIOS = sorted(path for path in FOLDER.glob("*.txt") if not path.name.startswith(ONLY_SIMULATED))
COMPLETE = [path for path in SCENARIOS if "\ncluster observed" not in path.read_text(encoding="utf-8")]
"""An observed cluster leaves out facts, for which the lab has values of its own."""
VERSIONS = ("2012R2", "2025")
REFERENCES = {
    **dict.fromkeys(("owner", "node", "target", "home", "current_host", "preferred_owners"), Node),
    **dict.fromkeys(("possible_owners", "unreachable_from"), Node),
    **dict.fromkeys(("role", "members"), Role),
    **dict.fromkeys(("disk", "volume"), Disk),
    **dict.fromkeys(("depends_on", "depends_on_any"), Resource),
    "network": Network,
    "pool": StoragePool,
    "virtual_disk": PoolVirtualDisk,
}
"""The fields that contain ids, with the kind of their objects."""
UNORDERED = frozenset({"depends_on", "depends_on_any", "possible_owners", "unreachable_from"})
ABSENT = "(absent)"


class Difference(NamedTuple):
    """`field` is such as "role.status" or "vm.disks.path"; only the kind if an object is absent on one side."""

    field: str
    name: str
    simulated: object
    read: object


def lab_of(path, version):
    """Return the lab for a scenario in this version of Windows, or None if the version cannot have its cluster."""
    text = re.sub(r"(?im)^(cluster\b.*?) profile=\S+", r"\1", path.read_text(encoding="utf-8"))
    try:
        lab = Lab.scenario(re.sub(r"(?im)^cluster\b", f"cluster profile={version}", text, count=1))
    except ScenarioError:
        return None
    return lab if lab.engine.profile.start_sets or not lab.engine.facts.all(GroupSet) else None


def steps(lab):
    """Run the rest of the lab's scenario. At its beginning and after each line, read everything and yield the line's
    number and the LabReader. In between, the reader follows the notifications."""
    reader, publish = LabReader(lab), lab.script.changed
    lab.script.changed = lambda: (publish(), reader.follow_events())
    reader.read_everything()
    yield 0, reader
    # Expectations are left out, because they are written for one version.
    for line in (line for block in lab.script.blocks for line in block.lines if line.verb != "expect"):
        try:
            lab.run([line])
        except ScenarioError:
            continue  # it names an object that this version has refused to create
        reader.read_everything()
        yield line.number, reader


def differences(simulated, read):
    """Return all differences between two states. Objects are found by their names, and references compared by name."""
    ours, theirs = by_names(simulated), by_names(read)
    found = []
    for kind, name in sorted(ours.keys() | theirs.keys()):
        found += _compare(kind, name, ours.get((kind, name), ABSENT), theirs.get((kind, name), ABSENT))
    return found


def by_names(state):
    """Return the fields of each object by kind and name, without the cluster's own roles, which only Windows has."""
    internal = {role.id for role in state.all(Role) if role.type in INTERNAL_ROLES}
    items = (item for item in state.values() if not internal & {item.id, getattr(item, "role", "")})
    return {(item.kind, _name(state, item)): _plain(state, item) for item in items}


def _name(state, item):
    if item.kind in ("cluster", "witness"):
        return ""
    if item.kind == "unclustered-disk":  # Windows names them after their numbers, which the simulator may leave out
        return f"{item.capacity_mb} MB"
    if item.kind == "access":
        return f"{item.name}@{_resolved(state, Node, item.node)}"
    if item.kind == "resource":
        return f"{_resolved(state, Role, item.role)}/{item.name}"
    return _resolved(state, Role, item.role) if item.kind == "vm" else item.name


def _resolved(state, kind, identity):
    item = state.find(kind, identity)
    return item.name if item else identity and f"(no {kind.kind} {identity})"


def _plain(state, value, field=""):
    if isinstance(value, tuple) and field != "properties":
        parts = [_plain(state, part, field) for part in value]
        return sorted(parts) if field in UNORDERED else parts
    if isinstance(value, str) and field in REFERENCES:
        return _resolved(state, REFERENCES[field], value)
    if not is_dataclass(value) or isinstance(value, Message):
        return dict(value) if field == "properties" else value
    values = {own.name: _plain(state, getattr(value, own.name), own.name) for own in fields(value)}
    if "checkpoints" in values:
        names = {checkpoint.id: checkpoint.name for checkpoint in value.checkpoints} | {"": ""}
        values["checkpoint"] = names[value.checkpoint]
        values["checkpoints"] = [point | {"parent": names[point["parent"]]} for point in values["checkpoints"]]
    if len(values.get("depends_on_any", ())) == 1:  # a single alternative is needed, too
        values |= {"depends_on": sorted(values["depends_on"] + values["depends_on_any"]), "depends_on_any": []}
    if len(values.get("possible_owners") or ()) == len(state.nodes()):  # all are listed for a machine
        values["possible_owners"] = None
    if field == "machine":
        del values["role"]  # it has none
    if "LowerQuorumPriorityNodeId" in values.get("properties", ()):
        node = state.find(Node, values["properties"]["LowerQuorumPriorityNodeId"])
        values["properties"] |= {"LowerQuorumPriorityNodeId": node.name} if node else {}
    return {name: own for name, own in values.items() if name != "id"}


def _compare(field, name, ours, theirs):
    if ours == theirs:
        return []
    if isinstance(ours, dict) and isinstance(theirs, dict):
        # A machine outside the cluster has the same fields as others.
        parts = {key: "vm" if key == "machine" else f"{field}.{key}" for key in ours | theirs}
        pairs = ((part, ours.get(key, ABSENT), theirs.get(key, ABSENT)) for key, part in parts.items())
        return [found for part, left, right in pairs for found in _compare(part, name, left, right)]
    if isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs) and isinstance(ours[0], dict):
        return [found for left, right in zip(ours, theirs, strict=True) for found in _compare(field, name, left, right)]
    return [Difference(field, name, ours, theirs)]
