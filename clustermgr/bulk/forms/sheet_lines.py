"""Finds the cluster and the role of each line of a CSV file, and the values that the line was exported with."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import cache, cached_property
from typing import NamedTuple

from django.utils.translation import gettext as _

from clustermgr.bulk.domain.export_ids import ExportId, accepted_digests, parse_export_id
from clustermgr.bulk.forms.damaged_cells import as_ascii
from clustermgr.bulk.forms.typed_values import compared
from clustermgr.bulk.presenters.parts import short
from clustermgr.bulk.presenters.settings_sheet import Cells
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.state import State
from clusters.ledger import snapshots
from clusters.ledger.stored_states import state_after
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.editable_csv import protected
from vms.domain.items import VirtualMachine
from vms.domain.shared_settings import PresentValues

MAX_EXPORTS = 10
"""So many earlier states of one cluster are read for a file. The lines of further exports count as unknown."""

Kinds = Sequence[type[Role] | type[VirtualMachine]]
"""On Windows, a machine and its role can have different names. The first kind with the name of a line counts."""


class WrongLine(ValueError):
    """Its text says why the line is refused."""


class OtherClusters(StrEnum):
    """What happens to a line that belongs to another cluster than the chosen one."""

    REFUSE = "refuse"
    APPLY = "apply"


@dataclass(frozen=True, slots=True)
class Destination:
    """`clusters` are all that the user may read."""

    clusters: Sequence[Cluster]
    chosen: Cluster | None = None
    others: OtherClusters = OtherClusters.REFUSE


class Found(NamedTuple):
    """A role, with the cells of one state of its cluster."""

    cluster: Cluster
    role: str
    name: str
    cells: Cells


class NamedRoles:
    """The roles of one state, by name."""

    def __init__(self, cluster: Cluster, state: State, kinds: Kinds) -> None:
        self.cells = Cells(PresentValues(state))
        self._by_kind = [defaultdict[str, list[Found]](list) for _kind in kinds]
        for kind, by_name in zip(kinds, self._by_kind, strict=True):
            items: Sequence[Role | VirtualMachine] = state.all(kind) if state.find(ClusterInfo, "self") else ()
            for item in items:
                found = Found(cluster, item.id if isinstance(item, Role) else item.role, item.name, self.cells)
                for name in _spellings(item.name):
                    by_name[name].append(found)

    @cached_property
    def names_by_digest(self) -> dict[str, str]:
        names = {one.role: one.name for by_name in self._by_kind for same in by_name.values() for one in same}
        return {digest: name for role, name in names.items() for digest in accepted_digests(self.cells.values, role)}

    def named(self, name: str) -> list[Found]:
        return next((by_name[name] for by_name in self._by_kind if name in by_name), [])

    def exported(self, name: str, digest: str) -> Found | None:
        named = (found for by_name in self._by_kind for found in by_name.get(name, ()))
        return next((found for found in named if digest in accepted_digests(self.cells.values, found.role)), None)


class LineFinder:
    """Its methods raise WrongLine. A name that a copy has too does not identify a cluster."""

    def __init__(self, destination: Destination, kinds: Kinds) -> None:
        self._destination = destination
        self._kinds = kinds
        self._copies = [one for one in destination.clusters if one.is_copy]
        self._present = cache(lambda cluster: NamedRoles(cluster, snapshots.current(cluster.pk).state, kinds))
        self._earlier = defaultdict[int, dict[int, NamedRoles]](dict)
        self._by_instance = {one.instance: one for one in destination.clusters}
        self._by_name = defaultdict[str, list[Cluster]](list)
        for cluster in destination.clusters:
            for name in {*_spellings(cluster.name), cluster.slug}:
                self._by_name[name].append(cluster)

    def find(self, name: str, cluster_name: str, export_cell: str) -> tuple[Found, Found | None]:
        """Return the role that the line changes, and the role as it was exported, if that is known."""
        if not (name := compared(name)):
            raise WrongLine(_("The name is missing."))
        if not export_cell:
            return self._by_names(name, cluster_name), None
        if (export := parse_export_id(export_cell)) is None:
            raise WrongLine(_("Its export ID is damaged. Restore it, or export the settings again."))
        own = self._by_instance.get(export.cluster)
        cluster = self._explicit_choice() or self._checked_origin(own, cluster_name)
        exported = self._as_exported(own, export, name) if own else None
        if exported and cluster == own:
            return exported._replace(cells=self._present(own).cells), exported
        return self._only_role([cluster], name), exported

    def _explicit_choice(self) -> Cluster | None:
        return self._destination.chosen if self._destination.others is OtherClusters.APPLY else None

    def _checked_origin(self, own: Cluster | None, cluster_name: str) -> Cluster:
        if own is None:
            raise WrongLine(_("It was exported from a cluster that does not exist here, or that you cannot see."))
        named = self._by_name.get(compared(cluster_name), [own])  # it may have been renamed
        if own not in named:
            raise _of_other_cluster(own, named[0])
        if (chosen := self._destination.chosen) and chosen != own:
            raise _of_other_cluster(own, chosen)
        return own

    def _as_exported(self, cluster: Cluster, export: ExportId, name: str) -> Found | None:
        if unchanged := self._present(cluster).exported(name, export.digest):
            return unchanged
        earlier = self._earlier[cluster.pk]
        if export.seq not in earlier and len(earlier) < MAX_EXPORTS:
            earlier[export.seq] = NamedRoles(cluster, state_after(cluster.pk, export.seq), self._kinds)
        if (roles := earlier.get(export.seq)) is None:
            return None
        found = roles.exported(name, export.digest)
        if found is None and (other := roles.names_by_digest.get(export.digest)):
            error = _("It has the export ID of %(name)s. Restore the name, or empty the ID to copy all values.")
            raise WrongLine(error % {"name": short(other)})
        return found

    def _by_names(self, name: str, cluster_name: str) -> Found:
        chosen = self._destination.chosen
        named = self._by_name.get(compared(cluster_name), [])
        if chosen and (self._explicit_choice() or not cluster_name or chosen in named):
            return self._only_role([chosen], name)
        if not cluster_name:
            if any(self._present(copy).named(name) for copy in self._copies):
                raise WrongLine(_("The line names no cluster, and may belong to a copy. Choose the cluster."))
            return self._only_role(all_clusters(self._destination.clusters), name)
        if not named:
            raise WrongLine(_("There is no cluster named %(name)s.") % {"name": short(cluster_name)})
        if chosen:
            raise _of_other_cluster(named[0], chosen)
        return self._only_role(named, name)

    def _only_role(self, clusters: Sequence[Cluster], name: str) -> Found:
        found = [role for cluster in clusters for role in self._present(cluster).named(name)]
        if not found:
            raise WrongLine(_("There is no such virtual machine."))
        if len({role.cluster for role in found}) > 1:
            raise WrongLine(_("Several clusters have this virtual machine. Add a column with the cluster."))
        if len(found) > 1:
            raise WrongLine(_("The cluster has several virtual machines with this name. Select them in the list."))
        return found[0]


def _spellings(name: str) -> set[str]:
    """Return the compared name as a file may have it."""
    return {compared(text) for one in {name, protected(name)} for text in {one, as_ascii(one)}}


def _of_other_cluster(own: Cluster, other: Cluster) -> WrongLine:
    return WrongLine(_("It belongs to %(own)s, not to %(other)s.") % {"own": own.name, "other": other.name})
