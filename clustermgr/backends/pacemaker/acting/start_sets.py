"""Sets for start order in Pacemaker: the programs that write them, and whether they are in force. Pure.

The order is optional: it counts only when roles of both sets start at the same time, as after a stop of the cluster.
So no role stops because an earlier one does.
"""

from collections.abc import Iterable, Iterator
from itertools import product
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.constraint_programs import delete_constraint, write_constraints
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.start_sets import constraint_ids, member_id, order_id, read_sets
from clusters.domain.commands import AddStartSet, ChangeStartSet, RemoveStartSet
from clusters.domain.editing import start_sets
from clusters.domain.items import GroupSet, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task
from clusters.domain.state import State

SetCommand = AddStartSet | ChangeStartSet | RemoveStartSet


def values_refusal(command: SetCommand, view: View) -> Message:
    """Return why Pacemaker cannot have the set, or NOTHING. It has no delay between the starts of roles."""
    state = _known_state(view)
    reason = start_sets.refusal(state, command)
    if reason or isinstance(command, RemoveStartSet):
        return reason
    group = start_sets.set_of(command, state)
    return NOTHING if (group.trigger, group.startup_delay_s) == ("online", 0) else say("pacemaker-has-no-start-delay")


def write_sets(command: SetCommand, view: View) -> Iterator[Argv]:
    """Return the programs that write the constraints of all sets, and delete those that are no longer needed."""
    constraints = Element("constraints")
    constraints.extend(_constraints(_sets_after(command, view)))
    if len(constraints):
        yield write_constraints(constraints)
    for identity in sorted(constraint_ids(view.cib) - {constraint.get("id", "") for constraint in constraints}):
        yield delete_constraint("rsc_order", identity)


def set_task(command: SetCommand, view: View) -> Task:
    """Return the task, which ends when the configuration contains the sets."""
    is_done = set(read_sets(view.cib)) == set(_sets_after(command, view))
    return SUCCEEDED if is_done else RUNNING


def _sets_after(command: SetCommand, view: View) -> tuple[GroupSet, ...]:
    state = _known_state(view)
    others = tuple(group for group in read_sets(view.cib) if group.id != command.start_set)
    return others if isinstance(command, RemoveStartSet) else (*others, start_sets.set_of(command, state))


def _constraints(groups: Iterable[GroupSet]) -> Iterator[Element]:
    members = {group.id: group.members for group in groups}
    for group in groups:
        for number, role in enumerate(group.members, 1):
            member = Element("rsc_order", {"id": member_id(group.id, number), "kind": "Optional"})
            alone = SubElement(member, "resource_set", {"id": f"{member_id(group.id, number)}.set"})
            SubElement(alone, "resource_ref", {"id": role})
            yield member
        for provider in group.providers:
            for number, (first, then) in enumerate(product(members.get(provider, ()), group.members), 1):
                facts = {"id": order_id(group.id, provider, number), "first": first, "then": then}
                yield Element("rsc_order", {**facts, "kind": "Optional", "symmetrical": "false"})


def _known_state(view: View) -> State:
    """Return the roles and sets."""
    return State.of([*(Role(unit.id, unit.id) for unit in view.monitor.units), *read_sets(view.cib)])
