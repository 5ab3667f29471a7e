"""Reads the certificates of an authority from the files that Windows exports."""

import warnings
from collections.abc import Callable
from contextlib import suppress

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from clusters.contract.text_files import NotText, guess_text

MAX_BYTES = 200_000
READERS: tuple[Callable[[bytes], list[x509.Certificate]], ...] = (
    lambda raw: [x509.load_der_x509_certificate(raw)],
    pkcs7.load_der_pkcs7_certificates,
    pkcs7.load_pem_pkcs7_certificates,
    x509.load_pem_x509_certificates,
)


def read_authority(raw: bytes) -> str:
    """Return the certificates in the file as PEM, without anything else that it contains. Raises ValidationError."""
    raw = pem = raw[:MAX_BYTES]
    with suppress(NotText):
        pem = guess_text(raw).text.encode()
    if certificates := _certificates(raw) or _certificates(pem):
        return "".join(certificate.public_bytes(Encoding.PEM).decode() for certificate in certificates)
    raise ValidationError(
        _("This file contains no certificate. Export the certificate of the authority as a .cer, .pem or .p7b file.")
    )


def authority_names(pem: str) -> str:
    """Return to whom the certificates were issued."""
    return ", ".join(_name(certificate.subject) for certificate in _certificates(pem.encode()))


def _certificates(raw: bytes) -> list[x509.Certificate]:
    for read in READERS:
        # Windows writes .p7b files in an encoding about which the library warns.
        with suppress(ValueError, x509.InvalidVersion, UnsupportedAlgorithm), warnings.catch_warnings(action="ignore"):
            return read(raw)
    return []


def _name(name: x509.Name) -> str:
    common = name.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    return str(common[0].value) if common else name.rfc4514_string()
