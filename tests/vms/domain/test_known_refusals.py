"""What a job would refuse from known facts, the check of the request refuses beforehand."""

from dataclasses import replace

import pytest

from clusters.domain.actions import admission, answer_checks
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.items import Disk
from clusters.domain.states import DiskUse, RoleState
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import FILES, N1, VM, WEB, cluster
from vms.domain.commands import AddMachine, CreateCheckpoint, EvacuateVolume, LiveMigrate, MoveStorage
from vms.domain.hardware import Checkpoint, Firmware, VirtualDisk
from vms.domain.items import Power, UnclusteredMachine
from vms.domain.storage_plans import evacuation_plan

LIBVIRT, WINDOWS = {"traits": (Trait.MACHINE_FILES,)}, {"traits": (Trait.WINDOWS,), "profile": "2025"}
VOLUMES = [Disk(name, name, use=DiskUse.SHARED_VOLUME, capacity_mb=9000, used_mb=0) for name in ("one", "two")]
RUNNING = replace(VM, disks=(VirtualDisk("vda", "vda", "one", 10),), checkpoints=(Checkpoint("c", "Before"),))
OFF = (replace(RUNNING, power=Power.OFF), replace(WEB, state=RoleState.OFFLINE))
SAVED = (replace(RUNNING, power=Power.SAVED), OFF[1])
UEFI = replace(RUNNING, firmware=Firmware.UEFI)
OUTSIDE = UnclusteredMachine("4bb1", "Old", "/srv/old.xml", VM)
HYPER_V_OUTSIDE = replace(OUTSIDE, config="4bb1")


@pytest.mark.parametrize(
    ("command", "items", "kind", "code"),
    [
        (MoveStorage("web", "two"), [RUNNING], LIBVIRT, "storage-with-checkpoints"),
        (MoveStorage("web", "two"), OFF, LIBVIRT, ""),
        (MoveStorage("web", "two"), [RUNNING], WINDOWS, ""),
        (CreateCheckpoint("web"), SAVED, LIBVIRT, "checkpoint-of-saved-memory"),
        (CreateCheckpoint("web"), [UEFI], LIBVIRT, "checkpoint-of-running-uefi"),
        (CreateCheckpoint("web"), [UEFI], WINDOWS, ""),
        (EvacuateVolume("one", "one"), [RUNNING], WINDOWS, "volume-not-online"),
        (EvacuateVolume("one", "two"), [RUNNING], WINDOWS, ""),
        (AddMachine("nonsense"), [OUTSIDE], LIBVIRT, "no-such-machine"),
        (AddMachine("/srv/unlisted.xml"), [], LIBVIRT, ""),
        (AddMachine(f"{N1.name}:unlisted"), [], LIBVIRT, ""),
        (AddMachine("nonsense"), [HYPER_V_OUTSIDE], WINDOWS, "no-such-machine"),
        (AddMachine("{4BB1}"), [HYPER_V_OUTSIDE], WINDOWS, ""),
    ],
)
def test_the_check_has_the_conditions_of_the_job(command, items, kind, code):
    assert admission.refusal(command, ActionContext(cluster(*VOLUMES, *items, **kind))).code == code


def test_an_evacuation_says_beforehand_that_a_machine_with_checkpoints_stays():
    (move,) = evacuation_plan(cluster(*VOLUMES, RUNNING, **LIBVIRT), "one")
    assert (move.target, move.refusal.code) == ("", "storage-with-checkpoints")


@pytest.mark.parametrize("text", ["4bb1", "old", "/srv/old.xml"])
def test_programs_can_name_a_machine_outside_the_cluster_as_its_list_does(text):
    (question,) = ACTIONS["add-machine"].questions
    assert question.value_for(cluster(OUTSIDE, **LIBVIRT), text) == "/srv/old.xml"


@pytest.mark.parametrize(("profile", "code"), [("2008R2", "migration-limit"), ("2025", "")])
def test_a_second_live_migration_to_the_best_node_is_refused_where_the_server_would(profile, code):
    migrating = replace(FILES, owner=WEB.owner, status="live-migrating")
    context = ActionContext(cluster(migrating, traits=(Trait.SIMULATED,), profile=profile))
    command = LiveMigrate("web")
    assert answer_checks.refusal(ACTIONS["live-migrate-best"], context, command.subject, command).code == code
