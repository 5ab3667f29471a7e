"""The state of a Windows cluster without virtual machines, kept current from the replies of its nodes."""

from collections.abc import Collection, Sequence

from clustermgr.backends.windows.mirror import Snapshot
from clustermgr.backends.windows.reads import OF_POOLS, Part, Planned, Read, Reply
from clustermgr.backends.windows.state.answers import Rows, TableAnswer
from clustermgr.backends.windows.state.cluster import core_group, update_cluster
from clustermgr.backends.windows.state.disks import Disks, witness_resource
from clustermgr.backends.windows.state.editions import edition_remarks
from clustermgr.backends.windows.state.facts import TABLES, Facts
from clustermgr.backends.windows.state.groups import CORE, POOL, UPDATING, Differences, Group
from clustermgr.backends.windows.state.networks import update_networks
from clustermgr.backends.windows.state.nodes import Usage, node_of, with_usage
from clustermgr.backends.windows.state.plans import SOON_SECONDS
from clustermgr.backends.windows.state.pools.mirror import PoolMirror
from clustermgr.backends.windows.state.resources import has_other_intervals, resources_of
from clustermgr.backends.windows.state.roles import NO_GUEST, Guest, role_of
from clustermgr.backends.windows.state.rules import remove_deleted_members, update_rules
from clustermgr.backends.windows.state.shares import NAMES, Folders
from clustermgr.backends.windows.state.stopped import stopped
from clusters.domain.items import Disk, Node, Resource, Role
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.role_statuses import RoleStatus

SETTLE_SECONDS = 5.0
"""Reads that take long wait for further changes."""
RETRY_SECONDS = 60.0


