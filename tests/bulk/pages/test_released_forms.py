"""Programs that post the forms of released versions get the same operations."""

import pytest

from clusters.models import Operation
from tests.bulk.office import MACHINES, hidden_fields, text_of
from vms.models import VirtualMachine


def post(office, action, /, names=("VM-0001",), **answers):
    rows = list(VirtualMachine.objects.filter(name__in=names).values_list("pk", flat=True))
    fields = {"action": action, "_selected_action": rows, "rows": ",".join(map(str, rows)), "token": "t", "agreed": "1"}
    return office.client.post(MACHINES, fields | {f"ask-{name}": value for name, value in answers.items()})


def requested():
    return [(one.action, dict(one.command.get("values", ()))) for one in Operation.objects.filter(batch="t")]


@pytest.mark.parametrize(
    ("action", "answers", "expected"),
    [
        ("set-machine", {"memory_mb": "9216", "cpus": ""}, [("set-vm", {"memory_mb": "9216"})]),
        ("set-machine", {"memory_mb": "12"}, []),
        ("set-priority", {"priority": "0"}, [("set-role", {"priority": "0"})]),
        ("set-offline-action", {"action": "2"}, [("set-offline-action", {})]),
        ("set-preferred-owners", {"preferred_owners": ["A-HV02"]}, [("set-role", {"preferred_owners": "A-HV02"})]),
        ("configure-machine", {"notes": "In May", "tags": ""}, [("set-vm", {"notes": "In May"})]),
        ("configure-machine", {"tags": "test", "remove_tags": "on"}, []),
        ("configure-machine", {}, []),
        ("live-migrate-best", {}, [("live-migrate", {})]),
        ("stop-machine", {}, []),
        ("stop-machine", {"reason": "maintenance"}, [("stop-role", {})]),
    ],
)
def test_a_released_form_requests_its_operations_once(office, action, answers, expected):
    for _ in range(2):
        post(office, action, **answers)
    assert requested() == expected


def test_many_machines_need_their_number(office):
    office.add("B")
    names = [f"VM-000{number}" for number in range(1, 5)]
    post(office, "configure-machine", names, notes="x", typed="7")
    assert not requested()
    post(office, "configure-machine", names, notes="x", typed="8")
    assert len(requested()) == 8


def test_a_program_can_follow_the_hidden_fields_of_each_page(office):
    form = office.choose("set-priority", "VM-0001")
    preview = office.client.post(MACHINES, hidden_fields(form) | {"ask-priority": "0"})
    assert not Operation.objects.exists()
    office.client.post(MACHINES, hidden_fields(preview) | {"ask-reason": "policy"})
    assert Operation.objects.get().reason == "policy"


def test_only_its_check_box_removes_a_value(office):
    office.apply(office.preview("VM-0001", tags=("add", "web"), preferred_owners=("add", "A-HV01")))
    post(office, "configure-machine", notes="In May", tags="", remove_tags="on")
    assert requested() == [("set-vm", {"notes": "In May", "tags": ""})]


def test_an_empty_list_removes_the_preferred_owners(office):
    office.apply(office.preview("VM-0001", preferred_owners=("add", "A-HV01")))
    post(office, "set-preferred-owners")
    assert requested() == [("set-role", {"preferred_owners": ""})]


def test_a_missing_value_is_named(office):
    assert "A value is missing" in text_of(post(office, "set-offline-action"))
    assert not Operation.objects.exists()
