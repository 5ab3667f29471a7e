"""Reads the options of a Windows cluster.

    {"user": "CONTOSO\\\\console", "credential": "password", "authentication": "ntlm", "transport": "https",
     "port": 5986, "endpoint": "WsfcConsole", "authority": "-----BEGIN CERTIFICATE-----…",
     "nodes": {"N1": {"host": "n1.contoso.com", "port": 5986, "fingerprint": "9f86d0…"}, …}}

"credential" is the name of the stored password. With an empty "endpoint", the module is sent into an ordinary session.
A node without "fingerprint" needs a certificate from an authority that this computer trusts, or from "authority".
"thumbprints" has the SHA-1 for each confirmed fingerprint. Pages show it, because Windows does; it decides nothing.
With "delegation" ("kerberos" or "credssp"), nodes can reach other servers as the account.
With "cluster_id", a node is not used if it is a member of another cluster.
The console changes the cluster only with "acts": true.
With "assume_full_access": true, it does not guess whether the account may only read.
"""

import re
import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from clusters.contract.backend import Refused
from clusters.contract.delegation import METHODS, delegation_of
from clusters.domain.messages import say
from clusters.domain.text.amounts import is_between

PORTS = {"https": 5986, "http": 5985}
HOST = re.compile(r"[\w.-]{1,253}|[0-9A-Fa-f:.]{2,45}")  # a name, or an IP address
ENDPOINT = re.compile(r"[\w.-]{0,100}", re.ASCII)
FINGERPRINT = re.compile(r"([0-9a-f]{64})?")


class Authentication(StrEnum):
    NTLM = "ntlm"
    KERBEROS = "kerberos"


@dataclass(frozen=True, slots=True)
class Address:
    """Where a node is reached. `name` is its name in the cluster, `fingerprint` the SHA-256 of its certificate."""

    name: str
    host: str
    port: int
    fingerprint: str = ""


@dataclass(frozen=True, slots=True)
class Settings:
    """How the nodes of a cluster are reached."""

    user: str
    credential: str
    authentication: Authentication
    is_https: bool
    endpoint: str
    authority: str
    nodes: tuple[Address, ...]
    cluster_id: str = ""  # in small letters
    allows_actions: bool = False
    assumes_full_access: bool = False
    delegation: str = ""  # the method in use

    def address(self, node: str) -> Address | None:
        """Return the address of the node with this name, in any letter case."""
        return next((address for address in self.nodes if address.name.casefold() == node.casefold()), None)


def parse_options(options: Mapping[str, Any]) -> Settings:
    """Return the settings. Raises Refused with the first option that is wrong."""
    nodes = options.get("nodes")
    if not isinstance(nodes, Mapping) or not nodes:
        raise Refused(say("no-nodes-configured"))
    if not isinstance(options.get("acts", False), bool):
        raise _invalid("acts", str(options["acts"]))
    if options.get("delegation") not in (None, "", *METHODS):
        raise _invalid("delegation", str(options["delegation"]))
    transport = _choice(options, "transport", tuple(PORTS))
    port = options.get("port") or PORTS[transport]
    return Settings(
        user=_matching(options.get("user"), "user", re.compile(r"[^\x00-\x1f]{1,256}")),
        credential=str(options.get("credential") or "password"),
        authentication=Authentication(_choice(options, "authentication", tuple(Authentication))),
        is_https=transport == "https",
        endpoint=_matching(options.get("endpoint"), "endpoint", ENDPOINT),
        delegation=delegation_of(options),
        authority=_authority(str(options.get("authority") or "")),
        nodes=tuple(_address(str(name), own, port) for name, own in nodes.items()),
        cluster_id=str(options.get("cluster_id") or "").strip("{}").lower(),
        allows_actions=options.get("acts") is True,
        assumes_full_access=options.get("assume_full_access") is True,
    )


def _address(name: str, own: object, shared_port: object) -> Address:
    if not isinstance(own, Mapping):
        raise _invalid("nodes", name)
    port = str(own.get("port") or shared_port)
    if not is_between(port, 1, 65535):
        raise _invalid("port", port)
    fingerprint = re.sub(r"[\s:]", "", str(own.get("fingerprint") or "")).lower()
    host = _matching(own.get("host") or name, "host", HOST)
    return Address(name, host, int(port), _matching(fingerprint, "fingerprint", FINGERPRINT))


def _choice(options: Mapping[str, Any], name: str, choices: tuple[str, ...]) -> str:
    """Return the chosen value; the first one if the option is missing."""
    value = str(options.get(name) or choices[0]).strip().lower()
    if value not in choices:
        raise _invalid(name, value)
    return value


def _matching(value: object, name: str, pattern: re.Pattern[str]) -> str:
    text = str(value or "").strip()
    if not pattern.fullmatch(text):
        raise _invalid(name, text)
    return text


def _authority(text: str) -> str:
    try:
        if text:
            ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=text)
    except (ssl.SSLError, TypeError, ValueError) as error:
        raise _invalid("authority", text) from error
    return text


def _invalid(option: str, value: str) -> Refused:
    return Refused(say("windows-option-invalid", option=option, value=value[:60]))
