"""The second person reads the words of the dialog, with the values before and after: on pages, in the API, in mails."""

import re
from dataclasses import fields, replace
from datetime import UTC, datetime

import pytest
from django.contrib.auth.models import User
from django.utils import translation

from clustermgr.alerts.models import AlertMessage
from clustermgr.approvals.services.details import settings_of
from clustermgr.approvals.words.titles import title_of
from clustermgr.auditlog.presenters.entries import present_entry
from clusters.domain import codec, commands
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.questions import AnswerKind
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import CLUSTER
from clusters.domain.items import GroupSet, Role
from clusters.domain.states import RoleType
from clusters.models import Approval, AuditEntry, LimitedPermission, Operation
from clusters.operations import services, stored_words
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.questions import QUESTIONS
from clusters.presenters.words.sentences import sentence
from tests.approvals.requests.conftest import PAGE, receiver, with_hardware
from tests.support.api_client import ApiClient
from vms.domain import commands as machines
from vms.domain.commands import WindowsSetup
from vms.domain.hardware import Firmware, GuestSystem, NetworkAdapter, NewDisk
from vms.domain.items import OfflineAction
from vms.domain.setting_specs import READERS

ALL = (*commands.COMMANDS, *machines.COMMANDS)
NODE = "ams-hv06"
LATEST = datetime(2027, 1, 9, 5, 45, tzinfo=UTC)
SAMPLES = {
    AnswerKind.NODE: NODE,
    AnswerKind.NODES: NODE,
    AnswerKind.FLAG: "on",
    AnswerKind.NUMBER: "77",
    AnswerKind.HOUR: "17",
}
TEXTS = {"share": "\\\\files\\witness", "disk": "csv-01", "volume": "csv-01", "property": "SameSubnetThreshold"}
MACHINE_VALUES = {
    "memory_mb": "2048", "memory_min_mb": "512", "memory_max_mb": "4096", "cpus": "77", "dirty_mb_s": "77",
    "monitor_heartbeat": "off", "monitor_applications": "off", "monitored_services": "Spooler", "name": "New",
    "protected_network": "Migration", "guest_shutdown": "off", "firmware": "uefi", "boot_order": "network,disk",
    "dvd": "setup.iso", "notes": "Text", "tags": "a,b", "offline_action": "0", "priority": "0", "start_delay_s": "77",
    "start_action": "if-it-ran", "stop_action": "turn-off", "secure_boot": "uefi-authority", "has_tpm": "off",
    "processor_compatibility": "on",
}  # fmt: skip
OF_PAGES = [
    commands.PauseNode("ams-hv01", before_updates=True, not_after=LATEST, needs_proof=True, accept=("owners",)),
    commands.StopNode(NODE, needs_proof=True, stops_cluster=True, accept=("quorum",)),
    commands.EvictNode(NODE, needs_proof=True, accept=("quorum",)),
    machines.SetMachine(
        "dc-02",
        tuple(MACHINE_VALUES.items()),
        new_disks=(NewDisk("Logs", 1024),),
        sizes_mb=(("disk-1", "99999"),),
        detached_disks=("disk-2",),
        new_adapters=(NetworkAdapter("net-9", "DMZ", vlan=77),),
        switches=(("adapter-1", "DMZ"),),
        removed_adapters=("adapter-1",),
        vlans=(("adapter-1", "77"),),
        macs=(("adapter-1", "00-15-5D-01-02-03"),),
        integration_services=(("Heartbeat", "off"),),
        monitored=(("Spooler", "on"),),
    ),
    machines.CreateMachine(
        "New", 77, 77, machines.DiskSource.TEMPLATE, "base.qcow2", 77, "csv-01", "LAN", NODE, OfflineAction.TURN_OFF, 0,
        False, 512, 4096, Firmware.UEFI, "setup.iso", "anna", "ssh-ed25519 SECRET", "$6$SECRET", GuestSystem.WINDOWS,
    ),
    machines.MoveStorage("dc-02", "csv-01", ("disk-2",)),
    machines.CreateMachine("New", memory_mb=77, cpus=77, size_mb=77, windows=WindowsSetup("SECRET", "NEW", "UTC")),
    machines.CreateMachine("New", memory_mb=77, cpus=77, size_mb=77, shown_node=NODE, unplugged=True, vlan=77),
    *(move("dc-02", NODE, NODE) for move in (commands.MoveRole, machines.LiveMigrate, machines.QuickMigrate)),
    machines.DiscardMachine("New", "csv-01"),
    commands.SetWitness("cloud", account="company", voters=(NODE,), dynamic=False, disk_only=True),
    commands.SetNetwork("net-1", (("name", "Clients"), ("metric", "0"))),
    commands.SetResource("dc-02-vm", (("possible_owners", "all"),)),
    commands.AddNode("HV07", 77, 77, "R760", "North", "2025", ("net-1",), False),
    commands.CreateRole("New", RoleType.FILE_SERVER, "Text", "FILES", "10.1.0.9", "csv-01", NODE, 0),
    commands.PatchNode(NODE, 77, not_after=LATEST),
    commands.ShutDownNode(NODE, restart=True, not_after=LATEST, needs_proof=True, stops_cluster=True, accept=("data",)),
    commands.ClearFault("power", NODE),
    machines.CreateCheckpoint("dc-02", memory=False),
]  # fmt: skip
RAW = re.compile(
    "|".join(
        (
            r"_",
            r"\w\(\w+=",
            r"\b(None|True|False)\b(?<!Cluster Use: None)(?<!→ None)",
            r"(: |→ )(0|1|2|3|1000|2000|3000)( →|$)",  # numbers of enumerations; other numbers are 77 here
            r"\b(ams-hv0\d|csv-0\d|net-\d|disk-\d|adapter-\d|checkpoint-\d)\b",
            *(rf"\b{command.__name__}\b" for command in ALL),
        )
    )
)
COUNTS = ("restart_threshold",)  # its present value is 1


