"""What changes between the preview and the moment at which a line is sent."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User

from clustermgr.bulk.domain.planning import GONE, Selected
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services import edits, sending
from clustermgr.bulk.services.checks import Checks
from clusters.access import permissions
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.models import Approval, ApprovalRule, Grant, Operation
from clusters.operations import services
from tests.bulk.office import lines_of
from tests.clusters.pages.limits.oracle import Given
from tests.clusters.pages.limits.people import user_with
from vms.domain.items import Power

BOTH = ("VM-0001", "VM-0002")


def confirmed(office, preview):
    """Return the part, confirmed but with nothing sent."""
    assert len(lines_of(preview)) == 2
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sending.Sender, "has_more", False)
        office.confirm(preview)
    assert not Operation.objects.exists()
    return BulkEdit.objects.get(confirmed_at__isnull=False)


def test_no_line_is_sent_before_a_later_one_is_approved(office, monkeypatch):
    monkeypatch.setattr(sending, "IN_ONE_TRANSACTION", 1)
    office.change("VM-0001", power=Power.OFF, state=RoleState.OFFLINE)
    ApprovalRule.objects.create(cluster=office.clusters["A"].cluster, level="interrupts")
    sending.Sender(confirmed(office, office.preview(*BOTH, vlan=("set", "77")))).step()
    assert (Approval.objects.count(), Operation.objects.count()) == (1, 0)


def test_a_machine_that_was_replaced_after_the_confirmation_is_left_alone(office):
    office.change("VM-0001", uuid="first")
    part = confirmed(office, office.preview(*BOTH, notes=("set", "new")))
    office.change("VM-0001", uuid="second")
    office.work()
    assert [office.machine(name).notes == "new" for name in BOTH] == [False, True]
    part.refresh_from_db()
    assert [selected.role for selected in edits.to_undo(part)] == ["VM-0002"]


@pytest.mark.slow
def test_nothing_is_sent_for_a_user_who_was_deleted(office):
    part = confirmed(office, office.preview(*BOTH, notes=("set", "new")))
    office.user.delete()
    sending.Sender(part).step()
    assert (part.stop_reason["code"], Operation.objects.count()) == ("no-access", 0)


def test_only_its_author_and_the_operators_of_its_cluster_stop_an_edit(office):
    own, other = office.clusters["A"].cluster, office.add("B", machines=1).cluster
    users = [User.objects.create(username=name) for name in ("author", "operator", "of-another-cluster")]
    for user, cluster in zip(users[1:], (own, other), strict=True):
        Grant.objects.create(user=user, cluster=cluster, tier=Grant.Tier.OPERATOR)
    part = BulkEdit(cluster=own, requested_by=users[0])
    assert [edits.may_stop(user, part) for user in users] == [True, True, False]


def test_the_preview_refuses_what_the_user_the_machine_or_the_cluster_does_not_allow(office, monkeypatch):
    cluster, state = office.clusters["A"].cluster, office.clusters["A"].engine.state()
    reader = User.objects.create(username="reader")
    Grant.objects.create(user=reader, cluster=cluster, tier=Grant.Tier.READER)

    def refused(user, action, *selection):
        lines = Checks(cluster, state, permissions.audience(user), action, {}).lines(selection)
        return [line.refusal.code for line in lines]

    first = Selected("VM-0001", "VM-0001")
    assert refused(office.user, "save", first, Selected("gone", "gone")) == ["", GONE.code]
    assert all(refused(reader, "save", first) + refused(office.user, "resume", first))
    monkeypatch.setattr(services, "unavailable_reason", lambda cluster: say("cluster-read-only"))
    assert refused(office.user, "save", first) == refused(office.user, "", first) == ["cluster-read-only"]


@pytest.mark.slow
def test_a_line_that_the_preview_has_refused_stays_refused(office):
    part = confirmed(office, office.preview(*BOTH, notes=("set", "new")))
    sender = sending.Sender(part)
    sender.lines = [replace(sender.lines[0], refusal=say("bulk-no-room", node="N1")), sender.lines[1]]
    sender.step()
    office.work()
    assert [office.machine(name).notes == "new" for name in BOTH] == [False, True]


@pytest.mark.slow
def test_nothing_is_sent_for_a_machine_that_has_left_the_rights_of_the_user(office):
    for name in BOTH:
        office.change(name, tags=("web",))
    part = confirmed(office, office.preview(*BOTH, notes=("set", "new")))
    BulkEdit.objects.filter(pk=part.pk).update(requested_by=user_with(Given("tag", "web", "operate", cluster="all")))
    office.change("VM-0001", tags=())
    office.work()
    assert [office.machine(name).notes == "new" for name in BOTH] == [False, True]
