"""The limit on the size of requests, which `twisted_internals.LimitedRequest` applies while they arrive.

Daphne stores a complete request before Django checks the user, so that anybody could fill the disk.
"""

from collections.abc import Callable

from django.conf import settings

from clusters.access.upload_tickets import COOKIE, allowed_bytes

TOO_LARGE = b"HTTP/1.1 413 Content Too Large\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"
URL_TOO_LONG = b"HTTP/1.1 414 URI Too Long\r\nConnection: close\r\nContent-Length: 0\r\n\r\n"


def max_file_bytes(url: bytes, cookie: Callable[[bytes], bytes | None]) -> int:
    """Return how large a file the request is entitled to, or 0. `cookie` returns the value of a cookie."""
    ticket = cookie(COOKIE.encode())
    return allowed_bytes(ticket.decode("latin-1"), url.partition(b"?")[0].decode("latin-1")) if ticket else 0


def max_bytes(file_bytes: int) -> int:
    """Return how large the body of a request may be."""
    return (settings.DATA_UPLOAD_MAX_MEMORY_SIZE or 0) + file_bytes


def file_too_large(file_bytes: int) -> bytes:
    """Return the response for a program. A browser checks the size itself, and says this in its language."""
    text = b"The file is larger than %d MB.\n" % (file_bytes // 1024**2)
    return TOO_LARGE.replace(b"Length: 0", b"Type: text/plain\r\nContent-Length: %d" % len(text)) + text
