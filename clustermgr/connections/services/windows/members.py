"""The nodes in the draft of a Windows cluster: their addresses, and whether their certificates are trusted."""

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from ipaddress import ip_address
from typing import Any

from django.core.exceptions import ValidationError

from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows.entries import Place, parse_place, port_for
from clusters.contract.backend import Refused
from clusters.contract.member_checks import HTTPS, NTLM, PORTS, Certificate, Member, Membership, NodeContact
from clusters.credentials import of_clusters as credentials
from clusters.domain import codec
from clusters.domain.messages import Message, say

COMPUTER_NAME = re.compile(r"(?!\d+$|0x)[a-z0-9_][a-z0-9_-]{0,62}", re.IGNORECASE | re.ASCII)
"""Names that can become an address. A cluster cannot name a host in another domain, or an IP address."""
Nodes = Mapping[str, Mapping[str, Any]]


def transport(draft: WizardDraft) -> str:
    return str(draft.options.get("transport", HTTPS))


def port(draft: WizardDraft) -> int:
    """Return the port of the nodes whose address names none."""
    return int(draft.options.get("port") or PORTS.get(transport(draft), 0))


def contacts(draft: WizardDraft) -> dict[str, NodeContact]:
    """Return what the nodes responded when the console last connected to them."""
    return {name: codec.decode_as(NodeContact, contact) for name, contact in draft.contacts.items()}


def membership(draft: WizardDraft) -> Membership | None:
    """Return what is known about the cluster; None before the first logon."""
    return codec.decode_as(Membership, draft.membership) if draft.membership else None


def first_name(draft: WizardDraft) -> str:
    """Return the name of the node that the user entered first. Before the first logon, that is its address."""
    found = membership(draft)
    return found.answered_by if found and found.answered_by in draft.nodes() else next(iter(draft.nodes()), "")


def first_error(draft: WizardDraft) -> Message:
    """Return why the console cannot connect to that node, or NOTHING. Its address is its only name so far."""
    error = contacts(draft).get(first_name(draft), NodeContact()).error
    params = dict(error.params)
    match error.code:
        case "windows-name-unknown":
            return say("check-name-unknown", host=params["host"])
        case "windows-winrm-stopped":
            return say("check-winrm-stopped", node=params["host"], port=params["port"])
        case "windows-no-response":
            return say("check-no-response", node=params["host"], port=params["port"])
    return error


def all_members(draft: WizardDraft) -> tuple[Member, ...]:
    """Return the members of the cluster, then other nodes that have an address, such as evicted ones."""
    known = found.members if (found := membership(draft)) else ()
    names = {member.name.casefold() for member in known}
    return (*known, *(Member(name) for name in draft.nodes() if name.casefold() not in names))


def with_first_node(draft: WizardDraft, place: Place, protocol: str, usual_port: int | None) -> WizardDraft:
    """Return the draft with the node from which the others are found. Another address starts from the beginning."""
    protocol = place.transport or protocol
    node = place.options(protocol, port_for(protocol, usual_port))
    if protocol == transport(draft) and node.items() <= draft.nodes().get(first_name(draft), {}).items():
        return draft
    access = {"user": "", "credential": credentials.PASSWORD, "authentication": NTLM, "endpoint": "", "acts": False}
    options = {**access, **draft.options, "transport": protocol, "port": node["port"], "nodes": {place.host: node}}
    options.pop("cluster_id", None)
    return replace(draft, options=options, sealed={}, contacts={}, membership={}, found={})


def with_protocol(draft: WizardDraft, protocol: str, usual_port: int | None) -> WizardDraft:
    """Return the draft with another protocol or port for all nodes."""
    chosen = port_for(protocol, usual_port)
    if (protocol, chosen) == (transport(draft), port(draft)):
        return draft
    nodes = {name: {"host": node.get("host", name), "port": chosen} for name, node in draft.nodes().items()}
    return replace(draft.with_options(transport=protocol, port=chosen, nodes=nodes), contacts={})


