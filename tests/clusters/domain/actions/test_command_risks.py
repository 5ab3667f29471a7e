"""The risk of a command follows from its content and the state, and each field of each command has declared how."""

from dataclasses import fields, replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.command_risks import Assessment, highest_risk, risk_of
from clusters.domain.actions.definition import Risk
from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.actions.registry import ACTIONS, spec_of
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import Disk, Limits, Network, Resource
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.requests.rights import requests
from clusters.domain.requests.rights.action_sets import ActionSet, permit_of
from clusters.domain.states import DiskUse, ResourceState, RoleState
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import FILES, N1, N2, VM, WEB, cluster
from vms.domain import commands as machines
from vms.domain.hardware import NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import OfflineAction, Power
from vms.domain.setting_specs import READERS

ALL = (*commands.COMMANDS, *machines.COMMANDS)
REVERSIBLE, INTERRUPTS, DESTROYS = Risk.REVERSIBLE, Risk.INTERRUPTS, Risk.DESTROYS
RUNNING = replace(
    VM,
    memory_mb=4096,
    disk="csv",
    has_tpm=True,
    disks=(VirtualDisk("system", "System"), VirtualDisk("data", "Data")),
    adapters=(NetworkAdapter("nic", "LAN", vlan=5), NetworkAdapter("spare")),
)
OFF = (replace(RUNNING, power=Power.OFF), replace(WEB, state=RoleState.OFFLINE))
CUT = replace(RUNNING, offline_action=OfflineAction.TURN_OFF)
FILES_OFF = replace(FILES, state=RoleState.OFFLINE)
PARTS = (
    RUNNING,
    Resource("web-cfg", "Configuration", "web", "virtual-machine-configuration", ResourceState.ONLINE),
    Resource("web-vm", "Machine", "web", "virtual-machine", ResourceState.ONLINE, ("web-cfg",)),
    Resource("ip", "Address", "fs", "ip-address", ResourceState.ONLINE, setting="10.0.0.5"),
    Network("lan", "LAN", subnet="10.0.0.0/24"),
    Network("other", "Other", subnet="10.9.0.0/24"),
    Disk("csv", "CSV", use=DiskUse.SHARED_VOLUME),
    Disk("own", "Own", use=DiskUse.ROLE, role="fs"),
)
WINDOWS = {"traits": (Trait.SIMULATED,), "profile": "2025", "properties": (("MoveTypeThreshold", "2000"),)}
PACEMAKER = {"traits": (Trait.ALWAYS_DRAINS, Trait.PLACES_CONTINUOUSLY, Trait.MAINTENANCE, Trait.DISKS_MOVE_ROLES)}
DEVICE_CHANGES = [
    {"detached_disks": ("data",)},
    {"removed_adapters": ("nic",)},
    {"switches": (("nic", "DMZ"),)},
    {"switches": (("nic", ""),)},
    {"vlans": (("nic", "999"),)},
    {"macs": (("nic", "00:15:5d:00:00:01"),)},
    {"values": (("memory_mb", "512"),)},
]


def state_with(*items, kind=WINDOWS):
    return cluster(*PARTS, *items, **kind)


def setting(**values):
    return machines.SetMachine("web", tuple(values.items()))


def settings_in_values(command):
    """Return the names that the actions, and for machines and networks their pages, put into `values`."""
    names = {machines.SetMachine: {*READERS}, commands.SetNetwork: {"name", "metric"}}.get(command, set())
    for action in (row for row in ACTIONS.values() if row.command is command):
        answers = {question.name: next(iter(question.choices), "1") for question in action.questions}
        names = names | dict(action.make(Key("role", "web"), answers).values).keys()
    return names


@pytest.mark.parametrize("command", ALL, ids=lambda command: command.name)
def test_each_field_of_a_command_has_a_declared_effect(command):
    declared, names = spec_of(command).side_effects.keys(), {field.name for field in fields(command)}
    if "values" in names and command not in (commands.SetCluster, machines.ChangeOutside):  # any name has their risk
        names = names - {"values"} | settings_in_values(command)
    assert declared == names


@pytest.mark.parametrize("change", DEVICE_CHANGES, ids=str)
def test_taking_hardware_away_interrupts_unless_the_machine_is_certainly_off(change):
    command = machines.SetMachine("web", **change)
    assert risk_of(command, state_with()) is INTERRUPTS
    assert risk_of(command, state_with(*OFF)) is REVERSIBLE


