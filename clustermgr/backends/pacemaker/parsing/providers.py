"""The resources that provide files and block devices, and whether they are where a machine goes. Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_number
from clusters.domain.values.scores import INFINITY

BLOCK_STORAGE = frozenset({"drbd", "LVM", "LVM-activate", "lvmlockd", "iscsi", "Raid1", "mdraid", "rbd", "crypt"})
"""Agents that provide block devices."""
STORAGE = BLOCK_STORAGE | {"Filesystem", "ZFS", "controld", "clvm", "o2cb"}
KNOWN_AGENTS = ("ocf:heartbeat:", "ocf:pacemaker:", "ocf:linbit:", "ocf:console:", "systemd:", "service:", "lsb:")


@dataclass(frozen=True, slots=True)
class Provider:
    """`paths` matches what the resource provides. `folder` is where it mounts a file system, and `device` a link to
    its block device, which machines may name otherwise."""

    id: str
    paths: re.Pattern[str]
    folder: str = ""
    device: str = ""


class StorageProviders:
    """Those of one configuration. Nothing is looked up before it is asked for."""

    def __init__(self, cib: Cib) -> None:
        self._cib = cib

    @cached_property
    def all(self) -> tuple[Provider, ...]:
        """The providers, with inner folders before outer ones."""
        found = (
            _provider(one)
            for one in self._cib.definitions.values()
            if one.kind == "primitive" and is_storage(one.agent)
        )
        return tuple(sorted(filter(None, found), key=lambda provider: -len(provider.folder)))

    @cached_property
    def _exclusive(self) -> list[str]:
        return [provider.id for provider in self.all if self.is_on_one_node(provider.id)]

    def of(self, path: str) -> Provider | None:
        return next((provider for provider in self.all if provider.paths.match(path)), None)

    def is_tied(self, resource: str, provider: str) -> bool:
        """Return whether mandatory colocations or a group keep the provider on the node of the resource."""
        own = self._followed(self._top(resource))
        top = self._top(provider)
        if top in own:
            return True
        return self.is_on_one_node(top) and any(map(self.is_on_one_node, own & self._followed(top)))

    def on_one_node_with(self, resource: str) -> str:
        """Return storage of the resource that two nodes cannot use together, as a live migration would; or ""."""
        return next((provider for provider in self._exclusive if self.is_tied(resource, provider)), "")

    def follows_unknown_agent(self, resource: str) -> bool:
        """Return whether an agent of the administrator's own runs with the resource. It might provide anything."""
        return not self._with_unknown_agents.isdisjoint(self._followed(self._top(resource)))

    @cached_property
    def _with_unknown_agents(self) -> set[str]:
        agents = (one for one in self._cib.definitions.values() if one.agent and not is_storage(one.agent))
        return {self._top(one.id) for one in agents if not one.agent.startswith(KNOWN_AGENTS)}

    def is_promotable(self, resource: str) -> bool:
        top = self._cib.definitions.get(self._top(resource))
        return top is not None and (top.kind == "master" or parse_bool(top.meta.get("promotable", "")) is True)

    def is_on_one_node(self, resource: str) -> bool:
        top = self._cib.definitions.get(self._top(resource))
        if top and self.is_promotable(resource):
            return (parse_number(top.meta.get("promoted-max") or top.meta.get("master-max")) or 1) == 1
        return top is not None and top.kind not in ("clone", "bundle")

    def _followed(self, role: str) -> set[str]:
        """Return the role, and those that it must run with, also by way of others."""
        found = {role}
        due = [role]
        while due:
            new = self._direct_leaders.get(due.pop(), set()) - found
            found |= new
            due += new
        return found

    @cached_property
    def _direct_leaders(self) -> dict[str, set[str]]:
        leaders: dict[str, set[str]] = {}
        for resource, pairs in self._cib.constraints.colocations.items():
            for pair in pairs:
                if pair.follower != resource or pair.score < INFINITY or pair.attribute:
                    continue
                if pair.leader_role in ("Promoted", "Master") or not self.is_promotable(pair.leader):
                    leaders.setdefault(self._top(resource), set()).add(self._top(pair.leader))
        return leaders

    def _top(self, resource: str) -> str:
        for _ in range(5):  # a primitive in a group in a clone; the limit ends circular references
            definition = self._cib.definitions.get(resource)
            if definition is None or not definition.parent:
                break
            resource = definition.parent
        return resource


def is_storage(agent: str) -> bool:
    return agent.rpartition(":")[2] in STORAGE or (agent.startswith("systemd:") and agent.endswith(".mount"))


def _provider(resource: Definition) -> Provider | None:
    agent = resource.agent.rpartition(":")[2]
    folder = resource.params.get("directory", "").rstrip("/") if agent == "Filesystem" else ""
    if agent.endswith(".mount"):
        folder = "/" + agent.removesuffix(".mount").replace("-", "/").replace("\\x2d", "-")
    if folder:
        return Provider(resource.id, re.compile(f"{re.escape(folder)}(/|$)"), folder)
    patterns = "|".join(_devices(agent, resource.params))
    link = f"/dev/drbd/by-res/{resource.params.get('drbd_resource')}/0" if agent == "drbd" else ""
    return Provider(resource.id, re.compile(patterns), device=link) if patterns else None


def _devices(agent: str, parameters: dict[str, str]) -> Iterator[str]:
    """Yield the patterns of the paths, from the parameters that the agents document."""
    values = {name: re.escape(value) for name, value in parameters.items()}
    match agent, values:
        case "drbd", {"drbd_resource": name}:
            yield f"/dev/drbd(/by-res/|_){name}(/|$)"
        case ("LVM-activate", {"vgname": group}) | ("LVM", {"volgrpname": group}):
            volume = values.get("lvname") or ".+"
            yield f"/dev/{group}/{volume}$"
            yield f"/dev/mapper/{group.replace('-', '--')}-(?!-){volume.replace('-', '--')}$"
        case "ZFS", {"pool": pool}:
            yield f"(/dev/zvol/)?{pool}(/|$)"  # also the source of a mount
        case ("Raid1", {"raiddev": device}) | ("mdraid", {"md_dev": device}):
            yield f"{device}(p[0-9]+)?$"
        case "crypt", {"crypt_dev": name}:
            yield f"(/dev/mapper/)?{name}$"
        case "iscsi", {"target": target}:
            yield f"/dev/disk/by-path/.*-iscsi-{target}-lun-"
        case "rbd", {"name": image}:
            yield f"/dev/rbd/{values.get('pool', 'rbd')}/{image}$"
