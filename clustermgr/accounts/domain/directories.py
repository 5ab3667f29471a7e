"""Rules for LDAP directories: addresses of servers, search filters for typed names, and disabled people."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from clusters.domain.text.company_names import GUID, first_value

SERVER = re.compile(
    r"(?:(?P<scheme>ldaps?)://)?(?P<host>[a-z0-9_][a-z0-9_.-]{0,252}|\[[0-9a-f:.]{2,45}\])(?::(?P<port>[0-9]{1,5}))?/?"
)
PORTS = {"ldaps": 636, "ldap": 389}
ACCOUNT_DISABLED = 2  # a bit of userAccountControl
WINDOWS_EPOCH_SECONDS = 11_644_473_600  # from 1601 to 1970
WINDOWS_TICKS_PER_SECOND = 10_000_000
LOCKED_BY_ADMINISTRATOR = "000001010000Z"
SECONDS_PER_DAY = 86_400


class DirectoryKind(StrEnum):
    """The values are stored."""

    ACTIVE_DIRECTORY = "active-directory"
    LDAP = "ldap"


@dataclass(frozen=True, slots=True)
class Schema:
    """Where a kind of directory keeps its people and groups."""

    people: str
    groups: str
    group_classes: str  # what tells a group from other entries with its name
    name: str
    full_name: str  # the attribute for names with "@"
    identifier: str
    status: tuple[str, ...]


SCHEMAS: Mapping[DirectoryKind, Schema] = {
    DirectoryKind.ACTIVE_DIRECTORY: Schema(
        people="(objectCategory=person)(objectClass=user)",
        # Only security groups: people can often join distribution groups themselves.
        groups="(&(objectClass=group)(groupType:1.2.840.113556.1.4.803:=2147483648))",
        group_classes="(objectClass=group)",
        name="sAMAccountName",
        full_name="userPrincipalName",
        identifier="objectGUID",
        status=("userAccountControl", "accountExpires"),
    ),
    DirectoryKind.LDAP: Schema(
        people="(|(objectClass=person)(objectClass=posixAccount))",
        groups="(objectClass=*)",
        group_classes="(|(member=*)(uniqueMember=*)(objectClass=groupOfNames)(objectClass=posixGroup))",
        name="uid",
        full_name="mail",
        identifier="entryUUID",
        status=("pwdAccountLockedTime", "nsAccountLock", "shadowExpire"),
    ),
}


@dataclass(frozen=True, slots=True)
class Server:
    """A server of a directory. With the scheme "ldap", the connection is encrypted by STARTTLS."""

    scheme: str
    host: str
    port: int

    def __str__(self) -> str:
        return f"{self.scheme}://{self.host}" + ("" if self.port == PORTS[self.scheme] else f":{self.port}")

    @property
    def uses_starttls(self) -> bool:
        return self.scheme == "ldap"


def parse_server(text: str) -> Server:
    """Return the server of an address or a host name. Raises ValueError."""
    parts = SERVER.fullmatch(text.strip().lower())
    if parts is None:
        raise ValueError(text)
    scheme = parts["scheme"] or ("ldap" if parts["port"] == str(PORTS["ldap"]) else "ldaps")
    port = int(parts["port"] or PORTS[scheme])
    if not 0 < port < 2**16:
        raise ValueError(text)
    return Server(scheme, parts["host"], port)


def domain_of(base: str) -> str:
    """Return "example.org" for "OU=People,DC=example,DC=org"."""
    return ".".join(re.findall(r"(?:^|,)\s*dc\s*=\s*([^,\s]+)", base.lower()))


def escaped(value: str | bytes) -> str:
    """Return the value for a search filter, in which none of its characters has a special meaning."""
    data = value.encode(errors="replace") if isinstance(value, str) else value
    return "".join(chr(byte) if bytes([byte]).isalnum() else f"\\{byte:02x}" for byte in data)


def name_filter(schema: Schema, typed: str, domain: str, short_domain: str) -> str:
    r"""Return the filter for "anna", "anna@example.org" or "EXAMPLE\anna", or "" for a name of another domain."""
    prefix, backslash, name = typed.strip().rpartition("\\")
    if not name or (backslash and (not prefix or prefix.lower() not in (domain, short_domain.lower()))):
        return ""
    terms = [(schema.name, name)]
    own, at, suffix = name.rpartition("@")
    if at and own and not backslash:
        terms.append((schema.full_name, name))
        if domain and suffix.lower() == domain:
            terms.append((schema.name, own))
    alternatives = "".join(f"({attribute}={escaped(value)})" for attribute, value in terms)
    return f"(&{schema.people}(|{alternatives}))"


def identifies_group(text: str) -> bool:
    """Whether the text is a distinguished name or a GUID. A mapping with any other text never matches."""
    return bool(GUID.fullmatch(text.strip()) or re.match(r"\s*[A-Za-z][A-Za-z0-9-]*\s*=.+,.+=", text))


def identifier_term(kind: DirectoryKind, identifier: str) -> str:
    """Return the part of a filter that finds the entry with this GUID."""
    value = _windows_bytes(identifier) if kind == DirectoryKind.ACTIVE_DIRECTORY else identifier
    return f"({SCHEMAS[kind].identifier}={escaped(value)})"


def _windows_bytes(guid: str) -> bytes:
    """Windows stores the first three parts of a GUID with their lowest byte first."""
    parts = [bytes.fromhex(part) for part in guid.split("-")]
    return b"".join([part[::-1] for part in parts[:3]] + parts[3:])


def group_filter(kind: DirectoryKind, typed: str, domains: Sequence[str]) -> str:
    r"""Return the filter for a GUID, "Operators", "EXAMPLE\Operators", or the first part of a distinguished name."""
    schema = SCHEMAS[kind]
    if guid := GUID.fullmatch(typed):
        term = identifier_term(kind, guid[1].lower())
    elif identifies_group(typed):
        term = f"({typed.partition('=')[0].strip()}={escaped(first_value(typed))})"
    else:
        prefix, _backslash, name = typed.partition("\\")
        name = escaped(name if name and prefix.lower() in {domain.lower() for domain in domains if domain} else typed)
        term = f"(|(cn={name})({schema.name}={name}))"
    return f"(&{schema.groups}{schema.group_classes}{term})"


def is_disabled(attributes: Mapping[str, Sequence[str]], now: datetime) -> bool:
    """Whether an account is disabled or expired. The names of the attributes are in lower case.

    A lock after wrong passwords does not count, because anybody can cause it.
    """
    first = {name: values[0] for name, values in attributes.items() if values}
    expires = int(first.get("accountexpires", 0))
    last_day = int(first.get("shadowexpire", -1))
    return (
        bool(int(first.get("useraccountcontrol", 0)) & ACCOUNT_DISABLED)
        or (expires > 0 and expires // WINDOWS_TICKS_PER_SECOND - WINDOWS_EPOCH_SECONDS <= now.timestamp())
        or first.get("pwdaccountlockedtime") == LOCKED_BY_ADMINISTRATOR
        or first.get("nsaccountlock", "").lower() == "true"
        or 0 <= last_day * SECONDS_PER_DAY <= now.timestamp()
    )