@pytest.mark.parametrize(
    "items",
    [
        *([replace(RUNNING, power=power), OFF[1]] for power in Power if power is not Power.OFF),
        [OFF[0], replace(WEB, state=RoleState.PENDING)],
        [OFF[0], replace(WEB, state=RoleState.UNKNOWN)],
        [replace(RUNNING, is_hardware_known=False, disks=(), adapters=())],
    ],
)
def test_a_machine_that_may_be_in_use_counts_as_running(items):
    for change in DEVICE_CHANGES[:2]:
        assert risk_of(machines.SetMachine("web", **change), state_with(*items)) is INTERRUPTS


@pytest.mark.parametrize(
    "command",
    [
        machines.SetMachine("web", new_disks=(NewDisk("More", 1024),), new_adapters=(NetworkAdapter("new", "LAN"),)),
        machines.SetMachine("web", sizes_mb=(("data", "9000"),), removed_adapters=("spare",)),
        machines.SetMachine("web", switches=(("spare", "LAN"), ("nic", "LAN")), vlans=(("nic", "5"),)),
        setting(memory_mb="8192", cpus="1", notes="x", offline_action="2", stop_action="shut-down", has_tpm="on"),
        machines.LiveMigrate("web", "N2"),
        machines.CreateCheckpoint("web"),
        commands.MoveDisk("csv", "N2"),
        commands.SetNetwork("other", (("use", "cluster"),)),
        commands.SetNetwork("lan", (("name", "Clients"),)),
        commands.PauseNode("N1", drain=False),
        commands.SetResource("web-vm", (("possible_owners", "N2"),)),
        commands.SetRole("fs", (("preferred_owners", "N2"),)),
        commands.AddAffinityRule("apart", (("members", "web,fs"), ("strength", "enforced"))),
    ],
    ids=repr,
)
def test_what_leaves_running_roles_alone_stays_reversible(command):
    effects = [one for one in Assessment([command], state_with()).content_effects if not one.code.startswith("weaker-")]
    assert (risk_of(command, state_with()), effects) == (REVERSIBLE, [])


DRAINED, APART = replace(N1, paused=True), (("members", "web,fs"), ("rule_type", "different-nodes"))
SITES = AffinityRule("r", "r", RuleType.DIFFERENT_SITES, Strength.ENFORCED, ("web", "fs"))
IN_TWO_SITES = [SITES, replace(N1, site="A"), replace(N2, site="B"), replace(FILES, owner="N2")]
FOLLOWER = replace(FILES, placement_reasons=(say("why-together-must", roles="web"),))
NOT_LIVE = Limits("role/web", refuses=(("live-migrate", say("not-running")),))
NAMED_A = replace(FILES, anti_affinity=("a",))
RAISED = [
    # The command, the kind of cluster, the items with which it has the higher risk, and those with which it has not.
    (machines.ApplyCheckpoint("web", "c"), DESTROYS, WINDOWS, [], None),
    (machines.ApplyCheckpoint("web", "c", " "), DESTROYS, WINDOWS, OFF, None),
    (machines.DeleteCheckpoint("web", "c"), DESTROYS, WINDOWS, [], None),
    (machines.SetOfflineAction("web", OfflineAction.TURN_OFF), DESTROYS, WINDOWS, [], [CUT]),
    (setting(offline_action=" 0"), DESTROYS, WINDOWS, OFF, [CUT]),
    (setting(stop_action="Turn-Off"), DESTROYS, WINDOWS, [], None),
    (setting(has_tpm="off"), INTERRUPTS, WINDOWS, OFF, [replace(RUNNING, has_tpm=False)]),
    (commands.StopRole("web"), DESTROYS, WINDOWS, [CUT], [replace(CUT, power=Power.OFF), OFF[1]]),
    (commands.MoveRole("web", "N2"), DESTROYS, WINDOWS, [CUT], []),
    (commands.TakeOffline("web-cfg"), DESTROYS, WINDOWS, [CUT], []),
    (commands.TakeDiskOffline("csv"), DESTROYS, WINDOWS, [CUT], []),
    (commands.SetDisk("csv", (("maintenance", "on"),)), DESTROYS, WINDOWS, [CUT], []),
    (commands.StopNode("N1"), DESTROYS, WINDOWS, [CUT], []),
    (commands.SimulateFailure("web-vm"), DESTROYS, WINDOWS, [], OFF),
    (commands.ResumeNode("N2"), INTERRUPTS, WINDOWS, [replace(FILES, home="N2")], [replace(WEB, home="N2")]),
    (commands.ResumeNode("N2"), INTERRUPTS, WINDOWS, [replace(WEB, home="N2", priority=1000)], []),
    (commands.AssignDisk("own"), INTERRUPTS, WINDOWS, [], [FILES_OFF]),
    (commands.SetNetwork("lan", (("use", "cluster"),)), INTERRUPTS, WINDOWS, [], [FILES_OFF]),
    (commands.MoveDisk("own", "N2"), INTERRUPTS, PACEMAKER, [], [FILES_OFF]),
    (commands.PauseNode("N1", drain=False), INTERRUPTS, PACEMAKER, [], [FILES_OFF]),
    (commands.SetResource("web-vm", (("possible_owners", "N2"),)), INTERRUPTS, PACEMAKER, [], OFF),
    (commands.SetRole("web", (("preferred_owners", "N2,N1"),)), INTERRUPTS, PACEMAKER, [NOT_LIVE], []),
    (commands.SetRole("web", (("anti_affinity", "a"),)), INTERRUPTS, PACEMAKER, [NAMED_A], []),
    (commands.AddAffinityRule("r", APART), INTERRUPTS, PACEMAKER, [], [replace(FILES, owner="N2")]),
    (commands.SetAffinityRule("r", APART), INTERRUPTS, PACEMAKER, [SITES], IN_TWO_SITES),
    (commands.SetSite("N2", "A"), INTERRUPTS, PACEMAKER, IN_TWO_SITES, []),
    (commands.CleanUp("web"), INTERRUPTS, PACEMAKER, [DRAINED], []),
    (commands.ManageRole("web", on=True), INTERRUPTS, PACEMAKER, [replace(WEB, persistent_online=False)], []),
    (commands.MaintainNode("N1", on=False), INTERRUPTS, PACEMAKER, [replace(WEB, persistent_online=False)], []),
    (commands.MaintainCluster(on=False), INTERRUPTS, PACEMAKER, [DRAINED], []),
    (machines.LiveMigrate("web"), INTERRUPTS, PACEMAKER, [FOLLOWER], []),
]  # fmt: skip


