"""Ties: constraints that run a machine only where its shared volumes are mounted, and start it after them. Pure.

Without the order, a node that shuts down unmounts a volume before the machine has left, which ends the machine. The
order must be mandatory, because Pacemaker ignores an optional one for the stop that ends a live migration. A volume
that is mounted or unmounted on another node does not restart the machine.

A machine does not depend on a volume from which it has only a file open, such as a DVD. Only their stops are in order.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from xml.etree.ElementTree import Element, tostring

from clustermgr.backends.pacemaker.libvirt.mounted_volumes import is_shared_volume
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.domain.values.scores import INFINITY

WITH = "console-with-"
AFTER = "console-after-"
BEFORE = "console-before-"


@dataclass(frozen=True, slots=True)
class MachineFiles:
    """The machine cannot run without the `needed` files. It only keeps the `opened` ones open, such as a DVD."""

    needed: frozenset[str]
    opened: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True)
class Tie:
    """A role stops before the volume that `clone` mounts. If it `is_needed`, the role runs only where the volume is."""

    role: str
    volume: str
    clone: str
    is_needed: bool

    def constraints(self) -> Iterator[Element]:
        name = f"{self.clone}--{self.role}"
        if self.is_needed:
            starts = {"first": self.clone, "then": self.role, "kind": "Mandatory"}
            yield Element("rsc_order", {"id": f"{AFTER}{name}", **starts})
            pair = {"rsc": self.role, "with-rsc": self.clone, "score": "INFINITY"}
            yield Element("rsc_colocation", {"id": f"{WITH}{name}", **pair})
        else:
            stops = {"first": self.role, "first-action": "stop", "then": self.clone, "then-action": "stop"}
            yield Element("rsc_order", {"id": f"{BEFORE}{name}", **stops, "kind": "Serialize", "symmetrical": "false"})


def machine_files(config: str, domains: Iterable[Domain | None], offers: Offers) -> MachineFiles:
    """Return the files of a machine. `domains` are its stored definition and that of its present run."""
    needed = {config}
    opened = set[str]()
    for domain in filter(None, domains):
        pools = offers.pools if any(disk.pool for disk in domain.hardware.disks) else {}
        for disk in domain.hardware.with_pools(pools).disks:
            path = disk.path
            while path and path not in needed:
                needed.add(path)
                path = offers.images[path].backing if path in offers.images else ""
        needed.update(domain.hardware.files)
        opened.update(domain.named_paths)
    return MachineFiles(frozenset(needed), frozenset(opened))


def addition(ties: Iterable[Tie]) -> Argv:
    """Return the program that writes the ties in one change."""
    top = Element("constraints")
    top.extend({element.get("id"): element for tie in ties for element in tie.constraints()}.values())
    text = tostring(top, encoding="unicode")
    return ("cibadmin", "--modify", "--allow-create", "--sync-call", "-o", "constraints", "--xml-text", text)


class Ties:
    """The ties in one configuration. Constraints that an administrator wrote count if they have the same effect."""

    def __init__(self, cib: Cib) -> None:
        self._cib = cib
        # A volume has constraints with thousands of machines, so each resource is looked at only once.
        self._leaders = cache(self._find_leaders)
        self._predecessors = cache(self._find_predecessors)

    def missing(self, role: str, resource: str, files: MachineFiles) -> list[Tie]:
        """Return the ties that a role lacks. `resource` is its machine: the role itself, or a member of it."""
        own = {role, resource}
        followed = self._followed(own)
        earlier = self._stopped_after(own, followed)
        orders = constraints_of(own, self._cib.constraints.orders)
        waiting = {order.resources[1] for order in orders if order.serializes_stops and order.resources[0] in own}

        def exists(tie: Tie) -> bool:
            names = set(self._line(tie.volume))
            return bool(names & earlier and names & followed if tie.is_needed else names & (earlier | waiting))

        return [tie for tie in self._wanted(role, files) if not exists(tie)]

    def removals(self, role: str, files: MachineFiles) -> Iterator[Argv]:
        """Return the programs that delete the console's ties to volumes that the machine no longer uses."""
        wanted = {element.get("id") for tie in self._wanted(role, files) for element in tie.constraints()}
        present = {mention.id for mention in self._cib.constraints.references.get(role, ())}
        for old in sorted(identity for identity in present if identity.startswith((WITH, AFTER, BEFORE))):
            if old not in wanted:
                yield ("cibadmin", "--delete-all", "--force", "--sync-call", "--xpath", f"//constraints/*[@id='{old}']")

    def _wanted(self, role: str, files: MachineFiles) -> Iterator[Tie]:
        used = {volume: self._line(volume)[-1] for volume in self._volumes_of(files.needed | files.opened)}
        needed = {used[volume] for volume in self._volumes_of(files.needed)}  # one clone can mount several volumes
        # A cloned group orders its own members.
        return (Tie(role, volume, clone, clone in needed) for volume, clone in used.items() if clone != role)

    def _volumes_of(self, paths: frozenset[str]) -> Iterator[str]:
        folders = self._folders.items()
        return (volume for volume, folder in folders if any(f"{path}/".startswith(folder) for path in paths))

    @cached_property
    def _folders(self) -> dict[str, str]:
        volumes = (one for one in self._cib.definitions.values() if is_shared_volume(one, self._cib))
        return {volume.id: f"{volume.params['directory'].rstrip('/')}/" for volume in volumes}

    def _line(self, resource: str) -> list[str]:
        """Return the resource, and the group and clone that contain it."""
        line = [resource]
        while (found := self._cib.definitions.get(line[-1])) and found.parent and found.parent not in line:
            line.append(found.parent)
        return line

    def _followed(self, resources: set[str]) -> set[str]:
        """Return the resources that must run on the same node, also by way of others."""
        found = set[str]()
        while resources := set[str]().union(*map(self._leaders, resources)) - found:
            found |= resources
        return found

    def _stopped_after(self, resources: set[str], followed: set[str]) -> set[str]:
        """Return the resources that stop later. An order continues through those that leave the node, too."""
        found = set[str]()
        while new := set[str]().union(*map(self._predecessors, resources)) - found:
            found |= new
            resources = new & followed
        return found

    def _find_leaders(self, resource: str) -> frozenset[str]:
        pairs = (pair for pair in self._cib.constraints.colocations.get(resource, ()) if pair.follower == resource)
        return frozenset(pair.leader for pair in pairs if pair.score >= INFINITY and not pair.attribute)

    def _find_predecessors(self, resource: str) -> frozenset[str]:
        orders = self._cib.constraints.orders.get(resource, ())
        return frozenset[str]().union(*(order.stopping_after(resource) for order in orders))
