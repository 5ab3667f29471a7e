"""Kept tags give permissions: who may change them, what is approved and recorded, and where they count."""

import asyncio

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.approvals.services import deciding
from clustermgr.rehearsals.services.copies import create_copy
from clustermgr.server.backend_table import create_simulator
from clustermgr.server.backend_table.real import with_access
from clusters.access import permissions
from clusters.access.permissions import Denied
from clusters.domain.items import Role
from clusters.ledger import lease, processes, snapshots
from clusters.models import ApprovalRule, AuditEntry, Operation
from clusters.operations import services
from clusters.operations.approvals import AwaitsApproval
from clusters.operations.controller import Controller
from tests.clusters.pages.limits.oracle import Given
from tests.clusters.pages.limits.people import user_with
from vms.domain.commands import SetMachine
from vms.domain.identities import identity_of
from vms.domain.items import OfflineAction
from vms.models import KeptTags

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
OWN, OTHER = "VM-0001", "VM-0002"
NEEDS_APPROVAL = {"offline_action": str(int(OfflineAction.TURN_OFF))}


class Controlled:
    """A simulated cluster with its controller. The console keeps its tags, unless it is a copy."""

    def __init__(self, cluster, runner):
        backend = create_simulator(cluster, clock=lambda: 0.0)
        if not cluster.is_copy:
            backend = with_access(backend, cluster, has_tags=False, acts=True)
        term = lease.acquire(cluster.pk, processes.own_name(), timezone.now())
        self.cluster = cluster
        self.runner = runner
        self._controller = Controller(cluster.pk, backend, term)
        self._step()

    def _step(self):
        self.runner.run(self._controller.step())

    @property
    def state(self):
        return snapshots.current(self.cluster.pk).state

    def tags(self):
        self._step()
        self._step()
        return self.state.find(Role, OWN).tags

    def set(self, user, role=OWN, **values):
        services.request(self.cluster, SetMachine(role, tuple(values.items())), user)
        return self.tags()

    def permits(self, user):
        command = SetMachine(OWN, (("notes", "x"),))
        return not permissions.command_refusal(permissions.audience(user), self.cluster, command, self.state)


def added(slug, runner):
    options = {"sample": "sized", "profile": "2022", "nodes": 2, "machines": 2, "began": timezone.now().isoformat()}
    return Controlled(services.add_cluster(slug, slug, "simulator", options), runner)


def holder(value, limit="tag", cluster="hv"):
    return user_with(Given(limit, value, "chosen", ("configure-machine", "set-offline-action", "turn-off"), cluster))


def awaited(hv, user, **values):
    ApprovalRule.objects.get_or_create(cluster=hv.cluster, level="interrupts")
    with pytest.raises(AwaitsApproval) as raised:
        hv.set(user, **values, **NEEDS_APPROVAL)
    return raised.value.approval


@pytest.fixture
def root():
    return User.objects.create_superuser("root")


@pytest.fixture
def hv(root):
    with asyncio.Runner() as runner:
        hv = added("hv", runner)
        assert hv.set(root, tags="shop") == ("shop",)
        yield hv


def test_a_limited_user_neither_gains_nor_gives_nor_takes_permissions_by_tagging(hv):
    user = holder("shop")
    holder("db", cluster="all")
    with pytest.raises(Denied):
        hv.set(user, OTHER, tags="shop")
    for tags in ("shop, DB ", "", "other"):
        with pytest.raises(Denied, match="tag-gives-rights"):
            hv.set(user, tags=tags)
    with pytest.raises(Denied, match="tag-gives-rights"):
        services.request_undo(Operation.objects.get(), user, "", timezone.now())
    assert hv.set(user, tags="shop,blue") == ("shop", "blue")


def test_tags_wait_for_the_approval_of_the_other_settings_of_their_request(hv, root):
    approval = awaited(hv, holder("shop"), tags="shop,blue")
    assert hv.tags() == ("shop",)
    deciding.approve(approval, root, timezone.now())
    assert hv.tags() == ("shop", "blue")
    assert hv.set(root, tags="alone") == ("alone",)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("present", ["shop", "shop,blue,db", ""])
def test_an_approval_checks_the_tags_and_permissions_of_its_own_moment(hv, root, present):
    approval = awaited(hv, holder("shop"), tags="shop,blue")
    holder("blue")
    holder("db")
    before = hv.set(root, tags=present)
    with pytest.raises(services.Refused):
        deciding.approve(approval, root, timezone.now())
    assert hv.tags() == before


def test_the_audit_log_says_who_has_set_which_tags(hv):
    requested, ended = AuditEntry.objects.filter(event__startswith="operation-").order_by("pk")
    assert (requested.person, requested.cluster, requested.subject) == ("root", "hv", OWN)
    assert "shop" in str(requested.details)
    assert "succeeded" in ended.details.values()


def test_tags_and_permissions_do_not_follow_a_uuid_into_another_cluster(hv, root):
    replicas = added("dr", hv.runner)
    assert identity_of(replicas.state, OWN) == KeptTags.objects.get().uuid
    users = holder("shop", cluster="all"), holder("shop"), holder(OWN, "machine")
    assert replicas.tags() == ()
    assert [(hv.permits(user), replicas.permits(user)) for user in users] == [(True, False)] * 3
    replicas.set(root, tags="shop,replica")
    assert [replicas.permits(user) for user in users] == [True, False, False]
    assert KeptTags.objects.get(cluster=hv.cluster).tags == ["shop"]
    services.remove_cluster(hv.cluster)
    assert added("hv", hv.runner).tags() == ()


def test_a_copy_has_tags_of_its_own_and_none_of_the_limited_permissions(hv, root):
    user = holder("shop")
    copy = Controlled(create_copy(hv.cluster, root, "Copy"), hv.runner)
    assert (copy.tags(), copy.permits(user)) == (("shop",), False)
    assert copy.set(root, tags="db") == ("db",)
    assert (hv.tags(), KeptTags.objects.get().tags) == (("shop",), ["shop"])