@pytest.mark.parametrize(
    ("command", "risk", "kind", "raising", "not_raising"), RAISED, ids=lambda one: getattr(one, "name", "")
)
def test_content_and_state_raise_the_risk_and_say_why(command, risk, kind, raising, not_raising):
    state = state_with(*raising, kind=kind)
    assert Assessment([command], state).declared_risk < risk_of(command, state) == risk <= highest_risk(command)
    assert Assessment([command], state).content_effects
    if not_raising is not None:
        state = state_with(*not_raising, kind=kind)
        assert (risk_of(command, state), Assessment([command], state).content_effects) == (
            Assessment([command], state).declared_risk,
            (),
        )


def test_a_checkpoint_that_keeps_the_present_state_only_interrupts():
    assert risk_of(machines.ApplyCheckpoint("web", "c", "Before"), state_with()) is INTERRUPTS


def test_the_same_effect_on_several_roles_is_one_sentence():
    state = state_with(DRAINED, kind=PACEMAKER)
    effects = Assessment([commands.CleanUp("web"), commands.CleanUp("fs")], state).content_effects
    assert effects == (say("roles-must-leave", names="FILES, WEB-01"),)


@pytest.mark.parametrize(
    ("command", "action", "refusal"),
    [
        (machines.ApplyCheckpoint("web", "c"), "apply-checkpoint", "destroying-not-permitted"),
        (commands.StopRole("web"), "stop-machine", "destroying-not-permitted"),
        (machines.DeleteCheckpoint("web", "c"), "delete-checkpoint", "action-not-permitted"),
        (machines.RemoveMachine("web"), "remove-machine", "action-not-permitted"),
        (machines.ApplyCheckpoint("web", "c", "Before"), "apply-checkpoint", ""),
        (machines.SetMachine("web", detached_disks=("data",)), "configure-machine", ""),
    ],
)
def test_operate_machines_permits_nothing_that_cannot_be_undone(command, action, refusal):
    def code(*sets):
        permits = frozenset(permit_of(PermitScope(LimitKind.MACHINE, "web"), one, [action]) for one in sets)
        return requests.refusal(permits, command, state_with(CUT)).code

    assert code(ActionSet.OPERATE_MACHINES) == refusal
    assert code(ActionSet.OPERATE) == code(ActionSet.OPERATE_MACHINES, ActionSet.CHOSEN) == ""
