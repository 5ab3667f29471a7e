"""The certificates of nodes: which ones are accepted, and what a node shows before anybody signs in."""

import hashlib
import socket
import ssl
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache

from cryptography import x509

from clustermgr.backends.windows.options import Address
from clusters.contract import certificates
from clusters.domain.messages import NOTHING, Message, say

CONNECT_SECONDS = 5
NOT_VALID_NOW = frozenset({9, 10})  # codes of OpenSSL: not yet valid, expired
WRONG_NAME = frozenset({62, 64})


@dataclass(frozen=True, slots=True)
class ServerCertificate:
    """`fingerprint` is the SHA-256; Windows shows `thumbprint`, the SHA-1. `objection` says why the certificate is not
    accepted without a confirmed fingerprint."""

    fingerprint: str
    thumbprint: str
    subject: str
    issuer: str
    valid_from: datetime
    valid_until: datetime
    objection: Message


@lru_cache(maxsize=16)
def verifying_context(authority: str) -> ssl.SSLContext:
    """Return a context that accepts certificates of this authority, or without one those that this computer trusts."""
    return certificates.verifying_context(authority)


def unverified_context() -> ssl.SSLContext:
    """Return a context that accepts every certificate. The caller compares its fingerprint, or sends nothing."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context


def verification_failure(error: ssl.SSLCertVerificationError, address: Address) -> Message:
    """Return why a certificate was not accepted."""
    if error.verify_code in NOT_VALID_NOW:
        return say("windows-certificate-expired", node=address.name)
    if error.verify_code in WRONG_NAME:
        return say("windows-certificate-other-name", node=address.name, host=address.host)
    return say("windows-certificate-untrusted", node=address.name)


def read_certificate(address: Address, authority: str = "") -> ServerCertificate:
    """Return the certificate that the node shows. Blocks, and raises OSError or ValueError."""
    try:
        encoded = _shown(address, verifying_context(authority))
        objection = NOTHING
    except ssl.SSLCertVerificationError as error:
        encoded, objection = _shown(address, unverified_context()), verification_failure(error, address)
    certificate = x509.load_der_x509_certificate(encoded)
    return ServerCertificate(
        fingerprint=hashlib.sha256(encoded).hexdigest(),
        thumbprint=hashlib.sha1(encoded, usedforsecurity=False).hexdigest().upper(),
        subject=certificate.subject.rfc4514_string(),
        issuer=certificate.issuer.rfc4514_string(),
        valid_from=certificate.not_valid_before_utc,
        valid_until=certificate.not_valid_after_utc,
        objection=objection,
    )


def _shown(address: Address, context: ssl.SSLContext) -> bytes:
    with (
        socket.create_connection((address.host, address.port), timeout=CONNECT_SECONDS) as plain,
        context.wrap_socket(plain, server_hostname=address.host) as secured,
    ):
        return secured.getpeercert(binary_form=True) or b""
