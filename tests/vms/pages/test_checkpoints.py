"""The checkpoints of a virtual machine: the tree on its page, and their dialogs."""

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from html import unescape

import pytest
from django.test import Client
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.actions import registry
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.domain.values.backups import Backup
from clusters.domain.values.traits import Trait
from clusters.models import Cluster, Operation
from clusters.presenters.actions.command_lines import described
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import state_of
from tests.clusters.live.simulated_browser import read
from tests.support import sample_cluster
from tests.support.dialog_posts import impact_in, send_dialog
from tests.support.form_fields import Fields
from tests.support.sample_cluster import NOON
from vms.domain.actions import checkpoint_rules
from vms.domain.actions.interruptions import reverted
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint
from vms.domain.hardware import Checkpoint, CheckpointType
from vms.domain.items import Power, VirtualMachine
from vms.presenters.checkpoints import NOW, tree


def checkpoint(name: str, parent: str = "", days: int = 0) -> Checkpoint:
    return Checkpoint(name, name.upper(), parent, NOON - timedelta(days=days), has_memory=days < 10, size_mb=1024)


CHECKPOINTS = (checkpoint("a", days=41), checkpoint("b", "a", 12), checkpoint("c", "b", 3), checkpoint("d", "b", 9))


def draw(checkpoints: tuple[Checkpoint, ...], current: str) -> list[str]:
    marks = {"line": "|", "none": " ", "tee": "+", "end": "`"}
    return [
        "".join(marks[other] for other in branches) + (branch.id or "now")
        for branch, branches in tree(checkpoints, current)
    ]


def test_the_tree_ends_in_the_present_state() -> None:
    assert draw(CHECKPOINTS, "c") == ["a", "`b", " +c", " |`now", " `d"]


def test_the_present_state_may_continue_any_checkpoint() -> None:
    assert draw(CHECKPOINTS, "a") == ["a", "+now", "`b", " +d", " `c"]
    assert draw(CHECKPOINTS, "unknown") == ["now", "a", "`b", " +d", " `c"]


@pytest.mark.slow
@pytest.mark.parametrize(("memory", "words"), [(True, "Standard checkpoint"), (False, "Production checkpoint")])
def test_the_record_names_the_type_of_a_checkpoint(cluster, memory, words):
    state = state_of(cluster)
    command = CreateCheckpoint(state.all(VirtualMachine)[0].role, "before", memory=memory)
    assert f"Checkpoint type: {words}" in described(command, state)


def test_long_chains_and_circles_of_checkpoints_can_be_drawn() -> None:
    chain = tuple(checkpoint(str(number), str(number - 1)) for number in range(2000))
    assert len(draw(chain, "1999")) == 2001
    assert draw((checkpoint("x", "y"), checkpoint("y", "x")), "x") == []
    assert NOW.id == ""


@pytest.fixture
def with_checkpoints(cluster: Cluster) -> Cluster:
    """The sample cluster, in which DC-02 has checkpoints."""
    vm = state_of(cluster).find(VirtualMachine, "dc-02")
    assert vm
    sample_cluster.store(cluster, instead=(replace(vm, checkpoints=CHECKPOINTS, checkpoint="c"),))
    return cluster


@pytest.mark.slow
def test_a_checkpoint_of_unknown_size_makes_the_sum_a_lower_limit(alice: Client, cluster: Cluster) -> None:
    vm = state_of(cluster).find(VirtualMachine, "dc-02")
    checkpoints = (CHECKPOINTS[0], replace(CHECKPOINTS[1], size_mb=None))
    sample_cluster.store(cluster, instead=(replace(vm, checkpoints=checkpoints),))
    page = alice.get(reverse("role", args=["ams", "dc-02"]) + "?tab=checkpoints").text
    assert "2 checkpoints, together at least 1 GB" in page


