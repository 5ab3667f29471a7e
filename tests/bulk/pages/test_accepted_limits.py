"""A bulk edit follows the rule of all requests: what is not safe needs consent, limit by limit."""

import pytest

from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services import sending
from clusters.domain import codec
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.messages import say
from clusters.models import Operation
from tests.bulk.office import MACHINES, hidden_fields, text_of

BOTH = ("VM-0001", "VM-0002")


def preview_of_move(office):
    form = office.choose("move", *BOTH)
    fields = {**hidden_fields(form), "preview": "1", "way": "live-migrate", "target": "A-HV03"}
    return office.client.post(MACHINES, fields, follow=True)


def leave_room_for_one(office):
    node = office.clusters["A"].engine.state().nodes()[-1]
    for name in BOTH:
        office.change(name, memory_mb=node.memory_mb * 6 // 10)


def outcomes():
    return {(row.status, codec.decode(row.message).code if row.message else "") for row in Operation.objects.all()}


def test_an_edit_that_has_become_unsafe_does_not_start(office):
    office.confirm(preview_of_move(office))
    leave_room_for_one(office)
    office.work()
    assert outcomes() == {("failed", "not-safe")}


def test_an_edit_accepts_the_limits_that_its_preview_has_shown(office):
    leave_room_for_one(office)
    preview = preview_of_move(office)
    assert "Accept each consequence" in text_of(office.confirm(preview, accepts=False))
    office.confirm(preview)
    office.worker.step()
    office.observe()
    assert [row.accepted_limits for row in Operation.objects.all()] == [["memory"]] * 2
    assert ("failed", "not-safe") not in outcomes()


def test_consent_to_one_limit_is_none_to_another(office):
    leave_room_for_one(office)
    preview = preview_of_move(office)
    office.clusters["A"].engine.submit("backup", InjectFault(Fault(FaultType.BACKUP, "VM-0001", (("minutes", "600"),))))
    office.observe()
    assert "Accept each consequence" in text_of(office.confirm(preview))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("needing", "outcome"), [("VM-0002", ""), ("VM-0003", "not-safe")])
def test_an_edit_in_several_steps_may_stop_only_the_roles_of_its_later_lines(office, monkeypatch, needing, outcome):
    monkeypatch.setattr(sending, "IN_ONE_TRANSACTION", 1)
    office.confirm(office.choose("stop-machine", *BOTH))
    sending.Sender(BulkEdit.objects.get()).step()
    assert Operation.objects.get().accepted_limits == []
    office.change(needing, placement_reasons=(say("why-after-must", roles="VM-0001"),))
    row = Operation.objects.get()
    assert row.status != "queued"
    assert (codec.decode(row.message).code if row.status == "failed" else "") == outcome
