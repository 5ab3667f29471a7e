"""The action test, from its page through stored operations to the lab."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.approvals.services import topics
from clustermgr.backends.windows.acting.endings import Unknown
from clustermgr.backends.windows.hyperv.procedures import creating, membership
from clustermgr.connections.domain import step_results
from clustermgr.connections.domain.action_test import MIGRATIONS, REMOVALS, StepKind, StepVerdict
from clustermgr.connections.domain.own_machine import own_machine
from clustermgr.connections.domain.step_commands import creation
from clustermgr.connections.models import ActionTestRun
from clustermgr.server.backups import rules
from clusters.domain.actions.definition import Tier
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.operations import OPEN
from clusters.models import Approval, ApprovalRule, AuditEntry, Incident, Operation
from clusters.operations import services
from clusters.presenters.actions.menu import action_menu
from tests.backends.windows.acting.lab_with_files import lab_with
from tests.connections.windows.acting_console import acting_console
from vms.domain.commands import DeleteMachine
from vms.domain.items import VirtualMachine

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
NOTHING_LEFT = "The test has left no machine and no disk."


@pytest.fixture
def console():
    with acting_console(lab_with()) as console:
        console.before = console.contents()
        yield console


@pytest.fixture
def impatient(monkeypatch):
    for name in ("PATIENCE", "REMOVAL_PATIENCE"):
        monkeypatch.setattr(step_results, name, timedelta(milliseconds=1))


def create(console):
    console.post(consent="on")
    console.until(lambda: console.test.results)


def settle(console):
    console.until(lambda: not Operation.objects.filter(status__in=OPEN).exists(), continues=False)


def notes(console, submenu="moves"):
    machine = next(machine for machine in console.state.all(VirtualMachine) if machine.name == "web1")
    menu = action_menu(console.cluster, [Key("role", machine.id)], Tier.OPERATOR, "", submenu=submenu)
    return {item.name: item.note.text for group in menu.groups for item in group.items}


def assert_no_trace(console):
    assert console.contents() == console.before
    assert NOTHING_LEFT in console.page()
    assert not Incident.objects.filter(name=console.test.machine).exists()


@pytest.mark.thorough
def test_an_approved_test_proves_all_but_the_shutdown_of_a_guest(console):
    ApprovalRule.objects.create(cluster=console.cluster, level="destroys")
    assert "Confirm that the console may" in console.post().text
    assert console.post(consent="on").status_code in (302, 303)
    assert not ActionTestRun.objects.exists()
    assert not any(notes(console).values())
    topics.carry_out(topics.Case(Approval.objects.get(), console.cluster, console.user, timezone.now()))
    assert "already in progress" in console.post(consent="on").text
    results = console.finish().results
    moves = [result.verdict for result in results if result.step.kind in MIGRATIONS]
    assert (moves.count(StepVerdict.PASSED), moves.count(StepVerdict.INCONCLUSIVE)) == (10, 2), results
    assert step_results.proofs(results) == dict.fromkeys(set(StepKind) - {StepKind.DISCARD}, True)
    assert console.lab.commands.count("Resize-VHD") == 1
    assert all(row.accepted_limits == [] for row in Operation.objects.all())
    assert_no_trace(console)
    assert notes(console)["live-migrate"].startswith("Passed")
    assert notes(console)["move-machine"].endswith("without a guest shutdown")
    assert notes(console, "")["properties"].endswith("for memory and disk size")
    assert AuditEntry.objects.filter(event="run-started").count() == 1
    assert AuditEntry.objects.get(event="run-ended").details["result"] == "succeeded"


@pytest.mark.thorough
def test_a_failed_migration_shows_in_menus_and_opens_no_incident(console):
    console.lab.commands.refused = {"Move-ClusterVirtualMachineRole": 5}
    create(console)
    console.until(lambda: console.test.step.kind is StepKind.QUICK_MIGRATE)
    console.post(cancel="yes")
    console.finish()
    assert notes(console)["live-migrate"].startswith("Failed")
    assert notes(console)["quick-migrate"] == ""
    assert_no_trace(console)


@pytest.mark.thorough
def test_the_console_restarts_during_each_operation(console):
    console.post(consent="on")
    while not console.test.has_ended:
        count = Operation.objects.count()
        console.until(lambda count=count: Operation.objects.count() > count or console.test.has_ended)
        # A restart can end an operation that is sent only once. So the removal needs one undisturbed try of each step.
        waiting = [step.kind for step in console.test.waiting]
        if len(waiting) > 2 * len(REMOVALS) or waiting == [StepKind.DELETE, StepKind.DISCARD, *REMOVALS]:
            console.restart()
    assert console.lab.commands.count("New-VM") == 1
    assert Operation.objects.count() > 20, console.test
    assert_no_trace(console)


@pytest.mark.thorough
def test_a_guest_that_never_shuts_down_is_no_failure(console):
    create(console)
    console.lab.run(f"fail guest-deaf {console.test.machine}")
    assert step_results.overall_result(console.finish()) == "succeeded", console.test
    assert_no_trace(console)


@pytest.mark.thorough
@pytest.mark.parametrize("refused", ["New-VHD", "New-VM", "Add-ClusterVirtualMachineRole", "Priority"])
def test_a_failed_creation_leaves_nothing(console, refused):
    console.lab.commands.refused = {refused: 5}
    create(console)
    assert console.finish().results[0].verdict is StepVerdict.FAILED
    assert_no_trace(console)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("has_arrived", [True, False])
def test_a_lost_answer_about_the_new_role_leaves_nothing(console, monkeypatch, has_arrived):
    async def without_answer(*arguments):
        if has_arrived:
            await membership.add_to_cluster(*arguments)
        raise Unknown(say("windows-call-without-effect"))

    monkeypatch.setattr(creating, "add_to_cluster", without_answer)
    create(console)
    assert console.finish().results[0].verdict is StepVerdict.INCONCLUSIVE
    assert_no_trace(console)


@pytest.mark.thorough
def test_a_failed_deletion_names_what_is_left(console):
    console.lab.commands.refused = {"Remove-VM": 5}
    create(console)
    console.post(cancel="yes")
    test = console.finish()
    assert f"{test.folder} may be left" in console.page()
    assert Incident.objects.filter(name=test.machine).exists()


@pytest.mark.thorough
def test_another_machine_of_the_same_name_stays(console, impatient):
    console.post(consent="on")
    console.until(Operation.objects.exists)
    settle(console)
    own = next(machine for machine in console.state.all(VirtualMachine) if machine.name == console.test.machine)
    for command in (DeleteMachine(own.id), creation(console.test)):
        services.request(console.cluster, command, console.user)
        settle(console)
    assert own_machine(console.finish(), console.state) is None
    assert Operation.objects.count() == 3
    assert "has the name of a test machine" in console.page()


@pytest.mark.thorough
def test_whoever_cancels_removes_the_machine_of_a_disabled_user(console):
    create(console)
    User.objects.update(is_active=False)
    console.until(lambda: console.test.obstacle)
    assert Operation.objects.count() == 1
    console.client.force_login(User.objects.create_superuser("second"))
    console.post(cancel="yes")
    console.finish()
    assert Operation.objects.first().requested_by_name == "second"
    assert_no_trace(console)


def test_after_a_restore_the_page_names_the_machine(console):
    create(console)
    (line,) = rules.CHANGED["clusters.ActionTestRun"](None)
    test = console.test
    assert test.has_ended
    assert test.folder in line
    assert f"{test.folder} may be left" in console.page()
    ActionTestRun.objects.all().delete()  # as in a backup from before the test
    assert f"{test.machine} on N" in console.page()
