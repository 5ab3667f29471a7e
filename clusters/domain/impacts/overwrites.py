"""Finds the settings that a command overwrites, with their present values."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any, NamedTuple

from clusters.domain import commands
from clusters.domain.commands import Command, setting_text, values_in
from clusters.domain.commands.quorum import present_settings
from clusters.domain.items import Node
from clusters.domain.state import State
from clusters.domain.values.registries import Registry


class Overwrite(NamedTuple):
    """Two values that mean the same have the same text. `present` is None if it has not been read."""

    setting: str
    present: str | None
    wanted: str

    @property
    def name(self) -> str:
        """The setting without the id of its device, which follows a colon."""
        return self.setting.partition(":")[0]


def of_fields(command: Command, state: State) -> Iterator[Overwrite]:
    """Yield the settings that have the name of a field of their object."""
    for name, wanted in values_in(command):
        item = state.get(command.subject)
        if hasattr(item, name):
            yield Overwrite(name, setting_text(getattr(item, name)), wanted)


def _of_cluster(command: commands.SetCluster, state: State) -> Iterator[Overwrite]:
    properties = dict(state.cluster.properties)
    for name, wanted in command.values:
        yield Overwrite(name, properties.get(name), wanted)


def _of_site(command: commands.SetSite, state: State) -> Iterator[Overwrite]:
    if node := state.find(Node, command.node):
        yield Overwrite("site", node.site, command.site)


def _of_cluster_name(command: commands.RenameCluster, state: State) -> Iterator[Overwrite]:
    yield Overwrite("name", state.cluster.name, command.new_name)


def _of_quorum(command: commands.SetWitness, state: State) -> Iterator[Overwrite]:
    present = present_settings(state)
    yield Overwrite("witness", _witness(present), _witness(command))
    if command.voters is not None:
        yield Overwrite("voters", setting_text(sorted(present.voters or ())), setting_text(sorted(command.voters)))
    if command.dynamic is not None:
        yield Overwrite("dynamic_quorum", setting_text(present.dynamic), setting_text(command.dynamic))


def _witness(settings: commands.SetWitness) -> str:
    places = {"disk": settings.disk, "share": settings.share, "cloud": settings.account}
    if settings.type not in places:
        return ""
    return places[settings.type] or str(settings.type)  # a witness whose place is unknown is still a witness


OVERWRITES: Registry[type, Callable[[Any, State], Iterable[Overwrite]]] = Registry({
    commands.SetCluster: _of_cluster,
    commands.SetSite: _of_site,
    commands.SetWitness: _of_quorum,
    commands.RenameCluster: _of_cluster_name,
})  # fmt: skip
"""For the commands whose settings are not simply fields. `vms` adds those of roles and machines."""


def overwrites(command: Command, state: State) -> Iterable[Overwrite]:
    return OVERWRITES.get(type(command), of_fields)(command, state)
