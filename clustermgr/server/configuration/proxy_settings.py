"""Reads the settings for sign-in by a proxy from environment variables."""

import re
from ipaddress import IPv4Network, IPv6Network, ip_network
from urllib.parse import urlsplit

from clustermgr.accounts.domain.proxy_sign_in import ProxySettings
from clustermgr.server.configuration.environment import SettingError, is_on, secret, text

_HEADER = re.compile(r"[A-Za-z0-9]+(-[A-Za-z0-9]+)*")


def read_proxy_settings() -> ProxySettings:
    """Raises SettingError."""
    return ProxySettings(
        networks=_networks("CLUSTERMGR_SIGN_IN_PROXY"),
        name_header=_header("CLUSTERMGR_SIGN_IN_NAME_HEADER", ProxySettings().name_header),
        mail_header=_header("CLUSTERMGR_SIGN_IN_MAIL_HEADER"),
        groups_header=_header("CLUSTERMGR_SIGN_IN_GROUPS_HEADER"),
        separator=text("CLUSTERMGR_SIGN_IN_GROUPS_SEPARATOR", ","),
        secret=secret("CLUSTERMGR_SIGN_IN_SECRET"),
        has_second_factor=is_on("CLUSTERMGR_SIGN_IN_SECOND_FACTOR"),
        sign_out_url=_url("CLUSTERMGR_SIGN_OUT_URL"),
    )


def _networks(name: str) -> tuple[IPv4Network | IPv6Network, ...]:
    return tuple(_network(name, word) for word in re.split(r"[\s,;]+", text(name)) if word)


def _network(name: str, word: str) -> IPv4Network | IPv6Network:
    try:
        network = ip_network(word.strip("[]"))
    except ValueError as error:
        raise SettingError(f"{name}: {word!r} is neither an IP address nor a network such as 10.0.5.0/28") from error
    if not network.prefixlen:
        raise SettingError(f"{name}: {word!r} would let every computer sign in as anybody")
    return network


def _header(name: str, default: str = "") -> str:
    value = text(name, default)
    if value and not _HEADER.fullmatch(value):
        raise SettingError(f"{name}: {value!r} is not the name of a header. Use letters, digits and -, but no _")
    return value


def _url(name: str) -> str:
    value = text(name)
    try:
        parts = urlsplit(value)
    except ValueError as error:
        raise SettingError(f"{name}: {value!r} is not an address") from error
    is_complete = parts.scheme in ("http", "https") and parts.netloc
    if value and not ((is_complete or value.startswith("/")) and re.fullmatch(r"[!-~]+", value)):
        raise SettingError(f"{name}: {value!r} is not an address that begins with https:// or /")
    return value
