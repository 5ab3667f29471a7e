"""The certificate of an issuing authority admits what that authority has signed, and nothing else."""

import ssl

import pytest

from clustermgr.auditlog.services.connections import tls_context
from clusters.contract.certificates import as_trust_anchors, verifying_context
from tests.support.two_tiers import two_tiers


def from_file(trusted, folder):
    """Return a context as a library makes it that is given only a file."""
    (folder / "ca.pem").write_text(as_trust_anchors(trusted) + trusted)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(folder / "ca.pem")
    return context


CONTEXTS = {
    "context": lambda trusted, folder: verifying_context(trusted),
    "audit-receiver": lambda trusted, folder: tls_context(trusted, ""),
    "file": from_file,
}


def accepts(context, shown):
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    client = context.wrap_bio(to_client, to_server, server_hostname="127.0.0.1")
    server = shown.context.wrap_bio(to_server, to_client, server_side=True)
    for side in client, server:
        with pytest.raises(ssl.SSLWantReadError):
            side.do_handshake()
    try:
        client.do_handshake()
    except ssl.SSLCertVerificationError:
        return False
    return True


@pytest.mark.parametrize("way", CONTEXTS)
@two_tiers()
def test_a_chain_may_end_with_an_issuing_authority(tmp_path, way, trusted, shown, is_accepted):
    assert accepts(CONTEXTS[way](trusted, tmp_path), shown) is is_accepted
