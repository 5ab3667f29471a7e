"""The addresses that live migrations connect to. Pacemaker's resource agents choose them by parameters. Pure."""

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