def with_authority(draft: WizardDraft, pem: str) -> WizardDraft:
    """Return the draft with another authority, or without one. A new one replaces the confirmed certificates."""
    nodes = {name: _without_fingerprint(node) for name, node in draft.nodes().items()} if pem else draft.nodes()
    return replace(draft.with_options(authority=pem or None, nodes=nodes), contacts={})


def with_addresses(draft: WizardDraft, addresses: Nodes) -> WizardDraft:
    """Return the draft with these nodes. A certificate stays confirmed as long as its node keeps its address."""
    before = {name.casefold(): node for name, node in draft.nodes().items()}
    nodes = {}
    for name, address in addresses.items():
        former = before.get(name.casefold(), {})
        is_same = (former.get("host"), former.get("port", port(draft))) == (address["host"], address["port"])
        nodes[name] = former if is_same else dict(address)
    return draft if nodes == draft.nodes() else replace(draft.with_options(nodes=nodes), contacts={})


def with_membership(draft: WizardDraft, found: Membership) -> WizardDraft:
    """Return the draft with the members that were found. After the first logon, each gets its name as its address.

    Raises Refused for another cluster than before.
    """
    known = str(draft.options.get("cluster_id") or found.id)
    if known.strip("{}").lower() != found.id:
        raise Refused(say("check-cluster-differs", node=found.answered_by, cluster=found.name))
    described = replace(draft.with_options(cluster_id=known or None), membership=codec.encode(found))
    if draft.membership or draft.changes:
        return described
    (first,) = draft.nodes().values()
    domain = _domain(first["host"]) or found.domain
    nodes = {member.name: node for member in found.members if (node := _by_name(member.name, domain, port(draft)))}
    # The name and the addresses of the cluster move to another node, which would end the connection.
    is_of_cluster = first["host"] in found.addresses or first["host"].partition(".")[0] == found.name.lower()
    if not is_of_cluster or found.answered_by not in nodes:
        nodes[found.answered_by] = first
    elif "fingerprint" in first:
        nodes[found.answered_by]["fingerprint"] = first["fingerprint"]
    return replace(described.with_options(nodes=nodes), contacts={})


def unconfirmed(draft: WizardDraft) -> dict[str, Certificate]:
    """Return the certificates that somebody must compare before the console logs on to their nodes."""
    nodes = draft.nodes()
    shown = {name: contact.certificate for name, contact in contacts(draft).items() if not contact.error}
    return {
        name: certificate
        for name, certificate in shown.items()
        if certificate and name in nodes and not certificate.is_trusted(nodes[name].get("fingerprint", ""))
    }


def with_confirmed(draft: WizardDraft, thumbprints: Collection[str]) -> WizardDraft:
    """Return the draft in which the certificates with these thumbprints or fingerprints are trusted."""
    nodes = draft.nodes()
    known = dict(draft.options.get("thumbprints") or {})
    for name, certificate in unconfirmed(draft).items():
        if certificate.thumbprint in thumbprints or certificate.fingerprint in thumbprints:
            pinned = {} if certificate.is_signed else {"fingerprint": certificate.fingerprint}
            nodes[name] = {**_without_fingerprint(nodes[name]), **pinned}
            known[certificate.fingerprint] = certificate.thumbprint
    in_use = {digest: known[digest] for node in nodes.values() if (digest := node.get("fingerprint")) in known}
    return draft if nodes == draft.nodes() else draft.with_options(nodes=nodes, thumbprints=in_use or None)


def _by_name(name: str, domain: str, usual_port: int) -> dict[str, Any]:
    with suppress(ValidationError):
        if COMPUTER_NAME.fullmatch(name):
            return {"host": parse_place(f"{name}.{domain}" if domain else name).host, "port": usual_port}
    return {}


def _domain(host: str) -> str:
    with suppress(ValueError):
        ip_address(host)
        return ""
    return host.partition(".")[2]


def _without_fingerprint(node: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in node.items() if name != "fingerprint"}
