"""Machines and nodes as hosts of Ansible: their names, groups and variables."""

import re
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import Literal

from pydantic import Field

from clusters.api.reading.fields import Description
from clusters.api.reading.texts import Described
from clusters.api.schemas import Output, json_text

TEMPLATE = re.compile(r"\{[{%#]|#jinja2")
NOT_IN_GROUP = re.compile(r"\W")
NOT_IN_HOST = re.compile(r"^-|[^\w.-]")  # ssh takes a leading hyphen for an option
RESERVED = re.compile(r"all|ungrouped|localhost(\..*)?|[0-9.]*", re.IGNORECASE)
"""Names that mean a group or the computer with Ansible. A machine with such a name would receive its tasks."""

Text = str | dict[Literal["__ansible_unsafe"], str]


class HostVariables(Output):
    """A text that Ansible would evaluate as a template is sent as `{"__ansible_unsafe": text}`."""

    console_kind: Literal["vm", "node"]
    console_id: Text
    console_name: Text
    console_state: str
    console_memory_mb: int | None
    console_cpus: int | None
    console_cluster: str
    console_stale: bool = Field(description="The cluster has not responded lately: this is the last known state.")


class MachineVariables(HostVariables):
    console_node: Text | None = Field(description="The name of the owner node.")
    console_power: str
    console_tags: list[Text]
    console_guest_os: Text | None
    console_ip_addresses: list[str]


class ReachableMachineVariables(MachineVariables):
    ansible_host: str = Field(description="The first of the IP addresses.")


@dataclass(frozen=True, slots=True)
class Host:
    """What the inventory has of an object, without that which depends on its cluster or on other hosts."""

    id: str
    name: str
    is_reserved: bool
    groups: tuple[str, ...]
    variables: Description
    text: str  # the variables as JSON, without the braces


def as_host(described: Described) -> Host:
    fields = described.fields
    kind = described.item.kind
    variables = {"console_kind": kind} | {
        f"console_{name}": _plain(fields[name]) for name in ("id", "name", "state", "memory_mb", "cpus")
    }
    groups: tuple[str, ...] = ("cluster_nodes",)
    if kind == "vm":
        variables = variables | _machine_variables(fields)
        groups = _machine_groups(fields)
    name = _host_name(fields["name"])
    return Host(fields["id"], name, bool(RESERVED.fullmatch(name)), groups, variables, json_text(variables)[1:-1])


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


def _machine_variables(fields: Description) -> Description:
    addresses = fields["ip_addresses"]
    return {
        "console_node": _plain(fields["owner_name"]),
        "console_power": fields["power"],
        "console_tags": [_plain(tag) for tag in fields["tags"]],
        "console_guest_os": _plain(fields["guest_os"]),
        "console_ip_addresses": addresses,
    } | ({"ansible_host": addresses[0]} if addresses else {})


def _machine_groups(fields: Description) -> tuple[str, ...]:
    named = [("power", fields["power"]), ("node", fields["owner_name"]), *(("tag", tag) for tag in fields["tags"])]
    return "machines", *dict.fromkeys(group_name(prefix, name) for prefix, name in named if name)


def _host_name(name: str) -> str:
    return NOT_IN_HOST.sub("_", name)


def _plain(value: object) -> object:
    """Mark a text of a cluster that Ansible would evaluate, because a template can run any command."""
    return {"__ansible_unsafe": value} if isinstance(value, str) and TEMPLATE.search(value) else value
