"""Starts and stops of one request follow the start order: VM-0002 needs VM-0003, which needs VM-0001."""

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import StartRole
from clusters.domain.items import GroupSet, Role
from clusters.domain.keys import Key
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.requests.power_order import PowerOrder
from clusters.models import Incident, Operation
from clusters.operations import batches
from clusters.presenters.words.sentences import sentence
from tests.bulk.office import text_of
from vms.domain.commands import ShutDownMachine, TurnOffMachine

DATABASE, APPLICATION, WEB = CHAIN = ("VM-0001", "VM-0003", "VM-0002")


def group(role, *providers):
    return GroupSet(id=role, name=role, members=(role,), providers=providers)


@pytest.fixture
def office(office):
    for one in (group(DATABASE), group(APPLICATION, DATABASE), group(WEB, APPLICATION)):
        office.clusters["A"].engine.put(one)
    office.observe()
    return office


def request(office, *commands):
    requests = [CommandRequest(f"{command.name}-{command.role}", command) for command in commands]
    assert not batches.request_each(office.clusters["A"].cluster, requests, office.user, batch=requests[0].token)


def turns(office):
    """Return the machines that the cluster worked on together, until all operations have ended."""
    seen = []
    for _ in range(60):
        office.worker.step()
        office.observe(5)
        running = sorted(Operation.objects.filter(status__in=["running", "waiting"]).values_list("subject", flat=True))
        if not running:
            return seen
        if running not in seen:
            seen.append(running)
    raise AssertionError(seen)


@pytest.mark.thorough
def test_a_bulk_edit_stops_in_reverse_and_starts_in_order(office, monkeypatch):
    monkeypatch.setattr("clustermgr.bulk.services.sending.IN_ONE_TRANSACTION", 1)
    for action, order in (("shut-down", CHAIN[::-1]), ("start-role", CHAIN)):
        preview = office.choose(action, *CHAIN)
        assert "follow the start order" in text_of(preview)
        office.confirm(preview)
        assert turns(office) == [[role] for role in order]
        assert "Done: 3 of 3" in text_of(office.apply(preview))
    assert not Incident.objects.exists()


def test_any_request_follows_it_also_through_a_role_that_is_not_selected(office):
    request(office, *map(ShutDownMachine, (DATABASE, WEB, "VM-0004")))
    assert turns(office) == [[WEB, "VM-0004"], [WEB], [DATABASE]]


def test_a_machine_whose_shutdown_waits_can_be_turned_off(office):
    request(office, *map(ShutDownMachine, CHAIN))
    office.observe(1)
    request(office, TurnOffMachine(DATABASE))
    assert Operation.objects.get(subject=DATABASE, action=ShutDownMachine.name).status == "cancelled"


@pytest.mark.slow
def test_a_start_follows_one_that_is_in_progress(office):
    request(office, *map(TurnOffMachine, (DATABASE, APPLICATION)))
    turns(office)
    request(office, StartRole(APPLICATION))
    office.observe(0.1)
    office.observe(0.1)
    assert office.clusters["A"].engine.facts.role(DATABASE).status == "starting"
    result = text_of(office.apply(office.choose("start-role", DATABASE, APPLICATION)))
    assert "Done: 1 of 1" in result
    assert f"No change needed 1 Show in the list {APPLICATION}" in result
    assert not Incident.objects.exists()


def test_a_cycle_and_a_missing_set_still_give_an_order():
    order = PowerOrder([group("a", "b"), group("b", "a", "gone")])
    assert [order.position(StartRole(role)) for role in "abc"] == [2, 2, 0]


def announcements(office, action, *names):
    """Return what the bulk preview, the dialog and an approval request say."""
    dialog = office.client.get(f"/clusters/a/do/{action}", {"kind": "role", "key": names}).text
    state = office.clusters["A"].engine.state()
    commands = [ACTIONS[action].make(Key("role", name), {}) for name in names]
    request = " ".join(map(sentence, Assessment(commands, state).effects))
    return text_of(office.choose(action, *names)), dialog, request


@pytest.mark.thorough_variants
@pytest.mark.parametrize("action", ["shut-down", pytest.param("restart-machine", marks=pytest.mark.slow)])
def test_a_stop_names_the_dependent_roles_that_keep_running(office, action):
    for text in announcements(office, action, DATABASE, APPLICATION):
        assert text.count(f"needs a role that stops: {WEB}.") == 1
    for text in announcements(office, action, WEB):
        assert "a role that stops" not in text


@pytest.mark.slow
def test_a_start_names_exactly_the_roles_that_start_too(office):
    request(office, *map(TurnOffMachine, (*CHAIN, "VM-0004")))
    turns(office)
    for text in announcements(office, "start-role", WEB):
        assert text.count(f"2 stopped roles start too: {DATABASE}, {APPLICATION}.") == 1
    request(office, StartRole(WEB))
    turns(office)
    assert {role.id for role in office.clusters["A"].engine.state().all(Role) if role.status == "running"} == {*CHAIN}


@pytest.mark.thorough
def test_a_bulk_restart_follows_the_start_order_and_applies_pending_settings(office):
    office.change(WEB, pending=(("cpus", "7"),))
    preview = office.choose("restart-machine", *CHAIN)
    assert 'value="Restart 3 virtual machines"' in preview.text
    assert "Safe: Yes" not in text_of(preview)
    office.confirm(preview)
    assert turns(office) == [[role] for role in CHAIN]
    assert "Done: 3 of 3" in text_of(office.apply(preview))
    assert (office.machine(WEB).cpus, Incident.objects.exists()) == (7, False)
