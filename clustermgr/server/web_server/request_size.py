"""The limit on the size of requests, which `twisted_internals.LimitedRequest` applies while they arrive.

Daphne stores a complete request before Django checks the user, so that anybody could fill the disk.
"""

from collections.abc import Callable

from django.conf import settings

from clustermgr.rehearsals.domain.setup_files import MAX_BYTES
from clustermgr.rehearsals.services.upload_tickets import COOKIE, is_ticket

FILE_ADDRESS = b"/clusters/add/file/"  # receives the set-up of a cluster, which is larger than any other request
TOO_LARGE = b"HTTP/1.1 413 Content Too Large\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
ADDRESS_TOO_LONG = b"HTTP/1.1 414 URI Too Long\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"


def max_bytes(address: bytes, cookie: Callable[[bytes], bytes | None]) -> int:
    """Return how large the body of a request may be. `cookie` returns the value of a cookie."""
    has_file = address.endswith(FILE_ADDRESS) and is_ticket((cookie(COOKIE.encode()) or b"").decode("latin-1"))
    return (settings.DATA_UPLOAD_MAX_MEMORY_SIZE or 0) + (MAX_BYTES if has_file else 0)
