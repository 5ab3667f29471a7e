"""An edit would do more than its preview has shown, because a machine was changed meanwhile."""

import pytest

from clustermgr.approvals.services.details import present_details
from clusters.models import Approval, ApprovalRule
from clusters.operations import services
from tests.bulk.office import MACHINES, hidden_fields, text_of
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = pytest.mark.slow


@pytest.fixture
def preview(office):
    form = office.choose("move", "VM-0001", "VM-0002")
    return office.client.post(MACHINES, {**hidden_fields(form), "preview": "1", "way": "move-machine"}, follow=True)


def make_worse(office):
    services.request(office.clusters["A"].cluster, SetOfflineAction("VM-0002", OfflineAction.TURN_OFF), office.user)
    office.observe()
    office.observe()


def test_a_preview_that_comes_back_shows_the_difference(office, preview):
    make_worse(office)
    again = office.confirm(preview)
    assert "VM-0002: “Power cut, restart” instead of" in text_of(again)
    assert "instead of" not in text_of(office.confirm(again, accepts=False))
    assert "result" in office.confirm(again).context


def test_a_request_for_approval_confirms_nothing_for_a_machine_that_is_left_out(office, preview):
    site = office.clusters["A"]
    office.confirm(preview)
    make_worse(office)
    ApprovalRule.objects.create(cluster=site.cluster, level="interrupts")
    office.worker.step()
    approval = Approval.objects.get()
    assert [name for name, _why in approval.content["left_out"]] == ["VM-0002"]
    shown = present_details(approval, site.cluster, site.engine.state()).impact
    assert [group.names for group in shown.groups] == [("VM-0001",)]
