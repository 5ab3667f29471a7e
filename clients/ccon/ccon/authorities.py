"""Reads the file of `--ca-file`: PEM in any encoding, or a binary certificate as Windows exports it."""

from __future__ import annotations

import re
import ssl
from contextlib import suppress
from pathlib import Path

from ccon.errors import WrongUse
from ccon.text_files import text_of

PEM = re.compile(r"-----BEGIN CERTIFICATE-----[\w\s+/=]+-----END CERTIFICATE-----", re.ASCII)
PARTIAL_CHAIN = 0x80000  # an issuing authority counts without its root. Python names this flag only since 3.10


def trusting(file: str) -> ssl.SSLContext:
    """Return a context that trusts only the certificates in the file; without one, those of the system."""
    context = _context(file)
    context.verify_flags |= PARTIAL_CHAIN
    return context


def _context(file: str) -> ssl.SSLContext:
    try:
        with suppress(ssl.SSLError):  # OpenSSL knows more kinds of PEM, but only in ASCII and UTF-8
            return ssl.create_default_context(cafile=file or None)
        # Without certificates, the context would trust those of the system.
        if certificates := _certificates(Path(file).read_bytes()):
            with suppress(ssl.SSLError):
                return ssl.create_default_context(cadata=certificates)
    except OSError as error:
        raise WrongUse(f"{file} cannot be read: {error.strerror}.") from error
    raise WrongUse(
        f"{file} contains no certificate.", "Export the certificate of the authority as a .cer or .pem file."
    )


def _certificates(raw: bytes) -> str | bytes:
    """Return the certificates in a text, otherwise the bytes."""
    try:
        return "\n".join(PEM.findall(text_of(raw, ""))) or raw
    except WrongUse:
        return raw
