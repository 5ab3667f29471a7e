"""Finds machines that run outside the cluster's control: on two hosts at the same time, or started manually.

Two copies of a machine write to the same disks and destroy its data. Pacemaker does not notice: it searches a node for
resources only when that node joins, and after a clean-up. The reports of all hosts are therefore compared with the
cluster's.
"""

from collections.abc import Container, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.parsing.monitor import Instance
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import fencing
from clustermgr.backends.pacemaker.state.half_stopped import is_without_pacemaker
from clustermgr.backends.pacemaker.state.instances import MIGRATING
from clustermgr.backends.pacemaker.state.nodes import why_down
from clustermgr.backends.pacemaker.state.remarks import busy_roles
from clusters.domain.keys import Key
from clusters.domain.log import Level, LogEntry
from clusters.domain.messages import Message, say
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain.items import Power

USING_DISKS = frozenset({Power.RUNNING, Power.PAUSED, Power.PAUSED_CRITICAL, Power.SAVING, Power.STOPPING})
"""In these states, the host uses the disks of the machine."""
EVENTS: dict[str, int] = {RoleStatus.RUNNING_TWICE: 90003, RoleStatus.RUNNING_OUTSIDE: 90004}


@dataclass(frozen=True, slots=True)
class MisplacedMachine:
    """A machine in the wrong place. `hosts` are the ids of its nodes, and `status` is the status for its role."""

    status: str
    hosts: tuple[str, ...]
    information: Message


def find_misplaced(subjects: Iterable[Subject], hosts: Mapping[str, Host], view: View) -> dict[str, MisplacedMachine]:
    """Return the machines in the wrong place by role. `hosts` has those that responded after the cluster, by id."""
    in_transition = frozenset(busy_roles(view.monitor))
    units = {unit.id: unit.members for unit in view.monitor.units}
    misplaced = {}
    for subject, running_on in _running(tuple(subjects), hosts):
        members = units.get(subject.role.id, ())
        if machine := _misplaced(subject, running_on, members, view, subject.role.id in in_transition):
            misplaced[subject.role.id] = machine
    return misplaced


def last_seen_outside(
    previous: Mapping[str, MisplacedMachine], answering: Container[str], view: View
) -> dict[str, MisplacedMachine]:
    """Return the machines that were running on a node which has since fallen silent, and which nobody has fenced."""
    stopped = (node for node in view.monitor.nodes if is_without_pacemaker(node) and node.id not in answering)
    unfenced = [node.id for node in stopped if why_down(node, view).code != "node-fenced"]
    return {
        role: MisplacedMachine(RoleStatus.RUNNING_OUTSIDE, (node,), say("last-seen-outside", node=node))
        for role, machine in previous.items()
        for node in unfenced
        if node in machine.hosts and role in view.monitor.by_id and fencing.is_enabled(view)
    }


def _running(subjects: tuple[Subject, ...], hosts: Mapping[str, Host]) -> Iterator[tuple[Subject, list[str]]]:
    """Return each machine with the hosts that run it. The target of a live migration does not count yet."""
    by_name = {subject.domain_name: subject for subject in subjects}
    by_uuid = {subject.domain.uuid: subject for subject in subjects if subject.domain and subject.domain.uuid}
    hosts_by_role: dict[str, list[str]] = {}
    for node, host in sorted(hosts.items()):
        for name, stats in host.machines.items():
            uuid = host.running[name].uuid if name in host.running else ""
            subject = _if_same_uuid(by_name[name], uuid) if name in by_name else by_uuid.get(uuid)
            if subject and stats.power in USING_DISKS and not stats.moving:
                hosts_by_role.setdefault(subject.role.id, []).append(node)
    return ((subject, hosts_by_role[subject.role.id]) for subject in subjects if subject.role.id in hosts_by_role)


def _if_same_uuid(subject: Subject, uuid: str) -> Subject | None:
    """Return the machine unless its UUID is different: then another machine has the same name."""
    own = subject.domain.uuid if subject.domain else ""
    return None if uuid and own and uuid != own else subject


def _misplaced(
    subject: Subject, running_on: list[str], members: tuple[Instance, ...], view: View, in_transition: bool
) -> MisplacedMachine | None:
    migrating = any(member.role == MIGRATING for member in members)
    expected = {node for member in members for node in member.nodes}
    expected |= _source_and_target(members, view) if migrating else set()
    # After a cancelled migration, Pacemaker probes for the machine again. During that time the role keeps its owner.
    expected |= {subject.role.owner} - {""}
    hosts = tuple(running_on)
    unexpected = [node for node in running_on if node not in expected]
    if len(hosts) > 1 and (unexpected or not migrating):
        return MisplacedMachine(RoleStatus.RUNNING_TWICE, hosts, say("runs-on-several-hosts", nodes=", ".join(hosts)))
    if not unexpected or in_transition or subject.role.state in (RoleState.UNKNOWN, RoleState.PENDING):
        return None
    information = say("runs-outside-cluster", role=subject.role.id, node=hosts[0])
    if expected:
        owner = ", ".join(sorted(expected))
        information = say("runs-on-another-host", role=subject.role.id, node=hosts[0], owner=owner)
    return MisplacedMachine(RoleStatus.RUNNING_OUTSIDE, hosts, information)


def _source_and_target(members: Iterable[Instance], view: View) -> set[str]:
    """Return the ids of source and target of the last live migration."""
    ids = {node.name: node.id for node in view.monitor.nodes}
    operations = (operation for member in members for operation in view.cib.operations.get(member.id, ()))
    done = [operation for operation in operations if operation.task == "migrate_to"]
    last = max(done, key=lambda member: member.at.timestamp() if member.at else 0.0, default=None)
    return {ids[name] for name in (last.source, last.target) if name in ids} if last else set()


def events(
    misplaced: Mapping[str, MisplacedMachine],
    previous: Mapping[str, MisplacedMachine],
    names: Mapping[str, str],
    at: datetime,
) -> Iterator[LogEntry]:
    """Return an event for each machine that was not in the wrong place before. `names` are the nodes' names by id."""
    for role, machine in misplaced.items():
        if role not in previous or previous[role].hosts != machine.hosts:
            nodes = ", ".join(names.get(node, node) for node in machine.hosts)
            yield LogEntry(
                at=at,
                level=Level.CRITICAL,
                code=EVENTS[machine.status],
                subject=Key("role", role),
                params=(("vm", role), ("nodes", nodes)),
                node=machine.hosts[0],
                native_id=f"stray/{role}/{','.join(machine.hosts)}/{at.isoformat()}",
            )
