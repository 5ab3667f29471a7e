"""Reads whom a proxy has signed in. Only the address of the connection tells whether the headers are the proxy's."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from enum import StrEnum
from hmac import compare_digest
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address

EVERYBODY = "*"
"""The group of all people whom the proxy lets through."""
SECRET_HEADER = "Console-Proxy-Secret"  # noqa: S105 (the name of a header)
MAX_NAME_LENGTH = 255

Headers = Iterable[tuple[bytes, bytes]]


@dataclass(frozen=True, slots=True)
class ProxySettings:
    """Without networks, sign-in by a proxy is off. A header without a name is not read."""

    networks: tuple[IPv4Network | IPv6Network, ...] = ()
    name_header: str = "Remote-User"
    mail_header: str = ""
    groups_header: str = ""
    separator: str = ","
    secret: str = field(default="", repr=False)
    has_second_factor: bool = False
    sign_out_url: str = ""

    def is_proxy(self, peer: str) -> bool:
        """Return whether a connection from this address comes from the proxy."""
        try:
            address = ip_address(peer)
        except ValueError:
            return False
        if isinstance(address, IPv6Address) and address.ipv4_mapped:
            address = address.ipv4_mapped
        return any(address in network for network in self.networks)


@dataclass(frozen=True, slots=True)
class ProxyPerson:
    """The name identifies the person, exactly as the proxy writes it."""

    name: str
    email: str
    groups: tuple[str, ...]


class Flaw(StrEnum):
    """Why a request from the proxy names no person."""

    NO_NAME = "the proxy sent no name"
    WRONG_SECRET = "the secret of the proxy is missing or wrong"  # noqa: S105 (no secret)
    UNREADABLE = "a header of the proxy is repeated or not valid"


def read_person(settings: ProxySettings, headers: Headers) -> ProxyPerson | Flaw:
    """Return the person in the headers of a request that comes from the proxy."""
    sent = tuple(headers)
    wanted = (settings.name_header, settings.mail_header, settings.groups_header, SECRET_HEADER)
    try:
        name, email, groups, secret = (_value(sent, header) for header in wanted)
    except ValueError:
        return Flaw.UNREADABLE
    if not name:
        return Flaw.NO_NAME
    if settings.secret and not compare_digest(secret.encode(), settings.secret.encode()):
        return Flaw.WRONG_SECRET
    # Servers join repeated headers with commas. Apache writes "(null)" for a variable without a value.
    if "," in name or name == "(null)" or len(name) > MAX_NAME_LENGTH:
        return Flaw.UNREADABLE
    named = {group.strip() for group in groups.split(settings.separator)} - {""}
    return ProxyPerson(name, email, tuple(sorted({EVERYBODY, *named})))


def _value(headers: Headers, name: str) -> str:
    """Return the text of the header, or "". "_" is not "-": a proxy does not replace such a header of a browser."""
    values = [value for sent, value in headers if name and sent.lower() == name.lower().encode()]
    text = values[0].decode().strip(" \t") if values else ""
    if len(values) > 1 or any(character < " " or character == "\x7f" for character in text):
        raise ValueError(name)
    return text
