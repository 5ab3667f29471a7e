"""The inventory of the machines and nodes that a console knows."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin, Constructable
from ansible.utils.unsafe_proxy import wrap_var

from ..module_utils.api import Api, Failure, Json

DOCUMENTATION = """
name: inventory
short_description: The virtual machines and nodes of a clustermgr console
description:
  - Reads all hosts with one request. The name of the inventory file must end with C(console.yml) or C(console.yaml).
  - Machines are in the groups C(machines), C(cluster_ID), C(node_NAME), C(power_STATE) and C(tag_TAG).
  - While a cluster does not answer, its machines are in no group of a node or power state.
  - Their variables begin with C(console_). C(ansible_host) is the first IP address that the guest reports.
extends_documentation_fragment: ansible.builtin.constructed
options:
  plugin:
    description: Marks the file as one of this plug-in.
    type: str
    required: true
    choices: [clustermgr.console.inventory]
  url:
    description: The address of the console.
    type: str
    required: true
    env: [{name: CCON_URL}]
  token:
    description: A token with the scope C(read). In the file, encrypt it with C(ansible-vault encrypt_string).
    type: str
    required: true
    env: [{name: CCON_TOKEN}]
  ca_path:
    description: A PEM file with the certificate of the console or its authority, if the system does not trust it.
    type: path
  allow_http:
    description: Send the token without encryption to another computer.
    type: bool
    default: false
  clusters:
    description: The ids of the clusters. By default, all that the token may see.
    type: list
    elements: str
    default: []
  nodes:
    description: Also add the nodes of the clusters, in the group C(cluster_nodes).
    type: bool
    default: false
"""

EXAMPLES = """
# amsterdam.console.yml; the address and the token are in CCON_URL and CCON_TOKEN
plugin: clustermgr.console.inventory
clusters: [amsterdam]
nodes: true
groups:
  large: console_memory_mb | default(0, true) >= 32768
"""

CONTROL_NODE = frozenset({"localhost", "127.0.0.1", "::1"})
"""A host with such a name would receive the tasks that are delegated to the control node, and their token."""


class InventoryModule(BaseInventoryPlugin, Constructable):
    NAME = "clustermgr.console.inventory"

    def verify_file(self, path: str) -> bool:
        return super().verify_file(path) and path.endswith(("console.yml", "console.yaml"))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        self._read_config_data(path)
        groups = self._request()
        hosts = groups.pop("_meta")["hostvars"]
        for name in [name for name in hosts if name.lower() in CONTROL_NODE]:
            self.display.warning(f"The machine {name} is left out, because it has the name of the control node.")
            del hosts[name]
        for name, group in groups.items():
            inventory.add_group(name)
            for host in filter(hosts.__contains__, group.get("hosts", ())):
                inventory.add_host(host, name)
        for name, variables in hosts.items():
            # Before 2.19, Ansible evaluates unmarked texts as templates, and it only warns that it is too old.
            self._describe(name, wrap_var(_plain(variables)))

    def _request(self) -> Json:
        url, token, ca_path, allow_http = map(self.get_option, ("url", "token", "ca_path", "allow_http"))
        try:
            nodes = "yes" if self.get_option("nodes") else None
            return Api(url, token, ca_path, allow_http).get(
                "inventory", cluster=self.get_option("clusters"), nodes=nodes
            )
        except Failure as failure:
            raise AnsibleParserError(str(failure)) from None

    def _describe(self, host: str, variables: Json) -> None:
        self.inventory.add_host(host)
        for name, value in variables.items():
            self.inventory.set_variable(host, name, value)
        strict = self.get_option("strict")
        self._set_composite_vars(self.get_option("compose"), variables, host, strict)
        for option, add in (
            ("groups", self._add_host_to_composed_groups),
            ("keyed_groups", self._add_host_to_keyed_groups),
        ):
            if rules := self.get_option(option):
                add(rules, variables, host, strict)


def _plain(value: Any) -> Any:
    """Remove the marks that inventory scripts need."""
    if isinstance(value, dict):
        return value.get("__ansible_unsafe") or {name: _plain(part) for name, part in value.items()}
    return [_plain(part) for part in value] if isinstance(value, list) else value