@pytest.mark.usefixtures("with_checkpoints")
def test_the_page_shows_the_checkpoints_and_warns_of_old_ones(alice: Client) -> None:
    page = unescape(alice.get(reverse("role", args=["ams", "dc-02"]) + "?tab=checkpoints").content.decode())
    assert "4 checkpoints, together 4 GB" in page
    assert "The oldest checkpoint was created" in page
    assert page.count("Disks and memory") == 2


@pytest.mark.slow_variants
@pytest.mark.usefixtures("with_checkpoints")
@pytest.mark.parametrize("name", ["apply", "rename", "delete"])
def test_each_dialog_requests_its_action(alice: Client, name: str) -> None:
    address = reverse("checkpoint", args=["ams", name, "dc-02"])
    dialog = alice.get(f"{address}?checkpoint=b").text
    action = unescape(dialog).partition('action="')[2].partition('"')[0]
    answers = {"key": "dc-02", "checkpoint": "b", "label": "New", "keep_as": "Old", "token": name} | impact_in(dialog)
    assert ('name="typed"' in dialog) == (name == "delete")
    assert alice.post(action, answers | {"typed": "DC-02"} if name == "delete" else answers).status_code == 204
    operation = Operation.objects.get()
    assert (operation.action, operation.command["checkpoint"]) == (f"{name}-checkpoint", "b")
    assert alice.get(f"{address}?checkpoint=gone").status_code == 404


def store_types(cluster: Cluster, backup: Backup = Backup.NONE, **types: CheckpointType) -> None:
    state = state_of(cluster)
    checkpoints = tuple(replace(one, type=types.get(one.id, one.type)) for one in CHECKPOINTS)
    vm = replace(state.find(VirtualMachine, "dc-02"), checkpoints=checkpoints, checkpoint="c")
    sample_cluster.store(cluster, instead=(vm, replace(state.find(Role, "dc-02"), backup=backup)))


def dialog_for(client: Client, name: str, identity: str) -> str:
    return unescape(client.get(reverse("checkpoint", args=["ams", name, "dc-02"]), {"checkpoint": identity}).text)


def test_the_checkpoint_of_a_backup_is_marked_and_only_deleted_after_a_warning(alice: Client, cluster: Cluster) -> None:
    store_types(cluster, c=CheckpointType.RECOVERY, d=CheckpointType.REPLICA, a=CheckpointType.UNKNOWN)
    page = alice.get(reverse("role", args=["ams", "dc-02"]) + "?tab=checkpoints").text
    assert "Belongs to a backup" in page
    assert re.findall(r'aria-label="(\w+: [CD])"', page) == ["Delete: C"]
    assert "C belongs to a backup that may still be running" in dialog_for(alice, "delete", "c")
    assert "C belongs to a backup that may still be running" in dialog_for(alice, "delete", "b")
    assert "does not report the types" in dialog_for(alice, "apply", "a")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "identity", "backup", "reason"),
    [
        ("apply", "c", Backup.NONE, "cannot be applied"),
        ("delete", "c", Backup.PRESUMED, "A backup of DC-02 is in progress"),
        ("delete", "b", Backup.NONE, "D is a recovery point"),
    ],
)
def test_a_request_past_the_dialog_is_refused(alice, cluster, name, identity, backup, reason) -> None:
    store_types(cluster, backup, c=CheckpointType.RECOVERY, d=CheckpointType.REPLICA)
    action = dialog_for(alice, name, identity).partition('action="')[2].partition('"')[0]
    answers = {"key": "dc-02", "checkpoint": identity, "keep_as": "Old", "with_later": "on", "typed": "DC-02"}
    response = send_dialog(alice, action, answers | {"token": name})
    assert reason in response.text + str(response.headers)
    assert not Operation.objects.exclude(status="refused").exists()


@pytest.mark.slow
def test_a_machine_says_that_it_is_being_backed_up(alice: Client, cluster: Cluster) -> None:
    store_types(cluster, Backup.REPORTED)
    assert "Backing up" in alice.get(reverse("roles", args=["ams"])).text
    assert "wait for the backup" in alice.get(reverse("role", args=["ams", "dc-02"])).text


