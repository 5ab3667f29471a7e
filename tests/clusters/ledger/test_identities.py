"""On Pacemaker, machines are deleted and created with other tools, also while the console is off."""

from dataclasses import replace
from datetime import timedelta
from importlib import import_module

import pytest
from asgiref.sync import async_to_sync
from django.apps import apps
from django.utils import timezone

from clustermgr.approvals.services import deciding
from clustermgr.approvals.words.titles import outcome_mark
from clusters.access import permissions
from clusters.contract.backend import Observation
from clusters.domain import operations, protections
from clusters.domain.commands import CreateRole, RemoveRole, SetResource, SetRole
from clusters.domain.items import ClusterInfo, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.operations import Status
from clusters.domain.requests.approvals import Outcome
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.times.comparison.differences import with_replaced
from clusters.domain.values.traits import Trait
from clusters.ledger import identities, ledger, snapshots
from clusters.ledger.past.last_changes import Span, origins
from clusters.models import (
    Approval,
    ApprovalRule,
    AuditEntry,
    EndedRole,
    Gauge,
    LimitedPermission,
    Operation,
    Transition,
    UnconfirmedRole,
)
from clusters.operations import approvals, protecting, repeating, services, undoing
from clusters.operations.controller import Controller
from tests.fixtures.ledger import N1, N2, NOON, after
from tests.support.fake_cluster import FakeBackend, FakeCluster
from vms.domain.commands import DeleteMachine, RemoveMachine
from vms.domain.items import VirtualMachine

INFO, WEB = ClusterInfo("self", "Lab", current_host="n1"), Key("role", "web")
HIGH = SetRole("web", (("priority", "3000"),))


def machine(uuid, owner="n1"):
    return (
        Role("web", "web", RoleType.VIRTUAL_MACHINE, owner=owner),
        Resource("web", "web", "web", "virtual-machine"),
        VirtualMachine("web", "web", "web", uuid, owner=owner),
    )


OLD, NEW, UNREAD, MISSING = machine("1111"), machine("2222", "n2"), machine(""), ()
SERVICE = (Role("web", "web", RoleType.OTHER, owner="n1"),)


def see(books, *observations, info=INFO, decided=()):
    for items in observations:
        books.see(info, N1, N2, *items, at=after(snapshots.current(books.cluster.pk).seq), decided=decided)


@pytest.fixture
def guarded(books, alice, bob):
    """Bob has a permission for the machine, and Alice has protected it."""
    see(books, OLD)
    limit = {"limit_kind": "machine", "limit_value": "web", "action_set": "use"}
    LimitedPermission.objects.create(user=bob, cluster=books.cluster, **limit)
    protecting.switch_on(books.cluster, WEB, alice)
    return books


def may_use(user, cluster):
    state = snapshots.current(cluster.pk).state
    return not permissions.action_refusal(permissions.audience(user), cluster, "shut-down", state, WEB)


def is_protected(cluster):
    """Return what this process and one that starts now agree on."""
    here = protections.find(snapshots.current(cluster.pk).state, WEB)
    snapshots._snapshots.clear()
    assert protections.find(snapshots.current(cluster.pk).state, WEB) == here
    return here is not None


REPLACED = {
    "while the console is off": [NEW],
    "after a time": [MISSING, NEW],
    "unread at first": [MISSING, UNREAD, NEW],
    "while it is unread": [UNREAD, NEW],
    "by a service": [MISSING, SERVICE],
}
KEPT = {
    "unread": [UNREAD],
    "read again": [UNREAD, OLD],
    "missing for a while": [MISSING, OLD],
    "missing, then unread": [MISSING, UNREAD, OLD],
    "on another node": [machine("1111", "n2")],
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("observations", REPLACED.values(), ids=REPLACED)
def test_another_machine_gets_neither_permission_nor_protection(guarded, cluster, bob, observations):
    see(guarded, *observations)
    assert (may_use(bob, cluster), is_protected(cluster)) == (False, False)
    assert not LimitedPermission.objects.exists()
    assert AuditEntry.objects.filter(event="protection-changed", details__on=False).count() == 1
    assert not UnconfirmedRole.objects.exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("observations", KEPT.values(), ids=KEPT)
def test_the_same_machine_keeps_both(guarded, cluster, bob, observations):
    see(guarded, *observations)
    assert (may_use(bob, cluster), is_protected(cluster)) == (True, True)
    assert not EndedRole.objects.exists()


def test_a_machine_that_returns_unread_is_protected_but_not_permitted(guarded, cluster, bob):
    see(guarded, MISSING, UNREAD)
    assert (may_use(bob, cluster), is_protected(cluster)) == (False, True)


def test_a_protection_that_was_set_for_the_new_machine_stays(books, cluster, alice):
    see(books, OLD, MISSING, UNREAD)
    protecting.switch_on(cluster, WEB, alice)
    see(books, NEW)
    assert is_protected(cluster)


def test_on_windows_a_role_that_returns_is_the_same(guarded, cluster, bob):
    see(guarded, OLD, MISSING, UNREAD, info=replace(INFO, traits=(Trait.WINDOWS,)))
    assert (may_use(bob, cluster), is_protected(cluster)) == (True, True)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("items", "is_same"), [(OLD, True), (NEW, False)])
def test_a_reset_forgets_no_identity(guarded, cluster, bob, items, is_same):
    ledger.reset(cluster.pk)
    see(type(guarded)(cluster), items)
    assert may_use(bob, cluster) is is_same


def succeed(books, command, user, *observations):
    operation = replace(ledger.operation_of(services.request(books.cluster, command, user)), status=Status.SUCCEEDED)
    see(books, *observations[:-1])
    see(books, observations[-1], decided=(operation,))
    return Operation.objects.get(key=operation.key)


