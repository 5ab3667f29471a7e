"""The module ClusterConsole works in a real PowerShell. The tests themselves are in the scripts beside this file."""

import re
from datetime import UTC, datetime
from urllib.error import HTTPError

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.clients.powershell.conftest import ODD_ROLE
from tests.clients.powershell.faulty_api import serving
from tests.clients.powershell.programs import FOLDER, call, environment, needs_powershell, powershell
from tests.support.source_code import ROOT

pytestmark = [pytest.mark.clients, needs_powershell]


@pytest.mark.thorough
def test_commands_work_with_a_running_console(served, equal_clusters, tmp_path):
    variables = environment(served.url, served.token, ODD_ROLE=ODD_ROLE, READ_TOKEN=served.read_token)
    output = powershell(FOLDER / "console.ps1", variables, str(tmp_path))
    assert re.fullmatch(r"\d\d passed, 0 failed", output.splitlines()[-1])


def test_the_example_of_the_manual_creates_shows_and_stops_a_schedule(served, equal_clusters, tmp_path):
    manual = (ROOT / "docs/programs/powershell.md").read_text(encoding="utf-8")
    example = re.search(r"\$api = [^`]+", manual)[0].replace("/amsterdam/", "/ps-module/")
    (script := tmp_path / "schedule.ps1").write_text(f"$ErrorActionPreference = 'Stop'\n{example}")
    assert powershell(script, environment(served.url, served.token)).count("tuesday") == 2
    with pytest.raises(HTTPError, match="404") as missing:
        call(served, "clusters/ps-module/patching-schedule")
    missing.value.close()


def test_lost_answers_busy_consoles_and_certificates(tmp_path):
    thumbprint = write_certificate(tmp_path / "tls.pem")
    with serving() as plain, serving(tmp_path / "tls.pem") as secure:
        output = powershell(
            FOLDER / "faults.ps1", environment(plain.url, "ccon_1_all"), secure.url, thumbprint, str(tmp_path)
        )
    assert output.splitlines()[-1] == "12 passed, 0 failed"
    assert output.count("WARNING: Model is left empty where it is unknown.") == 1
    first, repeated = plain.keys
    assert first == repeated is not None


def write_certificate(path):
    """Write a key and its self-signed certificate. Return the thumbprint, with spaces."""
    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=console")
    begin, end = datetime(2020, 1, 1, tzinfo=UTC), datetime(2099, 1, 1, tzinfo=UTC)
    certificate = x509.CertificateBuilder(name, name, key.public_key(), 1, begin, end).sign(key, hashes.SHA256())
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    path.write_bytes(certificate.public_bytes(Encoding.PEM) + private)
    return certificate.fingerprint(hashes.SHA1()).hex(" ")  # noqa: S303 (Windows names certificates so)