class ClusterMirror:
    """Follows the protocol `Mirror`. Only the roles that a reply concerns are built again.

    A subclass adds virtual machines with the methods from `take_machines` to `finish`.
    """

    def __init__(self, last_seen: State) -> None:
        self.begin(last_seen)

    def begin(self, last_seen: State) -> None:
        """Forget all replies, and keep only what was seen."""
        self.facts = Facts(last_seen)
        self.folders = Folders(last_seen.all(Disk))
        self._usage = Usage(last_seen.all(Role))
        self._disks = Disks(self.facts)
        self._pools = PoolMirror(self.facts)
        self._with_names: set[str] = set()  # roles that may have shares
        self._was_stopped = last_seen.cluster.has_quorum is False

    def take(self, reply: Reply) -> Sequence[Planned]:
        answer = TableAnswer(reply)
        facts = self.facts
        if answer.read.part is Part.CLUSTER and answer.order < facts.groups.complete_order:
            return ()
        is_first = not facts.has_cluster
        context = self._context()
        tables = dict(facts.tables)
        folders = self.folders
        facts.take(answer)
        differences = self._take_groups(answer)
        of_machines = self.take_machines(answer)
        with_new_owners = facts.owners.take(answer)
        if facts.has_cluster:
            outdated = {*differences, *self._update_others(answer, differences, is_first=is_first)}
            outdated |= with_new_owners & facts.groups.by_id.keys()
            if self._context() != context:
                outdated |= facts.groups.by_id.keys()
            elif answer.read.part is Part.ROLES:
                outdated |= self._concerned_by_roles(tables)
            self._update_roles(outdated, differences, is_first=is_first)
            self._update_guests({*of_machines, *self._concerned_by_paths(folders)} - outdated)
            for node in facts.draft.all(Node):
                facts.draft.put(with_usage(node, self._usage))
            self.finish(answer)
            facts.plans.ask_for_unknown(answer.at)
        return facts.plans.pop()

    def stop(self) -> None:
        self.begin(stopped(self.facts.draft))

    def miss(self, read: Read, reason: Message = NOTHING) -> Sequence[Planned]:
        if read.part is Part.GROUPS:
            self.facts.plans.add(Read(Part.CLUSTER), SOON_SECONDS)
        elif read.part is Part.HOST and self.facts.has_cluster:
            self.facts.plan_on(self.facts.node_id(read.node), Part.HOST, RETRY_SECONDS)
        elif read.part in OF_POOLS:
            self._pools.miss(read, reason)
        return self.facts.plans.pop()

    def details(self, role: str, *, asks_guest: bool = False) -> Sequence[Read]:
        found = self.facts.draft.find(Role, role)
        if found is None or found.type is not RoleType.FILE_SERVER:
            return ()
        return tuple(filter(None, (self.facts.read_on(found.owner, Part.HOST),)))  # for its shares

    def group_name(self, group: str) -> str:
        found = self.facts.groups.by_id.get(group)
        return found.name if found else ""

    def snapshot(self) -> Snapshot:
        return Snapshot(self.facts.draft.state())

    def take_machines(self, answer: TableAnswer) -> Collection[str]:
        """Keep what a reply says about machines, and return the ids of the roles that may have changed."""
        return ()

    def guest_of(self, group: Group) -> Guest:
        """Update the machine of a role, and return what the role shows of it."""
        return NO_GUEST

    def roles_with_files(self) -> Collection[str]:
        """Return the roles for which the paths of a machine's files have been read."""
        return ()

    def role_removed(self, role: str) -> None:
        """Remove the machine of a role."""

    def finish(self, answer: TableAnswer) -> None:
        """Update what depends on all roles."""

    def _context(self) -> object:
        """Return what all roles depend on."""
        return self.facts.nodes_named, self.facts.nodes.keys(), witness_resource(self.facts)

    def _take_groups(self, answer: TableAnswer) -> Differences:
        if answer.read.part is Part.CLUSTER:
            return self.facts.groups.take_all(answer)
        return self.facts.groups.take_some(answer) if answer.read.part is Part.GROUPS else {}

    def _update_others(self, answer: TableAnswer, differences: Differences, *, is_first: bool) -> set[str]:
        """Update all that is not a role, and return the ids of the roles that depend on what has changed."""
        facts = self.facts
        part = answer.read.part
        changed = self._update_nodes(answer, is_first=is_first) if part in (Part.CLUSTER, Part.HOST) else set()
        noted = [self._disks.note(identity) for identity in (facts.groups.by_id if is_first else differences)]
        if any(noted) or part in (Part.CLUSTER, Part.STORAGE):
            self._disks.update(is_complete=part is Part.CLUSTER)
            self.folders = Folders(facts.draft.all(Disk))
        groups = [group for identity in differences if (group := facts.groups.by_id.get(identity))]
        if part is Part.CLUSTER:
            update_networks(facts)
            update_rules(facts)
        elif len(groups) < len(differences):
            remove_deleted_members(facts)
        types = {group.type for group in (*groups, *differences.values()) if group}
        if part in (Part.CLUSTER, Part.HOST) or any(noted) or types & {CORE, UPDATING}:
            update_cluster(facts, core_group(facts), answer.began)
        self._pools.take(answer, has_other_resources=part is Part.CLUSTER or POOL in types)
        if part is Part.HOST:
            return set(self._with_names)
        return self._roles_on(changed) if changed or part is Part.CLUSTER else set()

    def _roles_on(self, nodes: set[str]) -> set[str]:
        """Return the roles of these nodes, those whose node was unknown, and those that may be leaving such a node."""
        roles = self.facts.draft.all(Role)
        return {
            role.id
            for role in roles
            if role.owner in nodes or not role.owner or role.status == RoleStatus.LIVE_MIGRATING
        }

    def _concerned_by_paths(self, before: Folders) -> Collection[str]:
        """Return the roles with files or shares, if the paths of the disks have changed."""
        if self.folders.ids == before.ids:
            return ()
        return [*self.roles_with_files(), *self._with_names]

    def _concerned_by_roles(self, before: dict[str, Rows]) -> set[str]:
        """Return the roles that a read of ROLES may change. `before` are the tables until then."""
        facts = self.facts
        tables = [name for name in TABLES[Part.ROLES] if name in self.facts.tables]
        if any(name not in before or before[name].records != facts.rows(name) for name in tables):
            return {group.id for group in facts.groups.by_id.values() if group.is_role and self._may_differ(group)}
        oldest = min((before[name].order for name in tables), default=0)
        return {group.id for group in facts.groups.by_id.values() if max(group.named, facts.nodes_named) > oldest}

    def _may_differ(self, group: Group) -> bool:
        """Return whether the tables of ROLES may say something new. For most machines, they say nothing."""
        facts = self.facts
        role = self.facts.draft.find(Role, group.id)
        if role is None or role.type is not RoleType.VIRTUAL_MACHINE or role.preferred_owners:
            return True
        is_listed = facts.rows_with("preferred", "Group", group.name)
        return bool(is_listed) or any(has_other_intervals(facts, member) for member in group.members)

    def _update_nodes(self, answer: TableAnswer, *, is_first: bool) -> set[str]:
        """Update the nodes, and return the ids of those whose state has changed."""
        facts = self.facts
        before = {node.id: node.state for node in facts.draft.all(Node)}
        served = set(filter(facts.is_in_service, before))
        edition = edition_remarks(facts)
        facts.draft.replace_all(Node, [node_of(facts, identity, self._usage, edition) for identity in facts.nodes])
        if not is_first or self._was_stopped:  # otherwise the observer is reading everything
            self._plan_for_nodes(served, is_renamed=is_first or facts.nodes_named == answer.order)
        return {node.id for node in facts.draft.all(Node) if before.get(node.id) is not node.state}

    def _plan_for_nodes(self, served: set[str], *, is_renamed: bool) -> None:
        """Plan the reads for nodes that have joined or left. `served` are those that were in service until now."""
        facts = self.facts
        serving = set(filter(facts.is_in_service, facts.nodes))
        if serving != served:
            facts.plans.add(Read(Part.STORAGE))  # their access to the volumes has changed, too
        for node in sorted(serving - served):
            facts.plan_on(node, Part.HOST)
        if is_renamed:
            facts.plans.add(Read(Part.ROLES), SETTLE_SECONDS)

    def _update_roles(self, outdated: set[str], differences: Differences, *, is_first: bool) -> None:
        facts = self.facts
        draft = self.facts.draft
        if is_first:
            outdated |= {role.id for role in draft.all(Role)}
        former = {member.id for group in differences.values() if group for member in group.members}
        present: set[str] = set()
        for identity in sorted(outdated):
            group = facts.groups.by_id.get(identity)
            self._usage.add(draft.find(Role, identity), -1)
            if group and group.is_role:
                former.update(member.id for member in group.members)
                present.update(self._update_role(group, is_different=identity in differences and not is_first))
            else:
                self.role_removed(identity)
                self._with_names.discard(identity)
                draft.remove(Role, identity)
        if is_first:
            draft.keep_only(Resource, present)
        for identity in former - present:
            draft.remove(Resource, identity)
            facts.owners.forget(identity)

    def _update_guests(self, roles: set[str]) -> None:
        """Update roles whose resources have not changed."""
        facts = self.facts
        for group in filter(None, map(facts.groups.by_id.get, sorted(roles))):
            if (old := facts.draft.find(Role, group.id)) is not None:
                resources = [found for member in group.members if (found := facts.draft.find(Resource, member.id))]
                role = role_of(facts, group, resources, self.guest_of(group))
                facts.draft.put(role)
                self._usage.add(old, -1)
                self._usage.add(role)

    def _update_role(self, group: Group, *, is_different: bool) -> list[str]:
        """Update a role, and return the ids of its resources. `is_different`: its rows have just changed."""
        facts = self.facts
        resources = resources_of(facts, group)
        role = role_of(facts, group, resources, self.guest_of(group))
        facts.draft.put(role)
        for resource in resources:
            facts.draft.put(resource)
        self._usage.add(role)
        if any(member.type in NAMES for member in group.members):
            self._with_names.add(group.id)
        if is_different and group.named == group.order:
            facts.plans.add(Read(Part.ROLES), SETTLE_SECONDS)
        if is_different and role.type is RoleType.FILE_SERVER and role.state in (RoleState.ONLINE, RoleState.PARTIAL):
            facts.plan_on(role.owner, Part.HOST)  # only the owner lists the shares
        return [resource.id for resource in resources]