@pytest.mark.parametrize(("command", "stays"), [(DeleteMachine("web"), False), (RemoveMachine("web"), True)])
def test_a_permission_ends_with_the_machine_and_not_with_its_role(guarded, cluster, alice, bob, command, stays):
    protecting.switch_off(cluster, WEB, alice)
    succeed(guarded, command, alice, MISSING, MISSING)
    assert LimitedPermission.objects.exists() is stays
    see(guarded, OLD)
    assert may_use(bob, cluster) is stays


@pytest.mark.parametrize("in_console", [False, True])
def test_a_service_keeps_its_protection_unless_it_is_certainly_new(books, cluster, alice, in_console):
    see(books, SERVICE)
    protecting.switch_on(cluster, WEB, alice)
    see(books, MISSING)
    if in_console:
        creation = operations.Operation("op-1", CreateRole("web", RoleType.GENERIC_SERVICE), Status.SUCCEEDED)
        see(books, SERVICE, decided=(creation,))
    see(books, SERVICE)
    assert is_protected(cluster) is not in_console


@pytest.mark.slow_variants
@pytest.mark.parametrize(("observations", "is_same"), [([NEW], False), ([MISSING, UNREAD], False), ([UNREAD], True)])
def test_undo_and_try_again_are_only_for_the_same_machine(books, cluster, alice, observations, is_same):
    see(books, OLD)
    done = succeed(books, HIGH, alice, OLD)
    failed = services.request(cluster, SetResource("web", (("restart_threshold", "3"),)), alice)
    see(books, OLD, decided=(replace(ledger.operation_of(failed), status=Status.FAILED),))
    see(books, *observations)
    done.refresh_from_db()
    failed.refresh_from_db()
    assert undoing.refusal(done, done.ended_at).code == ("" if is_same else "role-was-replaced")
    assert bool(repeating.refusal(failed)) is not is_same


@pytest.mark.slow_variants
@pytest.mark.parametrize(("items", "outcome"), [(NEW, "withdrawn"), (UNREAD, "waiting")])
def test_waiting_requests_end_with_their_machine(guarded, cluster, alice, items, outcome):
    ApprovalRule.objects.create(cluster=cluster, level="destroys")
    state = snapshots.current(cluster.pk).state
    approvals.store(cluster, alice, approvals.of_commands([CommandRequest("a", DeleteMachine("web"))], "", state), "")
    approvals.store(cluster, alice, approvals.unprotect([WEB], ["web"]), "")
    other = approvals.store(
        cluster, alice, approvals.of_commands([CommandRequest("b", RemoveRole("db"))], "", state), ""
    )
    see(guarded, items)
    for request in Approval.objects.exclude(pk=other.pk):
        assert request.outcome == outcome
        assert bool(deciding.decision_refusal(request, timezone.now())) is (items is NEW)
        assert ("deleted or replaced" in outcome_mark(request, Outcome(outcome)).word) is (items is NEW)
    assert Approval.objects.get(pk=other.pk).outcome == "waiting"


class Showing(FakeBackend):
    def __init__(self, items):
        super().__init__(FakeCluster())
        self.items = items

    async def observe(self, cursor):
        return Observation(after(60), State.of([INFO, N1, N2, *self.items]))


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    ("status", "items", "result"),
    [
        ("queued", NEW, "failed"),
        ("running", NEW, "unknown"),
        ("queued", UNREAD, "running"),
        ("running", OLD, "running"),
    ],
)
def test_a_deletion_that_was_interrupted_is_not_sent_for_another_machine(books, cluster, alice, status, items, result):
    see(books, OLD)
    services.request(cluster, DeleteMachine("web"), alice)
    Operation.objects.update(status=status)
    backend = Showing(items)
    async_to_sync(Controller(cluster.pk, backend, books.term).step)()
    operation = Operation.objects.get()
    assert (operation.status, operation.is_outdated) == (result, items is NEW)
    assert backend.engine.received == ([] if items is NEW else [operation.key])


def test_the_readings_of_the_new_machine_begin_with_it(books, cluster):
    see(books, OLD)
    for slot, (kind, key) in enumerate((("role", "web"), ("node", "web"))):
        Gauge.objects.create(cluster=cluster, kind=kind, key=key, slot=slot, since=NOON)
    see(books, NEW)
    assert list(Gauge.objects.filter(since__gt=NOON + timedelta(days=1)).values_list("kind", flat=True)) == ["role"]


@pytest.mark.parametrize(("observations", "seconds"), [([NEW], 0), ([MISSING, NEW], 1)])
def test_another_machine_has_not_moved_but_was_added(books, cluster, observations, seconds):
    see(books, OLD)
    old = snapshots.current(cluster.pk)
    see(books, *observations)
    new = snapshots.current(cluster.pk)
    assert not Transition.objects.exists()
    _, found = with_replaced(old.state, new.state, identities.ended_between(cluster.pk, old.seq, new.seq))
    assert [(one.field, one.after) for one in found] == [("exists", False), ("exists", True)]
    removed, added = map(origins(Span(cluster.pk, old.seq, new.seq), found).get, found)
    assert (removed.cause, added.cause, added.at - removed.at) == ("outside", "outside", timedelta(seconds=seconds))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("items", "is_same"), [(OLD, True), (NEW, False)])
def test_an_upgrade_finds_the_machines_that_are_missing(guarded, cluster, bob, items, is_same):
    see(guarded, MISSING)
    UnconfirmedRole.objects.all().delete()
    import_module("clusters.migrations.0064_roles_deleted_earlier").record_missing_roles(apps, None)
    see(guarded, items)
    assert (may_use(bob, cluster), is_protected(cluster)) == (is_same, is_same)
