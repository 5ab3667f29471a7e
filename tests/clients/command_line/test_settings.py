"""The token reaches only its own console, and only its owner can read it."""

import re
import ssl
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address

import pytest
from ccon.authorities import trusting
from ccon.errors import WrongUse
from ccon.files import settings_file
from ccon.settings import address
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.clients.command_line.scripted_api import Answer, ScriptedApi
from tests.support.saved_forms import SAVED, UNICODE
from tests.support.two_tiers import two_tiers


@pytest.fixture
def login(run, scripted, monkeypatch):
    for name in ("CCON_URL", "CCON_TOKEN", "CCON_CLUSTER"):
        monkeypatch.delenv(name)
    scripted.will_answer({"account": "alice", "expires_at": "2030-01-01T00:00:00Z"})
    return lambda: run(f"login {scripted.url}/api/v1/ -c berlin", stdin=' "ccon_2_stored"\r\n')


def test_login_stores_the_settings_for_their_owner_only(login, run, scripted):
    assert login().code == 0
    assert settings_file().stat().st_mode & 0o777 == 0o600
    run("show machine A")
    assert scripted.received[-1].path == "/api/v1/clusters/berlin/machines/A"
    assert scripted.received[-1].headers["Authorization"] == "Bearer ccon_2_stored"
    settings_file().chmod(0o644)
    assert "chmod 600" in run("show machine A").err
    assert (run("logout").code, settings_file().exists()) == (0, False)


def test_a_refused_token_is_not_stored(login, scripted):
    scripted.will_answer(Answer({"detail": "The token is not valid."}, 401))
    assert (login().code, settings_file().exists()) == (1, False)


def test_the_stored_token_does_not_go_to_another_console(login, run, monkeypatch):
    login()
    with ScriptedApi() as other:
        monkeypatch.setenv("CCON_URL", other.url)
        assert (run("api GET me").code, other.received) == (2, [])


def test_no_redirect_is_followed(run, scripted):
    with ScriptedApi() as other:
        scripted.will_answer(Answer(status=307, headers={"Location": f"{other.url}/api/v1/me"}))
        assert (run("api GET me").code, other.received) == (1, [])


def test_a_damaged_token_is_not_printed(run, monkeypatch):
    monkeypatch.setenv("CCON_TOKEN", "ccon_1_secret\nmore")
    result = run("api GET me")
    assert result.code == 2
    assert "secret" not in result.err


@pytest.mark.parametrize("text", [" Console.Example ", "HTTPS://console.example:443/", "console.example/api/v1/"])
def test_an_address_is_read_in_any_spelling(text):
    assert address(text) == "https://console.example"


@pytest.mark.parametrize("text", ["http://console.example", "file:///x", "https://a@b.example", "a:b", "https://[", ""])
def test_an_unsafe_or_invalid_address_is_refused(text):
    with pytest.raises(WrongUse):
        address(text)


def test_a_certificate_is_trusted_only_with_its_ca_file(run, monkeypatch, tmp_path):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(pem := _own_certificate(tmp_path / "own.pem"))
    with ScriptedApi(tls) as api:
        monkeypatch.setenv("CCON_URL", api.url)
        assert "--ca-file" in run("api GET me").err
        assert (run(f"api GET me --ca-file {pem}.missing").code, api.received) == (2, [])
        assert run(f"api GET me --ca-file {pem}").code == 0


@two_tiers("issuing", "sibling")
def test_the_ca_file_may_have_only_the_issuing_authority(run, monkeypatch, tmp_path, trusted, shown, is_accepted):
    (tmp_path / "ca.pem").write_text(trusted)
    with ScriptedApi(shown.context) as api:
        monkeypatch.setenv("CCON_URL", api.url)
        assert (run(f"api GET me --ca-file {tmp_path}/ca.pem").code == 0) is is_accepted


@pytest.mark.parametrize("form", [*SAVED, "binary"])
def test_the_ca_file_is_read_as_windows_saves_it(tmp_path, form):
    pem = re.search("(?s)-+BEGIN CERT.*END CERTIFICATE-+", _own_certificate(tmp_path / "own.pem").read_text())[0]
    binary = ssl.PEM_cert_to_DER_cert(pem)
    (tmp_path / "ca").write_bytes(binary if form == "binary" else SAVED[form](f"Zürich\n{pem}\n"))
    assert trusting(str(tmp_path / "ca")).cert_store_stats()["x509"] == 1


@pytest.mark.parametrize("raw", [b"", b"text", "text".encode("utf-16"), b"PK\3\4\0"])
def test_a_ca_file_without_certificates_trusts_nothing(tmp_path, raw):
    (tmp_path / "ca").write_bytes(raw)
    with pytest.raises(WrongUse, match="contains no certificate"):
        trusting(str(tmp_path / "ca"))


@pytest.mark.parametrize("form", SAVED)
def test_token_and_settings_are_read_as_windows_saves_them(login, run, scripted, form):
    assert run(f"login {scripted.url} -c berlin", stdin=SAVED[form]("ccon_2_stored\nmore\n")).code == 0
    settings_file().write_bytes(SAVED[form](settings_file().read_text()))
    run("show machine A")
    assert scripted.received[-1].headers["Authorization"] == "Bearer ccon_2_stored"


@pytest.mark.parametrize("form", UNICODE)
def test_names_and_data_are_read_as_windows_saves_them(run, scripted, tmp_path, form):
    (tmp_path / "data").write_bytes(SAVED[form]('{"reason": "café"}\n'))
    run(f"configure --stdin --data @{tmp_path}/data", stdin=SAVED[form]("Zürich 1\n\nweb\n"))
    assert scripted.received[-1].body == {"objects": ["Zürich 1", "web"], "reason": "café"}


def _own_certificate(path):
    key, name, now = (
        ec.generate_private_key(ec.SECP256R1()),
        x509.Name.from_rfc4514_string("CN=test"),
        datetime.now(UTC),
    )
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, now - timedelta(1), now + timedelta(1))
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))]), False)
    secret = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    path.write_bytes(secret + builder.sign(key, hashes.SHA256()).public_bytes(Encoding.PEM))
    return path
