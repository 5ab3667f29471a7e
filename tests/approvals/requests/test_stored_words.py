"""What a dialog said stays readable after the cluster has changed: on pages, in the API and in the audit log."""

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.approvals.services import deciding
from clusters.domain.requests.approvals import ApprovalLevel
from clusters.models import ApprovalRule, AuditEntry, Operation
from clusters.operations import services, stored_words
from clusters.operations.approvals import AwaitsApproval
from tests.bulk.office import Office
from tests.support.api_client import ApiClient
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = pytest.mark.slow

LINE = "Offline action: Save → Turn off"


@pytest.fixture
def office(db, monkeypatch):
    made = Office(monkeypatch)
    made.add("A")
    return made


def request(office):
    command = SetOfflineAction("VM-0001", OfflineAction.TURN_OFF)
    return services.request(office.clusters["A"].cluster, command, office.user)


def test_an_ended_operation_has_the_values_before_and_after(office):
    address = f"/clusters/a/operations/?sel={request(office).key}"
    office.observe()
    office.observe(300)
    assert LINE in office.client.get(address).text
    assert "Opslaan → Uitschakelen" in office.client.get(address, headers={"Accept-Language": "nl"}).text
    details = AuditEntry.objects.get(event="operation-requested").details
    assert (details["settings"], details["values"]) == ([LINE], ["role: VM-0001", "action: 0"])


def test_a_rejected_request_says_what_it_asked_for(office):
    ApprovalRule.objects.create(cluster=office.clusters["A"].cluster, level=list(ApprovalLevel)[-1])
    with pytest.raises(AwaitsApproval) as waiting:
        request(office)
    approval = waiting.value.approval
    deciding.reject(approval, User.objects.create_superuser("second"), "no", timezone.now())
    answer = ApiClient(office.user).get(f"clusters/a/approvals/{approval.key}").json()
    assert (answer["status"], answer["settings"]) == ("rejected", [LINE])
    assert "power" in " ".join(answer["effects"])
    assert LINE in office.client.get("/access/requests/").text
    entries = AuditEntry.objects.filter(event__startswith="approval-")
    assert [entry.details["settings"] for entry in entries] == [[LINE], [LINE]]


def test_an_error_in_the_description_does_not_prevent_the_action(office, monkeypatch, caplog):
    monkeypatch.setattr(stored_words, "DESCRIPTIONS", [lambda command, state: 1 / 0])
    request(office)
    assert Operation.objects.get().setting_lines is None
    assert "could not be described" in caplog.text
