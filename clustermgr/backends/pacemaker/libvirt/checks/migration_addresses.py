"""The addresses that live migrations connect to. Pacemaker's resource agents choose them by parameters. Pure."""

from collections.abc import Mapping

from clustermgr.backends.pacemaker.libvirt.definitions import machines_of
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.messages import Message, say


def refusal(view: View | None) -> Message:
    """Return why the console cannot choose the networks, with the addresses that are used now."""
    if view is None:
        return say("migration-addresses-unknown")
    nodes = sorted(node.name for node in view.monitor.nodes)
    addresses = dict.fromkeys(address_of(machine, node) for machine in machines_of(view) for node in nodes)
    return say("migration-addresses", addresses=", ".join(addresses or nodes))


def address_of(machine: Definition, node: str) -> str:
    """Return the address of the node as the agent computes it: the suffix is before the domain of the name."""
    if uri := machine.params.get("migrateuri"):
        return uri.replace("%s", node)
    host, dot, domain = node.partition(".")
    return f"{host}{machine.params.get('migration_network_suffix', '')}{dot}{domain}"


def remote_uri(parameters: Mapping[str, str]) -> str:
    """Return the URI with which the agent connects to the target's libvirt, as a pattern for `uri_of`."""
    if uri := parameters.get("remoteuri"):
        return uri
    scheme, _, rest = (parameters.get("hypervisor") or "qemu:///system").partition("://")
    server, _, path = rest.partition("/")
    transport = f"+{parameters['migration_transport']}" if parameters.get("migration_transport") else ""
    user = f"{parameters['migration_user']}@" if parameters.get("migration_user") else ""
    port = "".join(server.partition(":")[1:])
    return f"{scheme}{transport}://{user}<host>{parameters.get('migration_network_suffix', '')}<domain>{port}/{path}"


def uri_of(pattern: str, node: str) -> str:
    host, dot, domain = node.partition(".")
    return pattern.replace("%n", node).replace("<host>", host).replace("<domain>", dot + domain)
