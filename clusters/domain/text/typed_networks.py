"""Reads lists of IP addresses and networks as people type them."""

import re
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network, summarize_address_range

SEPARATORS = re.compile(r"[\s,;]+")
SPACED_SIGN = re.compile(r" ?([/-]) ?")
SPACED_MASK = re.compile(r"(?<=\d) (?=255\.\d+\.\d+\.\d+)")
WILDCARD = re.compile(r"((?:\d{1,3}\.){1,3})\*(?:\.\*){0,2}")
MAPPED_PREFIX = 96  # bits before an IPv4 address that is written as an IPv6 address

Network = IPv4Network | IPv6Network


class NotANetwork(ValueError):
    """A part of the text is neither an address nor a network."""

    def __init__(self, part: str) -> None:
        super().__init__(part)
        self.part = part


def parse_networks(text: str) -> list[str]:
    """Return each network once, as "10.20.0.0/24". Raises NotANetwork.

    Also understands single addresses, "10.20.0.0 255.255.255.0", "10.20.0.*" and "10.20.0.4-10.20.0.7".
    """
    spaced = " ".join(text.replace("\N{EN DASH}", "-").split())
    parts = SEPARATORS.split(SPACED_MASK.sub("/", SPACED_SIGN.sub(r"\1", spaced)))
    return list(dict.fromkeys(str(network) for part in parts if part for network in _networks(part)))


def short_form(network: str) -> str:
    """Return a network of one address as this address."""
    return network.removesuffix("/128" if ":" in network else "/32")


def _networks(part: str) -> list[Network]:
    if "%" in part:  # the name of an adapter, which only one computer knows
        raise NotANetwork(part)
    text = part.replace("[", "").replace("]", "")
    if wildcard := WILDCARD.fullmatch(text):
        known = wildcard[1].count(".")
        text = f"{wildcard[1]}{'.'.join('0' * (4 - known))}/{8 * known}"
    first, is_range, last = text.partition("-")
    try:
        if is_range:
            return list(summarize_address_range(ip_address(first), ip_address(last)))
        return [_unmapped(ip_network(text, strict=False))]
    except (ValueError, TypeError) as error:
        raise NotANetwork(part) from error


def _unmapped(network: Network) -> Network:
    """Return "::ffff:10.20.0.4", as some logs write it, as an IPv4 network."""
    if isinstance(network, IPv6Network) and (mapped := network.network_address.ipv4_mapped):
        return IPv4Network((mapped, network.prefixlen - MAPPED_PREFIX))
    return network
