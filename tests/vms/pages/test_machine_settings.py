"""The dialog with the settings of a virtual machine."""

from collections.abc import Mapping
from dataclasses import replace
from html import unescape

import pytest
from django.test import Client
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.commands import SetRole
from clusters.domain.editing.weakening import changed_items
from clusters.domain.values.traits import Trait
from clusters.models import Claim, Cluster, Operation
from clusters.operations.stored_words import of_command
from clusters.presenters.current_state import state_of
from tests.clusters.pages.limits import people
from tests.clusters.pages.limits.oracle import Given
from tests.support import sample_cluster
from tests.support.form_fields import Fields
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import VirtualMachine

PAGE, CHANGES = (reverse(name, args=["ams"]) + "?kind=role&key=dc-02" for name in ("properties", "properties-changes"))


@pytest.fixture
def machine(cluster: Cluster) -> VirtualMachine:
    """DC-02 with two disks and an adapter."""
    vm = state_of(cluster).find(VirtualMachine, "dc-02")
    assert vm
    disks = (
        VirtualDisk("d1", "System", "csv-02", 81920, 4096),
        VirtualDisk("d2", "Data", "csv-02", 1024),
        VirtualDisk("d3", "Old", "csv-02"),
    )
    changed = replace(
        vm, disks=disks, adapters=(NetworkAdapter("n1", "LAN"),), tags=("old", "site 2"), notes="First\nSecond"
    )
    sample_cluster.store(cluster, instead=(changed,))
    return changed


def shown(client: Client) -> dict[str, list[str]]:
    return Fields(client.get(PAGE).content.decode()).values


def apply(client, entered):
    """Read the list of changes with its warnings, and apply them."""
    listed = client.post(CHANGES, entered).context["properties"].pending
    return client.post(PAGE, entered | {"impact": listed.impact.field})


def requested() -> SetMachine:
    command = codec.decode(Operation.objects.get().command)
    assert isinstance(command, SetMachine)
    return command


@pytest.mark.usefixtures("machine")
def test_an_unchanged_form_changes_nothing(alice: Client) -> None:
    assert alice.post(PAGE, shown(alice)).status_code == 204
    assert not Operation.objects.exists()


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_all_changes_are_one_command(alice: Client) -> None:
    changes: Mapping[str, list[str]] = {
        "memory": ["24"], "cpus": ["8"], "tags": ["new,  site 2, new"], "boot": ["dvd", "disk", "network"],
        "size-d2": ["2 GB"], "detach-d3": ["on"], "new_disk": ["Logs"], "new_size": ["5"], "switch-n1": [""],
        "new_adapter": [""], "notes": ["One\r\nTwo"],
    }  # fmt: skip
    assert apply(alice, shown(alice) | changes).status_code == 204
    assert requested() == SetMachine(
        "dc-02",
        (
            ("memory_mb", "24576"),
            ("cpus", "8"),
            ("boot_order", "dvd,disk,network"),
            ("tags", "new,site 2"),
            ("notes", "One\nTwo"),
        ),
        new_disks=(NewDisk("Logs", 5120),),
        sizes_mb=(("d2", "2048"),),
        detached_disks=("d3",),
        new_adapters=(NetworkAdapter("net1"),),
        switches=(("n1", ""),),
    )


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_the_summary_says_when_each_change_is_applied(alice: Client) -> None:
    entered = shown(alice) | {"memory": ["24"], "cpus": ["8"], "size-d2": ["3"]}
    page = unescape(alice.post(CHANGES, entered).content.decode())
    at_once, _, later = page.partition("Applied at the next start")
    assert "16 GB → 24 GB" in at_once
    assert "1 GB → 3 GB" in at_once
    assert "4 → 8" in later


@pytest.mark.usefixtures("machine")
def test_the_summary_says_what_the_cluster_would_refuse(alice: Client) -> None:
    page = unescape(alice.post(CHANGES, shown(alice) | {"detach-d1": ["on"]}).content.decode())
    assert "System" in page.partition('class="note crit"')[2].partition("</p>")[0]


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.usefixtures("machine")
@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"size-d1": ["79"]}, "A disk can grow but not shrink."),
        ({"name": [""]}, "This field is required."),
        ({"memory": ["lots"]}, "Enter an amount such as 8 GB."),
        ({"new_disk": ["Logs"]}, "Enter the size of the new disk."),
        ({"new_disk": ["data"], "new_size": ["5"]}, "already has the disk Data"),
        ({"new_disk": ["Data"], "new_size": ["5"], "detach-d2": ["on"]}, "already has the disk Data"),
        ({"new_size": ["20 GB"]}, "Enter the name of the new disk."),
        ({"dynamic": ["on"], "minimum": ["17"]}, "The minimum cannot be more than the memory at the start."),
    ],
)
def test_wrong_input_is_explained(alice: Client, changes: dict[str, list[str]], message: str) -> None:
    page = alice.post(PAGE, shown(alice) | changes)
    assert page.status_code == 422
    assert message in unescape(page.content.decode())
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_changes_of_two_people_are_not_mixed(alice: Client, cluster: Cluster, machine: VirtualMachine) -> None:
    opened = shown(alice)
    sample_cluster.store(cluster, instead=(replace(machine, cpus=16, notes="Theirs"),))
    alice.post(PAGE, opened | {"tags": ["mine"]})
    assert requested().values == (("tags", "mine"),)  # and not the old number of processors
    Operation.objects.all().delete()

    page = alice.post(PAGE, opened | {"cpus": ["8"]})
    assert "Keep the stored value: 16" in unescape(page.content.decode())
    again = Fields(page.content.decode()).values
    assert alice.post(PAGE, again | {"chosen-cpus": "stored"}).status_code == 204
    assert not Operation.objects.exists()
    again |= {"chosen-cpus": ["own"]}
    assert alice.post(PAGE, again).status_code == 204
    assert requested().values == (("cpus", "8"),)


