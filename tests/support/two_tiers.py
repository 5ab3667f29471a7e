"""A root with two issuing authorities, and the certificates that trust in one of them must accept or refuse."""

from dataclasses import replace

import pytest

from tests.winlab.server.certificates import authority, certificate, plain_authority

ROOT = authority("Company Root")
ISSUING = authority("Company Issuing 1", ROOT)
SIBLING = authority("Company Issuing 2", ROOT)
PLAIN = plain_authority("Company Test Root")
HOST = ["127.0.0.1"]

CASES = {
    "issuing": (ISSUING, certificate(HOST, ISSUING), True),
    "sibling": (ISSUING, replace(certificate(HOST, SIBLING), chain=SIBLING.pem + ROOT.pem + ISSUING.pem), False),
    "without-chain": (ISSUING, replace(certificate(HOST, ISSUING), chain=""), True),
    "with-root": (ISSUING, replace(certificate(HOST, ISSUING), chain=ISSUING.pem + ROOT.pem), True),
    "root": (ROOT, certificate(HOST, ISSUING), True),
    "without-key-usage": (PLAIN, certificate(HOST, PLAIN), True),  # Python refuses it by default
    "signed-by-root": (ISSUING, certificate(HOST, ROOT), False),
    "same-name": (ISSUING, certificate(HOST, authority("Company Issuing 1", ROOT)), False),
    "other-host": (ISSUING, certificate(["other.example"], ISSUING), False),
    "expired": (ISSUING, certificate(HOST, ISSUING, valid_days=-1), False),
    "no-authority": (SERVER := certificate(["other.example"], ISSUING), certificate(HOST, SERVER), False),
}


def two_tiers(*names):
    """Parametrize a test with the trusted PEM text, the server's certificate, and whether that is accepted."""
    cases = [pytest.param(CASES[name][0].pem, *CASES[name][1:], id=name) for name in names or CASES]
    return pytest.mark.parametrize(("trusted", "shown", "is_accepted"), cases)
