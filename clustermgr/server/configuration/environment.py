"""Reads settings from environment variables, also with spaces, quotes and capital letters.

An invalid value is an error that names its variable, so that a typing error cannot turn off a protection.
"""

import os
import re
from collections.abc import Collection
from ipaddress import ip_address
from urllib.parse import urlsplit

YES = frozenset({"1", "true", "yes", "y", "on"})
NO = frozenset({"", "0", "false", "no", "n", "off"})
DEFAULT_PORTS = {"http": 80, "https": 443}
_NUMBER = re.compile(r"[0-9]{1,9}")
_SECRET = re.compile(r"[A-Za-z0-9._~+/-]{16,}=*")  # what a header "Authorization: Bearer" can contain
_HOST = re.compile(r"\*|\.?[a-z0-9_-]+(\.[a-z0-9_-]+)*")


class SettingError(ValueError):
    """A setting has an invalid value. The text names its variable."""


def text(name: str, default: str = "") -> str:
    """Return the value without surrounding spaces and quotes, which some programs keep from environment files."""
    value = os.environ.get(name, "").strip()
    if len(value) > 1 and value[0] == value[-1] and value[0] in "\"'":
        value = value[1:-1].strip()
    return value or default


def is_on(name: str) -> bool:
    """Whether the setting is on. Without a value it is off. Raises SettingError."""
    value = text(name).lower()
    if value not in YES | NO:
        raise SettingError(f"{name}: {value!r} is neither yes nor no")
    return value in YES


def number(name: str, default: int, least: int = 1, most: int | None = None) -> int:
    """Return a whole number. Raises SettingError."""
    value = text(name, str(default))
    if not _NUMBER.fullmatch(value) or int(value) < least or (most and int(value) > most):
        limits = f"from {least} to {most}" if most else f"above {least - 1}"
        raise SettingError(f"{name}: {value[:100]!r} is not a whole number {limits}")
    return int(value)


def optional_number(name: str, least: int = 1, most: int | None = None) -> int | None:
    """Return a whole number, or None if the variable is not set. Raises SettingError."""
    return number(name, least, least, most) if text(name) else None


def choice(name: str, default: str, allowed: Collection[str]) -> str:
    """Return one of the allowed words, in capitals. Raises SettingError."""
    value = text(name, default).upper()
    if value not in allowed:
        raise SettingError(f"{name}: {value!r} is none of {', '.join(allowed)}")
    return value


def secret(name: str) -> str:
    """Return a secret that programs send in a header, or "". Raises SettingError, which does not contain the value."""
    value = text(name)
    if value and not _SECRET.fullmatch(value):
        raise SettingError(f"{name}: at least 16 characters are needed: letters without accents, digits, or -._~+/")
    return value


def hosts(name: str) -> list[str]:
    """Return host names as browsers send them, also from URLs like https://console.example.org:8443/.

    Raises SettingError.
    """
    return [_host(name, word) for word in _words(name)]


def origins(name: str) -> list[str]:
    """Return origins as browsers send them: https://console.example.org. Raises SettingError."""
    return [_origin(name, word) for word in _words(name)]


def _words(name: str) -> list[str]:
    return [word for word in re.split(r"[\s,;]+", text(name)) if word]


def _host(name: str, word: str) -> str:
    try:
        address = ip_address(word.strip("[]"))
        return f"[{address}]" if address.version == 6 else str(address)
    except ValueError:
        pass  # a name, or an address with more around it
    try:
        host = urlsplit(word if "//" in word else f"//{word}").hostname or ""
        if ":" in host:
            return f"[{ip_address(host)}]"
        # Browsers send names with other letters in this form.
        host = host if host.isascii() else host.encode("idna").decode("ascii")
    except ValueError:
        host = ""
    if not _HOST.fullmatch(host):
        raise SettingError(f"{name}: {word!r} is not a host name")
    return host


def _origin(name: str, word: str) -> str:
    try:
        parts = urlsplit(word if "//" in word else f"https://{word}")
        port = parts.port
    except ValueError as error:
        raise SettingError(f"{name}: {word!r} is not an address") from error
    if parts.scheme not in DEFAULT_PORTS:
        raise SettingError(f"{name}: {word!r} begins with neither https:// nor http://")
    # Django lets a star stand for names below a domain.
    star = "*." if (parts.hostname or "").startswith("*.") else ""
    host = _host(name, parts.netloc.rpartition("@")[2].removeprefix("*."))
    shown = "" if port in (None, DEFAULT_PORTS[parts.scheme]) else f":{port}"
    return f"{parts.scheme}://{star}{host}{shown}"