@pytest.mark.parametrize(
    ("name", "pending", "entered", "line"),
    [("cpus", "7", "9", "7 → 9"), ("cpus", "7", "4", "7 → 4"), ("memory_mb", "3072", "5120", "3 GB → 5 GB")],
)
def test_the_record_and_its_undo_have_the_value_that_was_last_entered(cluster, machine, name, pending, entered, line):
    sample_cluster.store(cluster, instead=(replace(machine, pending=((name, pending),)),))
    command, state = SetMachine("dc-02", ((name, entered),)), state_of(cluster)
    assert [text.partition(": ")[2] for text in of_command(command, state)["en"]] == [line]
    assert command.undo(state) == SetMachine("dc-02", ((name, pending),))


@pytest.mark.slow
def test_a_stored_change_can_be_cancelled(alice: Client, cluster: Cluster, machine: VirtualMachine) -> None:
    sample_cluster.store(cluster, instead=(replace(machine, pending=(("cpus", "8"),)),))
    entered = shown(alice)
    assert entered["cpus"] == ["8"]
    alice.post(PAGE, entered | {"cpus": ["4"]})
    assert requested().values == (("cpus", "4"),)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", ["seen-memory", "seen-boot", "seen-priority", "seen-action"])
def test_a_damaged_hidden_field_is_ignored(alice: Client, machine: VirtualMachine, name: str) -> None:
    values = Fields(alice.get(PAGE).content.decode()).values
    assert alice.post(CHANGES, {**values, name: "²"}).status_code == 200


def test_a_simulated_machine_gets_another_name(alice: Client, machine: VirtualMachine) -> None:
    values = Fields(alice.get(PAGE).content.decode()).values
    assert values["name"] == [machine.name]
    alice.post(PAGE, values | {"name": ["DC-NEW"]})
    assert codec.decode(Operation.objects.get().command) == SetMachine("dc-02", (("name", "DC-NEW"),))


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_vlans_and_automatic_actions_are_part_of_the_command(alice: Client) -> None:
    changes: Mapping[str, list[str]] = {
        "vlan-n1": ["20"], "new_adapter": [""], "new_vlan": ["30"], "start_action": ["always"],
        "stop_action": ["shut-down"], "secure_boot": ["windows"],
    }  # fmt: skip
    entered = shown(alice) | changes
    page = unescape(alice.post(CHANGES, entered).content.decode())
    assert "empty → 20" in page
    assert "Save → Shut down" in page
    assert "Off → On, for Microsoft Windows" in page.partition("Applied at the next start")[2]
    assert apply(alice, entered).status_code == 204
    assert requested() == SetMachine(
        "dc-02",
        (("start_action", "always"), ("stop_action", "shut-down"), ("secure_boot", "windows")),
        new_adapters=(NetworkAdapter("net1", vlan=30),),
        vlans=(("n1", "20"),),
    )


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_the_page_says_what_pacemaker_clusters_do_not_have(alice: Client, cluster: Cluster) -> None:
    info = state_of(cluster).cluster
    sample_cluster.store(cluster, instead=(replace(info, traits=(Trait.MACHINE_FILES,)),))
    page = unescape(alice.get(PAGE).content.decode())
    assert "Pacemaker cannot rename a resource." in page
    assert "When its host starts" not in page
    assert "vlan-n1" not in page
    assert alice.post(PAGE, shown(alice)).status_code == 204
    assert not Operation.objects.exists()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("megabytes", "text"), [(2000, "2000 MB"), (1536, "1.5"), (1280, "1.25"), (1152, "1152 MB")])
def test_untouched_values_stay_exactly_as_they_are(alice, cluster, machine, megabytes, text):
    sample_cluster.store(cluster, instead=(replace(machine, memory_mb=megabytes, notes=" a\r\nb ", memory_min_mb=512),))
    entered = shown(alice)
    assert entered["memory"] == [text]
    alice.post(PAGE, entered | {"tags": "mine"})
    assert requested() == SetMachine("dc-02", (("tags", "mine"),))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("keys", "field"), [(["dc-02"], "memory"), (["dc-01", "dc-02"], "memory_mb")])
