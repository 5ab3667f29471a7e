"""The details of an operation, the audit, the CSV file and the API say the same about what happened."""

from html import unescape

import pytest

from clusters.domain.commands import AddDisk, InjectFault, MoveRole, StopRole, TakeOffline
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Resource, Role
from clusters.domain.operations import OPEN
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.models import AuditEntry, Operation
from clusters.operations import services
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.bulk.office import Office
from tests.clusters.pages.lists.test_csv_files import sheet
from tests.connections.windows.acting_console import acting_console
from tests.support.api_client import ApiClient
from tests.winlab.lab import Lab
from vms.domain.commands import SaveMachine, SetMachine, SetOfflineAction, TurnOffMachine
from vms.domain.hardware import NewDisk
from vms.domain.items import OfflineAction

pytestmark = pytest.mark.slow

MACHINE = "VM-0001"


@pytest.fixture
def office(db, monkeypatch):
    made = Office(monkeypatch)
    made.add("A", nodes=2, machines=2)
    return made


def request(office, command):
    return services.request(office.clusters["A"].cluster, command, office.user)


def finish(office, operation):
    for seconds in (1, 1, 120, 600):
        office.observe(seconds)
    operation.refresh_from_db()
    return operation


def carry_out(office, command):
    return finish(office, request(office, command))


def owner(office):
    return office.clusters["A"].engine.facts.role(MACHINE).owner


def records(office, operation):
    """Return the texts of its details, of the audit, of the CSV file and of the API."""
    pages = (f"/clusters/a/operations/?sel={operation.key}", "/clusters/a/audit/")
    lines = sheet(office.client, "/clusters/a/sheets/operation.csv")
    answer = ApiClient(office.user).get(f"clusters/a/operations/{operation.key}").json()
    texts = [unescape(office.client.get(page).text) for page in pages]
    return [*texts, str(lines), str([answer["detail"], *answer["settings"]])]


@pytest.mark.thorough
def test_a_move_keeps_the_offline_action_that_it_used(office):
    carry_out(office, SetOfflineAction(MACHINE, OfflineAction.TURN_OFF))
    move = carry_out(office, MoveRole(MACHINE))
    carry_out(office, SetOfflineAction(MACHINE, OfflineAction.SHUT_DOWN))
    Operation.objects.exclude(pk=move.pk).delete()
    for text in records(office, move):
        assert f"Turned off, then started on {owner(office)}." in text
        assert "Offline action: Turn off" in text
    assert ApiClient(office.user).get(f"clusters/a/operations/{move.key}").json()["offline_action"] == "turn-off"
    ended = AuditEntry.objects.get(event="operation-ended", details__operation=move.key)
    assert ended.details["offline_action"] == "turn-off"


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("before", "action", "result"),
    [
        (None, "save", "Saved, then started on {}."),
        (SetOfflineAction(MACHINE, OfflineAction.SHUT_DOWN), "shut-down", "Shut down, then started on {}."),
        (
            SetOfflineAction(MACHINE, OfflineAction.SHUT_DOWN_FORCED),
            "shut-down-forced",
            "Shut down (forced), then started on {}.",
        ),
        (TurnOffMachine(MACHINE), "none", "Moved to {} while it was off."),
        (SaveMachine(MACHINE), "none", "Moved to {} while it was saved."),
    ],
)
def test_the_result_of_a_move(office, before, action, result):
    if before:
        carry_out(office, before)
    move = carry_out(office, MoveRole(MACHINE))
    assert (move.offline_action, sentence(move.message)) == (action, result.format(owner(office)))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("of_resource", [False, True])
def test_the_result_of_taking_offline(office, of_resource):
    resources = office.clusters["A"].engine.facts.all(Resource)
    resource = next(one for one in resources if one.role == MACHINE and one.type == "virtual-machine")
    stop = carry_out(office, TakeOffline(resource.id) if of_resource else StopRole(MACHINE))
    assert sentence(stop.message) == "Saved, and left offline."


def test_the_offline_action_counts_when_the_move_is_sent(office):
    office.change(MACHINE, offline_action=OfflineAction.TURN_OFF)
    move = request(office, MoveRole(MACHINE))
    office.change(MACHINE, offline_action=OfflineAction.SHUT_DOWN)
    office.observe(1)
    office.change(MACHINE, offline_action=OfflineAction.SAVE)
    assert finish(office, move).offline_action == "shut-down"


def test_a_guest_that_ignores_the_request_is_not_recorded_as_shut_down(office):
    office.change(MACHINE, offline_action=OfflineAction.SHUT_DOWN)
    carry_out(office, InjectFault(Fault(FaultType.GUEST_DEAF, MACHINE)))
    move = carry_out(office, MoveRole(MACHINE))
    assert move.status not in OPEN
    assert "Shut down, then" not in sentence(move.message)


def test_all_records_have_the_changes_of_devices(office):
    change = carry_out(office, SetMachine(MACHINE, (("tags", "web"),), new_disks=(NewDisk("Logs", 5120),)))
    for text in records(office, change):
        assert "Tags: – → web" in text
        assert "New disk Logs: 5 GB" in text


def test_an_operation_without_stored_lines_has_the_values_of_its_time(office):
    first = carry_out(office, SetOfflineAction(MACHINE, OfflineAction.TURN_OFF))
    carry_out(office, SetOfflineAction(MACHINE, OfflineAction.SHUT_DOWN))
    Operation.objects.update(setting_lines=None)
    for text in records(office, first):
        assert "Offline action: Save → Turn off" in text


def test_the_object_of_add_disk_has_its_name(office):
    state = state_of(office.clusters["A"].cluster)
    disk = UnclusteredDisk("{5f0c8a52-7c1e-4f55-9a47-0d6f3c1b2e90}", "Disk 7")
    assert services.name_of(type(state).of([disk]), AddDisk(disk.id).subject) == "Disk 7"


@pytest.mark.django_db(transaction=True)
def test_a_move_on_hyper_v_names_its_offline_action():
    with acting_console(Lab.sized(nodes=2, machines=2)) as console:
        role = next(role.id for role in console.state.all(Role) if role.name == MACHINE)
        for command in (SetOfflineAction(role, OfflineAction.TURN_OFF), MoveRole(role)):
            services.request(console.cluster, command, console.user)
            console.until(lambda: not Operation.objects.filter(status__in=list(OPEN)).exists())
        names = names_of(console.state)
        node = names[console.state.find(Role, role).owner]
        assert sentence(Operation.objects.latest("pk").message, names) == f"Turned off, then started on {node}."
