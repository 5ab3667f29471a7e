"""Events and moves that are read from the cluster's own records, with their causes."""

import re

import pytest

from clustermgr.backends.pacemaker.observing import event_history
from clustermgr.backends.pacemaker.observing.event_reader import EventReader
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.log import Cause, Transition
from clusters.domain.state import State
from tests.backends.pacemaker.recordings import chosen_view

PREFERENCE = '<rsc_location id="cli-prefer-big" rsc="big" role="Started" node="node1" score="INFINITY"/>'


def read_events(reader: EventReader, chosen: ChosenView, cursor: str) -> tuple[tuple[Transition, ...], str]:
    at, state = chosen.view.monitor.at, build_state(chosen, {chosen.view.node: chosen.view}, "", State())
    assert at
    _log, transitions, next_cursor = reader.read(chosen, state, cursor, at)
    return transitions, next_cursor


def with_starting_role(text: str) -> str:
    """Change the recording: vm1 is still starting on its new node."""
    changed = re.sub(r'(<resource id="vm1"[^>]*role=)"Started"', r'\1"Starting"', text)
    return re.sub(r'<lrm_rsc_op [^>]*operation_key="vm1_start_0"[^>]*/>', "", changed)


def test_a_failover_is_reported_while_the_role_starts_on_its_new_node() -> None:
    reader = EventReader()
    _, cursor = read_events(reader, chosen_view("vm-failed-1"), "")
    moves, cursor = read_events(reader, chosen_view("vm-failed-2", with_starting_role, with_starting_role), cursor)
    events = [(move.key.id, move.before, move.after, move.cause, move.evidence.code) for move in moves]
    assert events == [("vm1", "3", "1", Cause.FAILOVER, "evidence-failure")]
    arrived, _ = read_events(reader, chosen_view("vm-failed-2"), cursor)
    assert not arrived


def test_a_failure_that_was_resolved_is_not_the_cause_of_a_later_move() -> None:
    reader = EventReader()

    def with_old_failure(text: str) -> str:
        return with_starting_role(text).replace("2026-11-22 21:50:14Z", "2026-11-22 20:00:00Z")

    _, cursor = read_events(reader, chosen_view("vm-failed-1"), "")
    moves, _ = read_events(reader, chosen_view("vm-failed-2", with_old_failure, with_starting_role), cursor)
    assert not moves


def moved_by_administrator(text: str) -> str:
    """Change the recording: another administrator made the move."""
    return re.sub(r'<rsc_location id="console-live.*?</rsc_location>', PREFERENCE, text, flags=re.DOTALL)


def without_constraint(text: str) -> str:
    """Change the recording: the administrator has removed the constraint of the move, as pcs does."""
    return moved_by_administrator(text).replace(PREFERENCE, "")


def test_a_move_by_another_administrator_is_recognized_after_its_constraint_is_gone() -> None:
    reader = EventReader()
    _, cursor = read_events(reader, chosen_view("move-under-way", cib=moved_by_administrator), "")
    moved, _ = read_events(reader, chosen_view("move-arrived", cib=without_constraint), cursor)
    events = [(event.key.id, event.cause, dict(event.evidence.params)["constraint"]) for event in moved]
    assert events == [("big", Cause.OUTSIDE, "cli-prefer-big")]


def test_a_move_after_a_changed_setting_names_the_setting_as_its_cause() -> None:
    reader = EventReader()
    chosen = chosen_view("move-under-way", cib=without_constraint)
    _, cursor = read_events(reader, chosen, "")
    assert chosen.view.monitor.at
    reader.record_settings_change("big", "op-1", chosen.view.monitor.at)
    moved, _ = read_events(reader, chosen_view("move-arrived", cib=without_constraint), cursor)
    assert [(move.key.id, move.cause, move.operation) for move in moved] == [("big", Cause.USER, "op-1")]


def test_a_constraint_that_was_removed_earlier_is_not_the_cause_of_a_move() -> None:
    reader = EventReader()

    def one_minute_earlier(text: str) -> str:
        return text.replace("22:53:48", "22:52:48")

    _, cursor = read_events(reader, chosen_view("move-under-way", one_minute_earlier, moved_by_administrator), "")
    moved, _ = read_events(reader, chosen_view("move-arrived", cib=without_constraint), cursor)
    assert [(move.key.id, move.cause) for move in moved] == [("big", Cause.UNKNOWN)]


@pytest.mark.parametrize("name", ["vm-failed-1", "host-crashed-fenced", "migration-failed-default"])
def test_events_have_the_node_ids_of_the_console(name: str) -> None:
    view = chosen_view(name).view
    assert view.monitor.at
    entries = list(event_history.recorded_events(view, view.monitor.at))
    assert entries
    assert {entry.node for entry in entries} <= {node.id for node in view.monitor.nodes}


def test_a_live_migration_is_recorded_at_its_target_node() -> None:
    view = chosen_view("move-arrived").view
    events = [
        entry
        for group in view.cib.operations.values()
        for done in group
        if (entry := event_history.migration_event(done, view))
    ]
    assert events
    assert {entry.node for entry in events} <= {node.id for node in view.monitor.nodes}


REMOVING = (
    '<cluster_property_set id="console-keep-at-op-1--keep-0"><nvpair id="console-keep-at-op-1--keep-0-{}" '
    'name="stop-orphan-resources" value="false"/></cluster_property_set></crm_config>'
)


@pytest.mark.parametrize(("removing", "code"), [("", 90007), ("vm3", 90005), ("vm2", 90007)])
def test_the_event_of_a_removed_role_names_the_console_if_it_removed_the_role(removing: str, code: int) -> None:
    def with_removal(text: str) -> str:
        return text.replace("</crm_config>", REMOVING.format(removing)) if removing else text

    reader, chosen = EventReader(), chosen_view("healthy", cib=with_removal)
    at, state = chosen.view.monitor.at, build_state(chosen, {}, "", State())
    assert at
    without_vm3 = State({key: item for key, item in state.items() if key.id != "vm3"})
    _, _, cursor = reader.read(chosen, state, "", at)
    log, _, cursor = reader.read(chosen, without_vm3, cursor, at)
    assert [(entry.code, dict(entry.params)) for entry in log] == [(code, {"role": "vm3"})]
    assert not reader.read(chosen, without_vm3, cursor, at)[0]