@pytest.mark.parametrize(
    ("power", "wanted", "can_keep", "has_settings"), [(Power.SAVED, "c", False, True), (Power.OFF, "a", True, False)]
)
def test_applying_on_libvirt_says_what_is_lost(alice, with_checkpoints, power, wanted, can_keep, has_settings) -> None:
    state = state_of(with_checkpoints)
    vm = replace(state.find(VirtualMachine, "dc-02"), power=power)
    sample_cluster.store(with_checkpoints, instead=(vm, replace(state.cluster, traits=(Trait.MACHINE_FILES,))))
    dialog = alice.get(reverse("checkpoint", args=["ams", "apply", "dc-02"]), {"checkpoint": wanted}).content.decode()
    assert ('name="keep_as"' in dialog, "cannot be kept" in dialog) == (can_keep, not can_keep)
    assert ("The settings return too" in dialog) is has_settings
    state = state_of(Cluster.objects.get())
    assert bool(checkpoint_rules.refusal(state, ApplyCheckpoint("dc-02", wanted, "kept"))) is not can_keep
    assert not checkpoint_rules.refusal(state, ApplyCheckpoint("dc-02", wanted))


def test_applying_names_the_roles_that_depend_on_the_machine(alice, with_checkpoints):
    state = state_of(with_checkpoints)
    other = next(role for role in state.all(Role) if role.id != "dc-02" and role.state is RoleState.ONLINE)
    dependent = replace(other, placement_reasons=(say("why-after-must", roles="dc-02"),))
    sample_cluster.store(with_checkpoints, instead=(state.find(VirtualMachine, "dc-02"), dependent))
    dialog = alice.get(reverse("checkpoint", args=["ams", "apply", "dc-02"]), {"checkpoint": "c"})
    shown = read(dialog.text).find("dialog-effects").text()
    assert dependent.name in shown
    assert "more than you selected" in shown


@pytest.mark.parametrize(("checkpoints", "stays_off"), [(CHECKPOINTS[2:], False), (CHECKPOINTS, True)])
def test_before_a_checkpoint_is_chosen_the_machine_stays_off_if_one_lacks_memory(cluster, checkpoints, stays_off):
    vm = replace(state_of(cluster).find(VirtualMachine, "dc-02"), checkpoints=checkpoints)
    state = state_of(cluster).with_changes([(key_of(vm), vm)])
    assert [one.is_lost for one in reverted(ApplyCheckpoint("dc-02", ""), state)] == [stays_off]


@pytest.mark.parametrize(
    ("answer", "memory"), [({}, None), ({"memory": ""}, None), ({"memory": "off"}, False), ({"memory": "on"}, True)]
)
def test_a_checkpoint_has_the_type_of_the_machine_unless_one_is_chosen(alice, cluster, answer, memory):
    url = action_url(registry.ACTIONS["create-checkpoint"], "ams", [Key("role", "dc-02")])
    dialog = alice.get(url).content.decode()
    assert ("Production checkpoint" in dialog, "Standard checkpoint" in dialog) == (True, True)
    shown = Fields(dialog).values
    assert shown.pop("memory") == [""]
    alice.post(url, shown | answer)
    assert codec.decode(Operation.objects.get().command) == CreateCheckpoint("dc-02", shown["label"][0], memory)


@pytest.mark.parametrize(("zone", "time"), [("UTC", "2026-01-05 23:30 UTC"), ("Asia/Tokyo", "2026-01-06 08:30 JST")])
def test_the_proposed_name_has_the_time_in_the_zone_of_the_page(alice, cluster, monkeypatch, zone, time):
    now = datetime(2026, 1, 5, 23, 30, tzinfo=UTC)
    monkeypatch.setattr("clusters.presenters.actions.dialog.cluster_time", lambda snapshot, wall: now)
    alice.cookies["time_zone"] = zone
    url = action_url(registry.ACTIONS["create-checkpoint"], "ams", [Key("role", "dc-02")])
    assert Fields(alice.get(url).text).values["label"] == [f"DC-02 {time}"]
