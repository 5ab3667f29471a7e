"""Gives the rule for needs its facts: the resources of Pacemaker, and the reports of the nodes. Pure."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt.offer_parsing import Capabilities
from clustermgr.backends.pacemaker.libvirt.readings.mounts import mount_of
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import PATH_KINDS, NeedsReport
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.parsing.providers import Provider
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.promotions import PROMOTED
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.needs.live import vendor_of
from vms.domain.needs.rule import ABSENT, PRESENT, WRITTEN, Provision, Sighting, StartNeed, unmet


class Evidence:
    """`reports` has each node that is in service, and `capabilities` those that were read; both by id."""

    def __init__(
        self, view: View, reports: Mapping[str, NeedsReport], capabilities: Mapping[str, Capabilities]
    ) -> None:
        self._providers = view.providers
        self._reports = reports
        self._capabilities = capabilities
        self._nodes = nodes_of_providers(view)
        self._unknown = dict.fromkeys(reports)
        self._judged: dict[tuple[StartNeed, str], tuple[UnmetNeed, ...]] = {}

    def unmet(self, need: StartNeed, resource: str, owner: str) -> Iterator[UnmetNeed]:
        """Yield what nodes lack of one need of the machine with this resource."""
        if need.type in PATH_KINDS and (provider := self._provider(need.name, owner)):
            yield from self._provided(need, provider, resource, owner)
            return
        if (need, owner) not in self._judged:
            sightings = {node: self._sighting(need, node, owner) for node in self._reports}
            self._judged[need, owner] = tuple(unmet(need, None, sightings, owner))
        for found in self._judged[need, owner]:
            may_appear = need.type in PATH_KINDS and self._providers.follows_unknown_agent(resource)
            yield replace(found, shortfall=Shortfall.DIFFERENT) if may_appear else found

    def _provider(self, path: str, owner: str) -> Provider | None:
        """A path may lead to a resource through a link, or lie on a file system that the resource has mounted."""
        if provider := self._providers.of(path):
            return provider
        for report in [self._reports[owner]] if owner in self._reports else self._reports.values():
            real = report.real.get(path, path)
            mount = mount_of(real, report.mounts)
            by_device = (one for one in self._providers.all if one.device and report.real.get(one.device) == real)
            by_mount = self._providers.of(mount.source) if mount and mount.type == "zfs" else None
            if provider := self._providers.of(real) or next(by_device, by_mount):
                return provider
        return None

    def _provided(self, need: StartNeed, provider: Provider, resource: str, owner: str) -> Iterator[UnmetNeed]:
        nodes = self._nodes.get(provider.id, frozenset())
        is_tied = self._providers.is_tied(resource, provider.id)
        is_volume = bool(provider.folder) and not self._providers.is_on_one_node(provider.id)
        # The access of each node to a shared volume is in the state, for the disks and the definition.
        is_judged_elsewhere = (
            is_volume and need.type in (*WRITTEN, NeedKind.DEFINITION) and provider.paths.match(need.name)
        )
        if not is_judged_elsewhere:
            yield from unmet(need, Provision(provider.id, is_tied, nodes), self._unknown, "")
        if provider.folder and not provider.paths.match(need.name):
            links = {node: _link(need, report, provider) for node, report in self._reports.items()}
            yield from unmet(need, None, links, owner)
        elif need.type is NeedKind.FILE and provider.folder:
            mounting = (report for report in self._reports.values() if provider.folder in report.mounts)
            if {report.sightings.get(need) for report in mounting} == {ABSENT}:
                yield from unmet(need, None, dict.fromkeys(self._reports, ABSENT), "")

    def _sighting(self, need: StartNeed, node: str, owner: str) -> Sighting | None:
        if need.type not in (NeedKind.MACHINE_TYPE, NeedKind.PROCESSOR_MODEL):
            return self._reports[node].sightings.get(need)
        there = self._capabilities.get(node)
        if there is None or not there.all_machine_types:
            return None
        if need.type is NeedKind.MACHINE_TYPE:
            return PRESENT if need.name in there.all_machine_types else ABSENT
        own = self._capabilities.get(owner, there)
        if need.name in there.processor_models or there.processor == own.processor:
            return PRESENT
        # A definition can leave out features of its model, which helps only with the same vendor.
        is_foreign = there.processor_models and vendor_of(there.processor) != vendor_of(own.processor)
        return ABSENT if is_foreign else Sighting(node)


def _link(need: StartNeed, report: NeedsReport, provider: Provider) -> Sighting | None:
    """A link into the provider's folder leads nowhere while that is not mounted."""
    real = report.real.get(need.name, "")
    return Sighting(real) if provider.paths.match(real) else report.sightings.get(need)


def nodes_of_providers(view: View) -> dict[str, frozenset[str]]:
    """Return the ids of the nodes on which machines can use each provider now."""
    nodes = {}
    for provider in view.providers.all:
        unit = view.unit_of(provider.id)
        members = [member for member in unit.members if configured_id(member) == provider.id] if unit else []
        if view.providers.is_promotable(provider.id):
            members = [member for member in members if member.role in PROMOTED]
        nodes[provider.id] = frozenset(node for member in members for node in member.nodes)
    return nodes
