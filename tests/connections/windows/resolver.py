"""Name resolution for tests that find the members of a lab: no name or address leads outside loopback."""

import socket
from ipaddress import ip_address

GETADDRINFO = socket.getaddrinfo


def resolver(find_address):
    """Return a replacement for `socket.getaddrinfo`. `find_address` returns the address of a name, or None."""

    def getaddrinfo(host, *arguments, **options):
        address = "127.0.0.1" if host == "localhost" else find_address(str(host).lower()) or host
        if not _is_loopback(address):
            raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
        return GETADDRINFO(address, *arguments, **options)

    return getaddrinfo


def _is_loopback(address):
    try:
        return ip_address(address).is_loopback
    except ValueError:
        return False
