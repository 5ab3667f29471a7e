"""The password of the mail server is sent unencrypted only on request."""

import runpy

import pytest

from clustermgr.alerts.services import transport
from clusters.presenters.words.sentences import sentence
from tests.support.source_code import ROOT

ACCOUNT = {"USER": "console", "PASSWORD": "only-a-sample"}


@pytest.fixture
def configured(monkeypatch, tmp_path):
    """Return the options of the mail server in a console with these variables."""

    def read(variables):
        monkeypatch.setenv("CLUSTERMGR_VAR_DIR", str(tmp_path))
        for name, value in variables.items():
            monkeypatch.setenv(f"CLUSTERMGR_MAIL_{name}", value)
        return runpy.run_path(ROOT / "clustermgr" / "settings.py")["MAILERS"]["default"]["OPTIONS"]

    return read


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, (False, False, 25)),
        (ACCOUNT, (True, False, 25)),
        (ACCOUNT | {"PORT": "2525"}, (True, False, 2525)),
        (ACCOUNT | {"SECURITY": "none"}, (False, False, 25)),
        (ACCOUNT | {"SECURITY": "STARTTLS"}, (True, False, 587)),
        (ACCOUNT | {"SECURITY": "TLS"}, (False, True, 465)),
    ],
)
def test_a_password_needs_starttls_on_the_same_port(configured, variables, expected):
    found = configured(variables)
    assert (found["use_tls"], found["use_ssl"], found["port"]) == expected


def test_a_server_without_encryption_gets_no_password(configured, mail_server, settings):
    server = settings.MAILERS["default"]["OPTIONS"]
    options = configured(ACCOUNT | {"HOST": server["host"], "PORT": str(server["port"])})
    settings.MAILERS = {"default": {"OPTIONS": options}}
    with pytest.raises(transport.NotDelivered) as failure:
        transport.send_mail(transport.Parcel("email", "operations@corp.example", "Test", "Test", "id@console"))
    assert "offers no encryption, so the password was not sent" in sentence(failure.value.message)
    assert not mail_server.mails