def test_memory_is_entered_in_gigabytes_also_with_a_comma(alice, keys, field):
    address = reverse("properties", args=["ams"]) + "?kind=role"
    entered = Fields(alice.get(address + "".join(f"&key={key}" for key in keys)).text).values
    assert alice.post(address, entered | {field: "1.024"}).status_code == 422  # a thousand, or a little over one
    assert alice.post(address, entered | {field: "16,5"}).status_code == 204
    assert [codec.decode(one.command).values for one in Operation.objects.all()] == [(("memory_mb", "16896"),)] * len(
        keys
    )


@pytest.mark.slow
@pytest.mark.usefixtures("machine")
def test_a_refused_change_stays_in_the_dialog_and_can_be_corrected(alice):
    answer = apply(alice, shown(alice) | {"priority": "1000", "name": "DC-01", "notes": "Mine"})
    assert "1 requested, 1 refused" in answer.text
    assert [change.label for change in answer.context["properties"].pending.changes] == ["Name", "Notes"]
    Claim.objects.all().delete()
    assert apply(alice, Fields(answer.text).values | {"name": "DC-09"}).status_code == 204
    assert codec.decode(Operation.objects.latest("pk").command).values == (("name", "DC-09"), ("notes", "Mine"))


@pytest.mark.slow
def test_a_weaker_cluster_is_named_before_the_owners_are_applied(alice):
    entered = shown(alice) | {"possible_owners": ["ams-hv06"]}
    assert "no longer a possible owner" in alice.post(CHANGES, entered).text
    assert alice.post(PAGE, entered).status_code == 422
    assert not Operation.objects.exists()
    assert apply(alice, entered).status_code == 204


@pytest.mark.slow
def test_a_change_of_a_disk_that_is_gone_is_reported(alice, cluster, machine):
    entered = shown(alice) | {"size-d2": "5", "notes": "Mine"}
    sample_cluster.store(cluster, instead=(replace(machine, disks=machine.disks[:1]),))
    answer = alice.post(PAGE, entered)
    assert "no longer exists" in answer.text
    alice.post(PAGE, Fields(answer.text).values)
    assert requested() == SetMachine("dc-02", (("notes", "Mine"),))


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("action", "field", "locked"),
    [
        ("set-machine", "cpus", "notes"),
        ("set-priority", "priority", "cpus"),
        ("configure-machine", "priority", "failback"),
    ],
)
def test_a_limited_permission_opens_only_its_fields(client, cluster, action, field, locked):
    people.store(cluster, {"dc-02": ("old",)})
    client.force_login(people.user_with(Given("tag", "old", "chosen", actions=(action,))))
    entered = shown(client)
    assert (field in entered, locked in entered) == (True, False)
    value = "8" if field == "cpus" else "1000"
    assert (
        client.post(
            PAGE, entered | {locked: "on" if locked != "cpus" else "2", f"seen-{locked}": shown_value(client, locked)}
        ).status_code
        == 403
    )
    assert client.post(PAGE, entered | {field: value}).status_code == 204
    assert codec.decode(Operation.objects.get().command).values == ((field, value),)


def shown_value(client, field):
    return next(one.initial for one in client.get(PAGE).context["properties"].settings if one.field.name == field)


def test_the_warnings_are_for_the_changes_of_the_role_and_the_machine_together(cluster):
    commands = [SetRole("dc-02", (("anti_affinity", "dc"),)), SetMachine("dc-02", (("memory_mb", "65536"),))]
    (role,) = changed_items(commands, state_of(cluster))
    assert (role.anti_affinity, role.memory_mb) == (("dc",), 65536)


@pytest.mark.slow
def test_a_change_after_a_lost_answer_is_not_taken_for_a_repetition(alice, machine):
    first = shown(alice) | {"tags": ["new"]}
    assert [apply(alice, first).status_code for _ in range(2)] == [204, 204]
    answer = apply(alice, first | {"notes": ["Later"]})
    kept = Fields(answer.text).values
    assert (answer.status_code, kept["notes"][0].strip(), Operation.objects.count()) == (422, "Later", 1)
    assert kept["token"] != first["token"]


@pytest.mark.slow
def test_a_limit_of_static_memory_is_not_dropped_silently(alice, machine):
    answer = apply(alice, shown(alice) | {"maximum": ["64"]})
    assert (answer.status_code, "Switch on dynamic memory" in answer.text) == (422, True)


@pytest.mark.slow
def test_a_short_boot_order_for_the_next_start_is_no_change(alice, cluster, machine):
    sample_cluster.store(cluster, instead=(replace(machine, pending=(("boot_order", "network,disk"),)),))
    apply(alice, shown(alice) | {"notes": ["New"]})
    assert requested().values == (("notes", "New"),)


def test_the_url_of_the_settings_shows_the_page_of_the_machine_with_the_dialog(alice):
    page, _, dialog = alice.get("/clusters/ams/settings/dc-02").text.partition('<dialog id="dialog"')
    assert 'data-one="dc-02"' in page
    assert "Settings for DC-02" in dialog
