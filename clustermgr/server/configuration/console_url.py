"""Returns URLs and host names that browsers use for the console."""

from collections.abc import Sequence


def server_url(host: str, port: int) -> str:
    """Return the URL for a browser; IPv6 addresses are in brackets."""
    return f"http://[{host}]:{port}/" if ":" in host else f"http://{host}:{port}/"


def browser_names(host: str) -> list[str]:
    """Return the host names that browsers may use because the console listens on this address.

    An address that means all addresses (0.0.0.0, ::) is not a name.
    """
    if not host.strip("0.:"):
        return []
    return [f"[{host}]" if ":" in host else host]


def console_url(origins: Sequence[str], hosts: Sequence[str], behind_https: bool, port: int) -> str:
    """Return the URL that people most likely use for the console. Known origins come first."""
    exact = [origin for origin in origins if "*" not in origin]
    names = [host for host in hosts if host != "*" and not host.startswith(".")]
    if exact or not names:
        return (*exact, server_url("127.0.0.1", port).rstrip("/"))[0]
    return f"https://{names[0]}" if behind_https else f"http://{names[0]}:{port}"