def from_actions(state):
    """Yield a command of each action, for each choice of each of its questions."""
    objects = sorted(state, key=lambda key: key.id not in ("dc-02", "dc-02-vm"))
    for action in ACTIONS.values():
        keys = [key for key in objects if key.kind in action.kinds and key.kind != "vm"]
        key = next(
            (key for key in keys if action.applies(state, key)), keys[0] if keys else replace(CLUSTER, id="power:")
        )
        usual = TEXTS | {"checkpoint": "checkpoint-1", "networks": "net-1"}
        usual = {
            one.name: usual.get(one.name) or (*one.choices, SAMPLES.get(one.answer, "Text"))[0]
            for one in action.questions
        }
        variants = [{question.name: choice} for question in action.questions for choice in question.choices]
        yield from (action.make(key, usual | variant) for variant in variants or [{}])


def words_of(command, state):
    request = Approval(topic="commands", names=["X"], content={"commands": [codec.encode(command)]})
    effects = (sentence(effect, names_of(state)) for effect in Assessment([command], state).effects)
    return [title_of(request), *settings_of([command], state), *effects]


@pytest.fixture
def state(cluster):
    with_hardware(cluster, dirty_mb_s=17)
    more = (AffinityRule("apart", "apart", members=("dc-01",)), GroupSet("first", "first", ("dc-01",)))
    state = state_of(cluster)
    return type(state).of([*state.values(), *more])


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "nl"])
def test_no_command_is_shown_with_names_or_numbers_of_the_code(state, language):
    samples = [*from_actions(state), *OF_PAGES]
    assert {type(command) for command in samples} == {*ALL}
    with translation.override(language):
        lines = {line for command in samples for line in words_of(command, state)}
        counts = [str(QUESTIONS[name].label) for name in COUNTS]
    assert not [line for line in lines if (RAW.search(line) and not line.startswith(tuple(counts))) or "SECRET" in line]


@pytest.mark.slow
def test_no_audit_entry_is_shown_with_ids_numbers_or_json(state, cluster):
    for number, command in enumerate([*from_actions(state), *OF_PAGES]):
        Operation.objects.create(
            key=f"op-{number}",
            token=f"token-{number}",
            cluster=cluster,
            subject_name=services.name_of(state, command.subject),
            action=command.name,
            command=codec.encode(command),
            setting_lines=stored_words.of_command(command, state),
            requested_at=LATEST,
            seq=number,
            status="succeeded",
        )
    rows = [present_entry(entry) for entry in AuditEntry.objects.filter(event="operation-requested")]
    assert {row.entry.details["action"] for row in rows} == {command.name for command in ALL}
    lines = {line for row in rows for _label, text in row.facts for line in text.split("; ")}
    # The subject of a simulated fault is its id. Its settings have the names.
    lines |= {row.entry.subject for row in rows if not row.entry.details["action"].endswith("-fault")}
    counts = tuple(str(QUESTIONS[name].label) for name in COUNTS)
    assert not [line for line in lines if (RAW.search(line) and not line.startswith(counts)) or '["' in line]


