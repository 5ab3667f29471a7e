"""Reads names and addresses of machines as people type or paste them: lists of nodes, lines of /etc/hosts, jump hosts.

What can have only one meaning is accepted. Anything else is refused with a message that names the text in question.
"""

import re
from collections.abc import Mapping
from ipaddress import ip_address
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from clusters.domain.values.legible import legible

MAX_NODES = 64
LOCAL = "local"
SSH_PORT = 22
MAX_SHOWN = 100  # characters of a text that a message repeats
HOST = re.compile(r"[A-Za-z0-9_]([A-Za-z0-9_.-]{0,252})")  # no characters with a meaning for shells or programs
BULLET = re.compile(r"(?<!\S)[-*•·–]\s+")
COMMENT = re.compile(r"(^|\s)#.*")
INVISIBLE = dict.fromkeys(map(ord, "\ufeff\u200b\u200c\u200d\u2060"))  # byte order mark and spaces without width


def without_invisible(text: str) -> str:
    """Return the text without the invisible characters that editors add."""
    return text.translate(INVISIBLE).strip()


def parse_name(name: str) -> str:
    """Return a name that a user entered. Raises ValidationError for invisible characters."""
    name = without_invisible(name)
    if legible(name) != name:
        error = _("The name contains invisible characters: %(name)s. Remove them.")
        raise ValidationError(error % {"name": legible(name)[:MAX_SHOWN]})
    return name


def parse_nodes(text: str) -> dict[str, dict[str, Any]]:
    """Read one node from each line: its name, and its address if that is different. Raises ValidationError."""
    nodes: dict[str, dict[str, Any]] = {}
    for line in text.splitlines():
        if words := BULLET.sub("", without_invisible(COMMENT.sub("", without_invisible(line))), count=1).split():
            name, where = _parse_node(words)
            if name.lower() in map(str.lower, nodes):
                raise ValidationError(_("%(node)s is listed twice.") % {"node": name[:MAX_SHOWN]})
            nodes[name] = where
    if len(nodes) > MAX_NODES:
        raise ValidationError(_("A cluster can have at most %(most)s nodes.") % {"most": MAX_NODES})
    return nodes


def _parse_node(words: list[str]) -> tuple[str, dict[str, Any]]:
    """Return name and address of a node. A single word is both."""
    if len(words) > 2:
        error = _("“%(text)s” is not a node name followed by an address.")
        raise ValidationError(error % {"text": " ".join(words)[:MAX_SHOWN]})
    if len(words) == 1:
        where = parse_address(words[0])
        name = where.get("host", LOCAL)
        if name == LOCAL or _is_ip(name):
            error = _("“%(text)s” is only an address. Enter the node's name in the cluster before it.")
            raise ValidationError(error % {"text": words[0][:MAX_SHOWN]})
        return name, where
    name, place = words
    if _is_ip(name) and not _is_ip(place) and HOST.fullmatch(place):  # the order of /etc/hosts
        name, place = place, name
    name = name if _is_ip(name) else name.removesuffix(":")
    if not _is_ip(name) and not HOST.fullmatch(name):
        raise ValidationError(_("“%(text)s” is not a valid node name.") % {"text": words[0][:MAX_SHOWN]})
    return name, parse_address(place)


def parse_address(text: str) -> dict[str, Any]:
    """Read host, host:port, [ipv6]:port, ipv6, or "local". Raises ValidationError."""
    text = without_invisible(text)
    if text.lower() == LOCAL:
        return {}
    host, port = split_address(text)
    return {"host": host, **({"port": port} if port not in (None, SSH_PORT) else {})}


def split_address(text: str) -> tuple[str, int | None]:
    """Return the host, and the port if the text has one. Raises ValidationError."""
    if text.startswith("["):
        host, bracket, rest = text[1:].partition("]")
        colon = rest[:1]
        port = rest[1:]
        is_valid = bool(bracket) and colon in ("", ":") and ":" in host and _is_ip(host)
    else:
        host, colon, port = text.rpartition(":") if text.count(":") == 1 else (text, "", "")
        is_valid = _is_host(host)
    if not is_valid or (colon and not _is_port(port)):
        error = _("“%(text)s” is not a valid address. Enter host or host:port.")
        raise ValidationError(error % {"text": text[:MAX_SHOWN]})
    return host, int(port) if colon else None


def format_address(options: Mapping[str, Any]) -> str:
    """Return the address as a user enters it."""
    host = str(options.get("host", ""))
    port = str(options.get("port", SSH_PORT))
    if not host:
        return LOCAL
    if port == str(SSH_PORT):
        return host
    return f"[{host}]:{port}" if ":" in host else f"{host}:{port}"


def _is_host(text: str) -> bool:
    """Whether this is a host. Digits and dots alone must be a valid IPv4 address."""
    return _is_ip(text) or bool(HOST.fullmatch(text) and not re.fullmatch(r"[0-9.]+", text))


def _is_ip(text: str) -> bool:
    try:
        return text.isascii() and bool(ip_address(text)) and bool(re.fullmatch(r"[A-Za-z0-9.:%_-]+", text))
    except ValueError:
        return False


def _is_port(text: str) -> bool:
    return text.isascii() and text.isdecimal() and len(text) < 6 and 0 < int(text) < 65536
