"""Whoever empties or retires a volume is told about each machine that still needs it."""

from dataclasses import replace

import pytest
from django.utils import timezone

from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.forecast import Forecast
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.requests.announced_stops import AnnouncedLoss, machines_of
from clusters.domain.states import DiskUse, RoleState
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.models import Inquiry
from clusters.operations import inquiries
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.clusters.confirmation.reading import Block, plain
from tests.support import sample_cluster, small_cluster
from tests.support.form_fields import Fields
from tests.support.small_cluster import VM, WEB
from vms.domain.conditions import any_outside_cluster
from vms.domain.hardware import VirtualDisk
from vms.domain.items import HostOffer, Power, UnclusteredMachine, VirtualMachine
from vms.domain.volumes import holds_machines

OLD = Disk("old", "OLD", use=DiskUse.SHARED_VOLUME, path="/old")
HOSTS = [HostOffer(node, node) for node in ("N1", "N2", "N3")]
PILOT = "PILOT-01"


def outside(volume="", config="pilot", **facts):
    disks = (VirtualDisk("d", "System", volume, 4096, 1024),) if volume else ()
    machine = VirtualMachine("pilot", PILOT, "", owner="ams-hv01", disks=disks, **facts)
    return UnclusteredMachine("pilot", PILOT, config, machine, "ams-hv01")


def effects(action, *items, **info):
    return consequences(ACTIONS[action], small_cluster.cluster(OLD, *items, **info), [Key("disk", "old")])


@pytest.mark.parametrize("action", ["take-disk-offline", "unshare-disk", "maintenance-on"])
@pytest.mark.parametrize(
    ("items", "expected"),
    [
        ([outside("old")], say("outside-machines-need-volume", disk="old", machines=PILOT)),
        ([outside("old", power=Power.RUNNING)], say("outside-machines-need-volume", disk="old", machines=PILOT)),
        ([outside(config="/old/pilot/pilot.xml")], say("outside-machines-need-volume", disk="old", machines=PILOT)),
        ([outside(parent_disks=("/old/base.vhdx",))], say("outside-machines-need-volume", disk="old", machines=PILOT)),
        ([outside(is_hardware_known=False)], say("machines-may-be-on-volume", machines=PILOT)),
        ([HostOffer("N1", "N1")], say("outside-machines-unread", names="HV02, HV03")),
        (
            [replace(WEB, state=RoleState.OFFLINE), replace(VM, disk="old")],
            say("stopped-machines-need-volume", disk="old", machines="WEB-01"),
        ),
    ],
)
def test_an_action_that_takes_a_volume_away_names_who_needs_it(action, items, expected):
    assert expected in effects(action, *items, traits=(Trait.WINDOWS,))
    assert expected not in effects(action, *HOSTS, outside("other"), traits=(Trait.WINDOWS,))


def test_a_dialog_for_two_volumes_says_who_needs_which():
    stopped = replace(WEB, state=RoleState.OFFLINE), replace(VM, disk="new")
    state = small_cluster.cluster(OLD, replace(OLD, id="new", name="NEW", path="/new"), outside("old"), *stopped)
    found = consequences(ACTIONS["take-disk-offline"], state, [Key("disk", "old"), Key("disk", "new")])
    text = " ".join(sentence(effect, names_of(state)) for effect in found)
    assert "files on OLD, and cannot run without it: PILOT-01." in text
    assert "files on NEW, and cannot start without it: WEB-01." in text


@pytest.mark.parametrize(
    ("facts", "stops"),
    [({}, False), ({"parent_disks": ("/old/base.vhdx",)}, True), ({"is_hardware_known": False}, True)],
)
def test_the_harm_gate_protects_a_running_machine_that_may_need_the_volume(facts, stops):
    state = small_cluster.cluster(OLD, outside(power=Power.RUNNING, **facts))
    (machine,) = machines_of(state, {"ams-hv01"})
    assert AnnouncedLoss(disks=frozenset({"old"})).stops(machine) is stops
    assert AnnouncedLoss().stops(machine) is stops


def test_an_offline_volume_with_only_a_machine_outside_the_cluster_is_in_use():
    assert holds_machines(small_cluster.cluster(OLD, outside("old")), "old")
    assert not holds_machines(small_cluster.cluster(OLD, outside("other")), "old")


@pytest.mark.parametrize(("hosts", "code"), [(HOSTS, "no-machines-outside"), (HOSTS[:1], "no-machines-outside-known")])
def test_all_machines_are_only_called_roles_if_each_node_has_listed_them(hosts, code):
    context = ActionContext(small_cluster.cluster(*hosts, traits=(Trait.WINDOWS,)))
    assert any_outside_cluster(context, small_cluster.CLUSTER).code == code


@pytest.mark.slow
def test_the_capacity_page_names_a_machine_that_fails_with_its_node(alice, cluster):
    sample_cluster.store(cluster, instead=(outside(power=Power.RUNNING),))
    page = plain(alice.get("/clusters/ams/capacity/", {"count": 0, "memory": 8, "lost": "ams-hv01"}).text)
    assert "Only the roles keep running. These machines outside the cluster would stop on AMS-HV01: PILOT-01." in page


def test_an_evacuation_names_the_files_that_it_does_not_move():
    moving = replace(VM, disk="old", dvd="/old/setup.iso")
    found = effects("evacuate-volume", *HOSTS, moving, outside("old"), traits=(Trait.MACHINE_FILES,))
    assert found[-3:] == (
        say("outside-machines-stay", machines=PILOT),
        say("other-files-stay", machines="WEB-01"),
        say("definitions-do-not-move"),
    )


def test_the_plan_and_the_details_name_a_machine_outside_the_cluster(alice, cluster):
    sample_cluster.store(cluster, instead=(outside("csv-04"),))
    plan = plain(alice.get("/clusters/ams/evacuate/csv-04").text)
    assert "1 virtual machine stays." in plan
    assert "stays The virtual machine is outside the cluster." in plan.partition("Maximum size")[2]
    details = plain(alice.get("/clusters/ams/disks/?sel=csv-04").text)
    assert "1 machine takes 1 GB" in details
    assert "PILOT-01 · outside the cluster" in details


@pytest.mark.slow
@pytest.mark.parametrize("action", ["take-disk-offline", "unshare-disk"])
def test_a_dialog_warns_instead_of_saying_that_nothing_is_affected(alice, cluster, action):
    sample_cluster.store(cluster, instead=(outside("csv-04"),))
    address = f"{action}?kind=disk&key=csv-04"
    fields = Fields(alice.get(f"/clusters/ams/do/{address}").text).values | {"place": "dialog"}
    alice.post(f"/clusters/ams/forecast/{address}", fields)
    inquiry = Inquiry.objects.get()
    nothing = Forecast((say("forecast-nothing"),))
    inquiries.record_forecast(inquiry, nothing, snapshots.current(cluster.pk), timezone.now())
    page = alice.post(f"/clusters/ams/forecast/{address}", fields | {"inquiry": inquiry.key}).text
    assert any(PILOT in warning for warning in Block(page).warnings)
    assert "No roles are affected" not in page