def test_a_right_for_a_node_is_recorded_with_the_name_of_the_node(cluster):
    user = User.objects.create_user("dirk")
    LimitedPermission.objects.create(
        user=user, cluster=cluster, limit_kind="node", limit_value=NODE, action_set="operate"
    )
    assert "node AMS-HV06 of" in AuditEntry.objects.latest("pk").subject


def test_the_samples_fill_every_field(state):
    """A new field fails here, until a sample shows the words for it."""
    filled = {
        (type(one), field.name)
        for one in (*from_actions(state), *OF_PAGES)
        for field in fields(one)
        if getattr(one, field.name) != field.default
    }
    assert not {
        (command.name, field.name)
        for command in ALL
        for field in fields(command)
        if (command, field.name) not in filled
    }
    assert MACHINE_VALUES.keys() == READERS.keys()


@pytest.mark.slow
def test_different_commands_never_read_the_same(state):
    readings = {}
    for command in from_actions(state):
        title, *_effects = words_of(command, state)
        other = readings.setdefault((command.subject, title, settings_of([command], state)), command)
        assert other == command


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("command", "lines"),
    [
        (machines.SetOfflineAction("dc-02", OfflineAction.TURN_OFF), ["Offline action: Save → Turn off"]),
        (commands.SetRole("dc-02", (("priority", "0"),)), ["Startup priority: Medium → No Auto Start"]),
        (commands.SetNode(NODE, (("assigned_vote", "0"),)), ["Assigned vote: One vote → No vote"]),
        (commands.SetCluster((("SameSubnetThreshold", "5"),)), ["SameSubnetThreshold: 20 → 5"]),
        (commands.SetWitness("none"), ["Witness: Cloud witness → No witness", "Only the disk decides: No"]),
        (commands.PauseNode(NODE), ["To: Best possible node"]),
        (commands.StopNode(NODE, needs_proof=True), ["Only if safe: Yes"]),
        (machines.QuickMigrate("dc-02"), ["From: AMS-HV02", "To: Best possible node"]),
        (
            machines.DeleteCheckpoint("dc-02", "checkpoint-1"),
            ["Checkpoint: Before the update", "Also delete the checkpoints that continue it: No"],
        ),
    ],
)
def test_settings_have_the_values_before_and_after(state, command, lines):
    assert list(settings_of([command], state)) == lines


def test_objects_with_other_values_before_are_named(state):
    low = replace(state.find(Role, "dc-01"), priority=1000)
    state = type(state).of([*state.values(), low])
    changes = [commands.SetRole(role, (("priority", "0"),)) for role in ("dc-01", "dc-02", "ca-01")]
    assert settings_of(changes, state) == (
        "DC-01 · Startup priority: Low → No Auto Start",
        "DC-02, CA-01 · Startup priority: Medium → No Auto Start",
    )


def test_the_settings_page_the_request_the_api_and_the_mail_say_the_same(alice, olga, cluster):
    with_hardware(cluster)
    receiver("mail")
    api, address = ApiClient(User.objects.get(username="alice")), "clusters/ams/machines/DC-02/settings"
    body = {"disks": [{"id": "disk-2", "detach": True}], "adapters": [{"id": "adapter-1", "vlan": 999}]}
    check = api.send("PATCH", address, body, check="yes").json()
    settings = [f"{change['label']}: {change['text']}" for change in check["changes"]]
    effects = [effect["detail"] for effect in check["effects"]]
    assert settings == ["Disk Data: 400 GB → detached; its file stays", "Network adapter 1: no VLAN → VLAN 999"]
    assert effects == [
        "DC-02: loses the disk Data while running. Applications can fail.",
        "DC-02: loses network connections while running.",
    ]
    request = api.send("PATCH", address, body).json()["approval"]
    assert (request["settings"], request["effects"]) == (settings, effects)
    for text in (olga.get(PAGE).text, olga.get(f"{PAGE}{request['id']}/approve").text, AlertMessage.objects.get().text):
        assert all(line in text for line in (*settings, *effects))
