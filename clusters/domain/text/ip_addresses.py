"""The IP addresses that guests report: which of them are kept, and which a search text means."""

import re
from collections.abc import Iterable
from functools import lru_cache
from ipaddress import IPv4Address, IPv6Address, ip_address
from itertools import islice

MAX_ADDRESSES = 16
MAX_REPORTED = 1024  # further ones are not even looked at
BEGINNING = re.compile(r"[0-9]{1,3}\.[0-9.]*|[0-9a-f]{1,4}:[0-9a-f:]*")


def usable_addresses(reported: Iterable[str]) -> tuple[str, ...]:
    """Return the addresses by which other computers can reach a guest, IPv4 first. A guest can report anything."""
    addresses = dict.fromkeys(_parse(text) for text in islice(reported, MAX_REPORTED))
    usable = [address for address in addresses if address is not None and _is_usable(address)]
    usable.sort(key=lambda address: address.version)
    return tuple(map(str, usable[:MAX_ADDRESSES]))


def found_address(addresses: Iterable[str], word: str) -> str:
    """Return the address that a word in lower case means, or "".

    A complete address finds only itself, and "10.1." all that begin with it. "01" and "db" are parts of names.
    """
    wanted, is_complete = _wanted(word)
    if not wanted:
        return ""
    return next((text for text in addresses if text == wanted or (not is_complete and text.startswith(wanted))), "")


def is_address_text(word: str) -> bool:
    """Return whether a word in lower case is an address, or the beginning of one."""
    return bool(_wanted(word)[0])


@lru_cache(maxsize=64)
def _wanted(word: str) -> tuple[str, bool]:
    """Return the word as addresses are stored, and whether it is a complete one."""
    if not word.endswith(":") and (address := _parse(word.strip("[]"))):
        return str(address), True
    return word if BEGINNING.fullmatch(word) else "", False


def _parse(text: str) -> IPv4Address | IPv6Address | None:
    try:
        address = ip_address(text.partition("%")[0])  # the zone can be any text
    except ValueError:
        return None
    return address.ipv4_mapped or address if isinstance(address, IPv6Address) else address


def _is_usable(address: IPv4Address | IPv6Address) -> bool:
    is_local = address.is_loopback or address.is_link_local or address.packed[0] == 0
    return not (is_local or address.is_multicast or address.is_reserved)
