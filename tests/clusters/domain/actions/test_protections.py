"""Which protection refuses which command."""

from dataclasses import replace

import pytest

from clusters.domain import commands, protections
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Group, Risk, Tier
from clusters.domain.actions.registry import protections_refusal
from clusters.domain.items import ClusterInfo, Disk, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.protections import Protection, shares_objects, with_protections
from clusters.domain.state import State
from clusters.domain.states import RoleType
from vms.domain import commands as machines
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine

MACHINE = VirtualMachine("vm", "Web", "vm", disk="csv", disks=(VirtualDisk("b", "b", "data"),))
STATE = State.of([
    ClusterInfo("self", "c"), Role("vm", "Web", RoleType.VIRTUAL_MACHINE), MACHINE, Role("files", "Files"),
    Resource("own", "Own", "files"), Resource("address", "Address", "files"),
    Disk("own", "Own", role="files"), Disk("csv", "CSV"), Disk("data", "Data"), Disk("free", "Free"),
])  # fmt: skip
OBJECTS = [str(key) for key in STATE if key.kind in protections.KINDS]
REFUSED_BY = {
    machines.DeleteMachine("vm"): "role/vm disk/csv disk/data",
    machines.RemoveMachine("vm"): "role/vm",
    machines.DiscardMachine("WEB"): "role/vm",
    machines.DiscardMachine("other"): "",
    machines.SetMachine("vm", detached_disks=("b",)): "role/vm",
    machines.SetMachine("vm", (("cpus", "2"),)): "",
    machines.TurnOffMachine("vm"): "",
    commands.RemoveRole("files"): "role/files disk/own",
    commands.RemoveResource("own"): "role/files disk/own",
    commands.RemoveResource("address"): "role/files",
    commands.AssignDisk("own"): "role/files disk/own",
    commands.AssignDisk("free", "files"): "",
    commands.RemoveDisk("free"): "disk/free",
    commands.RemoveDisk("data"): "disk/data role/vm",
    commands.RepairDisk("own", "new"): "disk/own role/files",
    commands.SetDisk("csv", (("shared", "off"),)): "disk/csv role/vm",
    commands.SetDisk("csv", (("maintenance", "on"),)): "",
    commands.EvictNode("n1"): "cluster/self",
}
REMOVE_NOTHING = """
    force-quorum clear-quarantine stop-cluster fence confirm-off turn-off reset-machine delete-saved-state
    delete-checkpoint remove-share remove-affinity-rule remove-start-set restart-node shut-down-node shut-down-forced
    remove-answer-file
""".split()
"""Dangerous actions after which every role, disk and node is still there."""


def protected(*keys, state=STATE):
    return with_protections(state, [Protection(key, key, "alice") for key in keys])


@pytest.mark.parametrize("command", REFUSED_BY, ids=repr)
def test_a_command_is_refused_by_exactly_these_protections(command):
    assert {key for key in OBJECTS if protections_refusal(protected(key), command)} == set(REFUSED_BY[command].split())


def test_every_dangerous_action_is_covered_or_removes_nothing():
    dangerous = [
        action
        for action in registry.ACTIONS.values()
        if action.risk is Risk.DESTROYS
        or action.group is Group.DANGER
        or action.name.startswith(("remove", "delete", "discard", "destroy", "evict"))
    ]
    uncovered = {action.name for action in dangerous if action.sends.deletes is None}
    assert uncovered - set(REMOVE_NOTHING) == set()


def test_a_machine_with_unknown_disks_may_be_on_every_disk():
    state = STATE.with_changes([(key_of(MACHINE), replace(MACHINE, is_hardware_known=False))])
    assert protections_refusal(protected("disk/free", state=state), machines.DeleteMachine("vm"))


@pytest.mark.parametrize(
    ("key", "refused"),
    [
        (Key("role", "vm"), {"remove-machine", "delete-machine"}),
        (Key("vm", "vm"), {"remove-machine", "delete-machine"}),
        (Key("role", "files"), {"remove-role"}),
        (Key("resource", "address"), {"remove-resource"}),
        (Key("disk", "own"), {"remove-disk", "repair-disk", "assign-disk", "unshare-disk"}),
        (commands.CLUSTER, set()),
    ],
)
def test_menus_give_the_protection_as_the_reason(key, refused):
    entries = registry.menu(protected(*OBJECTS), [key], Tier.OPERATOR)
    assert {entry.action.name for entry in entries if "protected" in entry.refusal.code} == refused


def test_protections_do_not_make_an_unchanged_observation_look_new():
    assert shares_objects(protected("role/vm"), STATE)
    assert not shares_objects(protected("role/vm"), STATE.with_changes([(Key("disk", "free"), None)]))
