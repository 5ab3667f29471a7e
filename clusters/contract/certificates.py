"""Which certificates outgoing connections accept.

Companies sign their servers with an issuing authority below their root, and its certificate is the one that people
have at hand. By default, OpenSSL accepts only chains that end with a self-signed certificate. Trust in an issuing
authority does not extend to its root, or to the other authorities below that.

Python also demands that certificates follow RFC 5280 to the letter. Many private authorities do not, so that check
would cut the console off from clusters and receivers.
"""

import re
import ssl
from base64 import b64decode, encodebytes

PEM = re.compile(r"-----BEGIN CERTIFICATE-----([A-Za-z0-9\s+/=]+)-----END CERTIFICATE-----", re.ASCII)
TRUSTED_FOR_SERVERS = bytes.fromhex("300c300a06082b06010505070301")
"""What `openssl x509 -addtrust serverAuth` appends to a certificate."""


def verifying_context(authority: str = "") -> ssl.SSLContext:
    """Return a context that trusts these certificates, or without any those of the system. Raises ssl.SSLError."""
    context = ssl.create_default_context(cadata=authority or None)
    accept_issuing_authorities(context)
    return context


def accept_issuing_authorities(context: ssl.SSLContext) -> None:
    """Let a chain end with any certificate that the context trusts, also with one that lacks optional extensions."""
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT


def as_trust_anchors(certificates: str) -> str:
    """Return readable certificates in the form of PEM with which OpenSSL ends a chain at any of them.

    This is for libraries that take a file instead of a context. Other TLS libraries ignore this form.
    """
    encoded = (encodebytes(b64decode(body) + TRUSTED_FOR_SERVERS).decode() for body in PEM.findall(certificates))
    return "".join(f"-----BEGIN TRUSTED CERTIFICATE-----\n{one}-----END TRUSTED CERTIFICATE-----\n" for one in encoded)
