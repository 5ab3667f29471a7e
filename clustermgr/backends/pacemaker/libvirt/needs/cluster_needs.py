"""The needs of all machines of a cluster. They are listed and judged again only after their facts have changed."""

from collections.abc import Awaitable, Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt.checks.migration_addresses import remote_uri
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.needs import migrations, present_runs
from clustermgr.backends.pacemaker.libvirt.needs.evidence import Evidence, nodes_of_providers
from clustermgr.backends.pacemaker.libvirt.needs.present_runs import ObservedMachine
from clustermgr.backends.pacemaker.libvirt.needs.volumes import folders_with_disks, volume_items
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.own_changes import OwnChanges
from clustermgr.backends.pacemaker.libvirt.pools import Pools
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import PATH_KINDS, NeedsReport
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.items import key_of
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.node_states import IN_SERVICE
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.items import VirtualMachine
from vms.domain.needs.machines import NOT_ALLOWED
from vms.domain.needs.rule import StartNeed

LastSeen = Callable[[], Awaitable[State]]
OF_DEVICES = frozenset({NeedKind.DISK, NeedKind.FILE, NeedKind.NETWORK, NeedKind.LINK, NeedKind.SECRET})


class ClusterNeeds:
    """`unmet` has what nodes lack, by role. `last_seen` returns the state that was stored before a restart."""

    def __init__(self, offers: Offers, own_changes: OwnChanges, last_seen: LastSeen | None) -> None:
        self._last_seen = last_seen
        self._own_changes = own_changes
        self._survey = offers.survey
        self.unmet: dict[str, tuple[UnmetNeed, ...]] = {}
        self.remote_uris: set[str] = set()
        self._offers = offers
        self._needs: list[tuple[ObservedMachine, dict[StartNeed, bool]]] = []
        self._question = frozenset[StartNeed]()
        self._folders: dict[str, str] = {}
        self._definitions = 0  # changes with them
        self._listed_for: tuple[object, ...] = ()
        self._judged_for: object = None

    async def update(
        self, subjects: Sequence[Subject], hosts: Mapping[str, Host], state: State, view: View, readers: Sequence[str]
    ) -> None:
        """`hosts` are by id, and `readers` the names of the nodes that respond."""
        if self._last_seen:
            self.unmet = {
                machine.role: machine.unmet_needs for machine in (await self._last_seen()).all(VirtualMachine)
            }
            self._last_seen = None
        machines = list(_machines(subjects, hosts, {one.resource.id: one for one, _needs in self._needs}))
        if (listed_for := (machines, view.cib.version[:2], self._offers.version)) != self._listed_for:
            self._list(machines, view)
        self._listed_for = listed_for
        nodes = {node.id: node.name for node in state.nodes() if node.state in IN_SERVICE and not is_guest_node(node)}
        providing = nodes_of_providers(view)
        changes = self._definitions, self._own_changes.ended  # a job may have had a snapshot for a while
        situations: dict[str, Hashable] = {
            name: (changes, node in hosts, tuple(node in places for places in providing.values()))
            for node, name in nodes.items()
            if name in readers and self._question
        }
        await self._survey.ask(self._question, situations)
        judged_for = self._survey.version, self._offers.migrations.version, len(self._offers.nodes), nodes, providing
        if judged_for != self._judged_for:
            self._judged_for = judged_for
            self._judge(view, nodes)

    def with_volumes(self, state: State) -> State:
        """Return the state with the volumes that Pacemaker does not mount."""
        if not self._folders:
            return state
        reports = {node: report for node in state.nodes() if (report := self._survey.reports.get(node.name))}
        items = (item for folder, kind in self._folders.items() for item in volume_items(folder, kind, reports))
        return state.with_changes((key_of(item), item) for item in items)

    def _list(self, machines: list[ObservedMachine], view: View) -> None:
        # The console rewrites the copies of a definition one after the other, so a report may have seen two versions.
        self._definitions += [one.domain for one in machines] != [one.domain for one, _needs in self._needs]
        pools = self._offers.pools
        self._needs = [(machine, self._needs_of(machine, pools)) for machine in machines]
        self.remote_uris = {remote_uri(machine.resource.params) for machine in machines}
        asked = {need for _machine, needs in self._needs for need in needs if _must_be_asked(need, view)}
        asked |= {StartNeed(NeedKind.HOST_FILE, provider.device) for provider in view.providers.all if provider.device}
        asked |= {need for machine in machines for need in present_runs.questions(machine)}
        if asked != self._question:
            self._question = frozenset(asked)
        self._judged_for = None

    def _needs_of(self, machine: ObservedMachine, pools: Pools) -> dict[StartNeed, bool]:
        """Return for each need whether only a live migration has it, which takes attached devices along."""
        config = machine.resource.params.get("config")
        stored = [StartNeed(NeedKind.DEFINITION, config)] if config else []
        if machine.domain is None:
            return dict.fromkeys(stored, False)
        running = machine.running or machine.domain
        stored += [*machine.domain.needs, *(need for need in running.needs if need.name in running.base_images)]
        attached = (need for need in running.needs if need.type in OF_DEVICES)
        return dict.fromkeys(self._resolved(attached, pools), True) | dict.fromkeys(
            self._resolved(stored, pools), False
        )

    def _resolved(self, needs: Iterable[StartNeed], pools: Pools) -> Iterator[StartNeed]:
        for need in needs:
            pool, _, volume = need.name.partition("/")
            if need.type not in PATH_KINDS or not pool:
                yield from self._with_bases(need)
            elif pools.get(pool):  # other pools are on servers
                yield from self._with_bases(StartNeed(need.type, f"{pools[pool]}/{volume}"))

    def _with_bases(self, need: StartNeed) -> Iterator[StartNeed]:
        yield need
        chain = [need.name]
        while (
            (image := self._offers.images.get(chain[-1]))
            and image.backing.startswith("/")
            and image.backing not in chain
        ):
            chain.append(image.backing)
            yield StartNeed(NeedKind.FILE, image.backing)

    def _judge(self, view: View, nodes: Mapping[str, str]) -> None:
        reports = {node: self._survey.reports.get(name, NeedsReport()) for node, name in nodes.items()}
        offers = self._offers.nodes
        capabilities = {node: offers[name].capabilities for node, name in nodes.items() if name in offers}
        evidence = Evidence(view, reports, capabilities)
        uuids = {node: supported.host_uuid for node, supported in capabilities.items()}
        earlier, self.unmet = self.unmet, {}
        for machine, needs in self._needs:
            found = [
                replace(one, is_live_only=is_live_only)
                for need, is_live_only in needs.items()
                for one in evidence.unmet(need, machine.resource.id, machine.owner)
            ]
            found += self._connections(machine, nodes)
            found += migrations.twin_hosts(machine, nodes, uuids)
            found += migrations.short_timeout(machine, nodes, view.cib)
            found += present_runs.lost_disks(machine, earlier.get(machine.role, ()))
            found += present_runs.obstacles(machine, reports)
            if found:
                self.unmet[machine.role] = tuple(dict.fromkeys((*self.unmet.get(machine.role, ()), *found)))
        self._find_folders(view)

    def _connections(self, machine: ObservedMachine, nodes: Mapping[str, str]) -> Iterator[UnmetNeed]:
        """Without a transport, libvirt uses TLS. Few clusters are set up for that, so it needs a test that passed."""
        if machine.owner not in nodes or machine.domain is None:
            return
        uri = remote_uri(machine.resource.params)
        errors = self._offers.migrations.by_uri.get(uri, {}).get(nodes[machine.owner], {})
        for name, cause in errors.items():
            if cause not in ("", NOT_ALLOWED) and (targets := tuple(node for node in nodes if nodes[node] == name)):
                yield UnmetNeed(uri, NeedKind.CONNECTION, Shortfall.MISSING, targets, cause, is_live_only=True)
        if uri.startswith("qemu://") and "" not in errors.values():
            others = tuple(node for node in nodes if node != machine.owner)
            yield UnmetNeed(uri, NeedKind.CONNECTION, Shortfall.UNREAD, others, is_live_only=True)

    def _find_folders(self, view: View) -> None:
        """A folder stays a volume while it is mounted or a machine needs it."""
        disks = [need.name for need in self._question if need.type is NeedKind.DISK]
        needed = {one: kind for one, kind in self._folders.items() if any(disk.startswith(f"{one}/") for disk in disks)}
        mounted = folders_with_disks([*disks, *(f"{one}/" for one in self._folders)], self._survey.reports.values())
        self._folders = {one: kind for one, kind in (needed | mounted).items() if not view.providers.of(one)}


def _machines(
    subjects: Sequence[Subject], hosts: Mapping[str, Host], before: Mapping[str, ObservedMachine]
) -> Iterator[ObservedMachine]:
    for subject in subjects:
        role = subject.role
        host = hosts.get(role.owner)
        for member in subject.members:
            if member.definition:
                running = host.running.get(member.domain_name) if host else None
                last_run = running or _last_run(before.get(member.definition.id), member.domain)
                is_online = role.state is RoleState.ONLINE
                yield ObservedMachine(
                    role.id, role.owner, member.definition, member.domain, running, last_run, is_online
                )


def _last_run(before: ObservedMachine | None, domain: Domain | None) -> Domain | None:
    """Return the run that was seen last, unless somebody has given the definition other disks since."""
    if before and before.domain and domain and before.domain.disks == domain.disks:
        return before.last_run
    return None


def _must_be_asked(need: StartNeed, view: View) -> bool:
    """A medium may have been deleted from its volume while the machine runs."""
    return need.type is NeedKind.FILE or need.type not in PATH_KINDS or view.providers.of(need.name) is None
