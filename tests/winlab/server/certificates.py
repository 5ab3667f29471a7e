"""Certificates for nodes, and an authority that signs them."""

import ipaddress
import ssl
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import cached_property

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

YEAR = timedelta(days=365)
PEM = serialization.Encoding.PEM


@dataclass(frozen=True)
class Certificate:
    public: x509.Certificate
    key: ec.EllipticCurvePrivateKey
    chain: str = ""  # the issuing authority, which a server sends with its certificate

    @property
    def pem(self) -> str:
        return self.public.public_bytes(PEM).decode()

    @property
    def fingerprint(self) -> str:
        """SHA-256, as hexadecimal digits in small letters."""
        return self.public.fingerprint(hashes.SHA256()).hex()

    @property
    def thumbprint(self) -> str:
        """SHA-1, as Windows shows it."""
        return self.public.fingerprint(hashes.SHA1()).hex().upper()  # noqa: S303

    @cached_property
    def context(self) -> ssl.SSLContext:
        """What a server needs to show this certificate."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        key = self.key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        with tempfile.NamedTemporaryFile() as file:
            file.write(key + (self.pem + self.chain).encode())
            file.flush()
            context.load_cert_chain(file.name)
        return context


def authority(name: str = "Contoso Root CA", root: Certificate | None = None) -> Certificate:
    """Return a root, or with one an issuing authority below it."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    usage = x509.KeyUsage(True, False, False, False, False, True, True, False, False)  # signs certificates and lists
    builder = _builder(name, key, now - 5 * YEAR, now + 5 * YEAR)
    builder = builder.issuer_name(root.public.subject if root else _name(name))
    signing_key = root.key if root else key
    builder = builder.add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signing_key.public_key()), False)
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), True).add_extension(usage, True)
    return Certificate(builder.sign(signing_key, hashes.SHA256()), key)


def plain_authority(name: str) -> Certificate:
    """Return a root as `openssl req -x509` makes it: without the key usage that RFC 5280 demands."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    builder = _builder(name, key, now - YEAR, now + YEAR).issuer_name(_name(name))
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), True)
    return Certificate(builder.sign(key, hashes.SHA256()), key)


def certificate(names: Sequence[str], signer: Certificate | None = None, valid_days: int = 365) -> Certificate:
    """Return a certificate for these names and addresses. Without a signer it is self-signed.

    It expires in `valid_days`: a negative number gives one that has expired.
    """
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    end, signing_key = now + timedelta(days=valid_days), signer.key if signer else key
    builder = _builder(names[0], key, min(now, end) - YEAR, end)
    builder = builder.issuer_name(signer.public.subject if signer else _name(names[0]))
    for extension in (
        x509.SubjectAlternativeName([_alternative_name(name) for name in names]),
        x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]),
        x509.AuthorityKeyIdentifier.from_issuer_public_key(signing_key.public_key()),
    ):
        builder = builder.add_extension(extension, critical=False)
    is_issued = signer is not None and signer.public.subject != signer.public.issuer
    return Certificate(builder.sign(signing_key, hashes.SHA256()), key, signer.pem if is_issued else "")


def _builder(name: str, key: ec.EllipticCurvePrivateKey, begin: datetime, end: datetime) -> x509.CertificateBuilder:
    builder = x509.CertificateBuilder(None, _name(name), key.public_key(), x509.random_serial_number())
    builder = builder.not_valid_before(begin).not_valid_after(end)
    return builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)


def _name(text: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, text[:64])])


def _alternative_name(name: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(name))
    except ValueError:
        return x509.DNSName(name)
