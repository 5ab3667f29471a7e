"""Machines and nodes as hosts of Ansible: their names, groups and variables."""

import re
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Annotated, Literal, cast

from pydantic import Field

from clusters.api.reading.fields import Description, Identity
from clusters.api.reading.objects.nodes import NodeData
from clusters.api.reading.texts import Described
from clusters.api.schemas import Output, json_text
from vms.api.reading.machines import MachineData

TEMPLATE = re.compile(r"\{[{%#]|#jinja2")
NOT_IN_GROUP = re.compile(r"\W")
NOT_IN_HOST = re.compile(r"^-|[^\w.-]")  # ssh takes a leading hyphen for an option
RESERVED = re.compile(r"all|ungrouped|localhost(\..*)?|[0-9.]*", re.IGNORECASE)
"""Names that mean a group or the computer with Ansible. A machine with such a name would receive its tasks."""

Text = str | dict[Literal["__ansible_unsafe"], str]


class ObjectVariables(Output):
    console_kind: Literal["vm", "node"]
    console_id: Text
    console_name: Text
    console_state: str
    console_memory_mb: int | None
    console_cpus: int | None


class ClusterVariables(Output):
    console_cluster: str
    console_stale: Annotated[
        bool, Field(description="The cluster has not responded lately: this is the last known state.")
    ]


class GuestVariables(Output):
    console_node: Annotated[Text | None, Field(description="The name of the owner node.")]
    console_power: str
    console_tags: list[Text]
    console_guest_os: Text | None
    console_ip_addresses: list[str]


class Address(Output):
    ansible_host: Annotated[str, Field(description="The first of the IP addresses.")]


class HostVariables(ObjectVariables, ClusterVariables):
    """A text that Ansible would evaluate as a template is sent as `{"__ansible_unsafe": text}`."""


class MachineVariables(HostVariables, GuestVariables):
    pass


class ReachableMachineVariables(MachineVariables, Address):
    pass


@dataclass(frozen=True, slots=True)
class Host:
    """What the inventory has of an object, without that which depends on its cluster or on other hosts."""

    id: str
    name: str
    is_reserved: bool
    groups: tuple[str, ...]
    state_groups: tuple[str, ...]  # only while its cluster answers
    variables: Description
    text: str  # the variables as JSON, without the braces


def as_host(described: Described) -> Host:
    fields = cast("MachineData | NodeData", described.fields)
    is_machine = described.item.kind == "vm"
    variables: ObjectVariables = {
        "console_kind": "vm" if is_machine else "node",
        "console_id": _plain(fields["id"]),
        "console_name": _plain(fields["name"]),
        "console_state": fields["state"],
        "console_memory_mb": fields["memory_mb"],
        "console_cpus": fields["cpus"],
    }
    if not is_machine:
        return _host(fields, variables, groups=("cluster_nodes",))
    machine = cast(MachineData, fields)
    address: Description = Address(ansible_host=machine["ip_addresses"][0]) if machine["ip_addresses"] else {}
    return _host(
        fields,
        {**variables, **_guest_variables(machine), **address},
        groups=("machines", *_groups("tag", *machine["tags"])),
        state_groups=(*_groups("power", machine["power"]), *_groups("node", machine["owner_name"])),
    )


def group_name(prefix: str, name: str) -> str:
    return f"{prefix}_{NOT_IN_GROUP.sub('_', name)}"


def unique_names(hosts: Sequence[tuple[str, Host]], groups: Collection[str]) -> list[str]:
    """Return a name for each host with its cluster: its own, else with the cluster, else also with its id."""
    counts = Counter(host.name for _, host in hosts)
    in_cluster = Counter((cluster, host.name) for cluster, host in hosts if counts[host.name] > 1)
    taken = {*counts, *groups}
    names = []
    for cluster, host in hosts:
        name = host.name
        if counts[name] > 1 or host.is_reserved or name in groups:
            name = _host_name(f"{name}_{cluster}" + (f"_{host.id}" if in_cluster[cluster, name] > 1 else ""))
            while name in taken:
                name += "_"
            taken.add(name)
        names.append(name)
    return names


def _host(
    fields: Identity, variables: Description, groups: tuple[str, ...], state_groups: tuple[str, ...] = ()
) -> Host:
    name = _host_name(fields["name"])
    is_reserved = bool(RESERVED.fullmatch(name))
    return Host(fields["id"], name, is_reserved, groups, state_groups, variables, json_text(variables)[1:-1])


def _guest_variables(fields: MachineData) -> GuestVariables:
    return {
        "console_node": fields["owner_name"] and _plain(fields["owner_name"]),
        "console_power": fields["power"],
        "console_tags": [_plain(tag) for tag in fields["tags"]],
        "console_guest_os": fields["guest_os"] and _plain(fields["guest_os"]),
        "console_ip_addresses": fields["ip_addresses"],
    }


def _groups(prefix: str, *names: str | None) -> tuple[str, ...]:
    return tuple(dict.fromkeys(group_name(prefix, name) for name in names if name))


def _host_name(name: str) -> str:
    return NOT_IN_HOST.sub("_", name)


def _plain(text: str) -> Text:
    """Mark a text of a cluster that Ansible would evaluate, because a template can run any command."""
    return {"__ansible_unsafe": text} if TEMPLATE.search(text) else text
