"""Alerts trust the system's certificate authorities beside those of requests, and name a refused certificate."""

from contextlib import suppress

import pytest
from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import NotConfirmed, Problem
from clustermgr.accounts.services.openid.provider_session import ProviderSession
from clustermgr.alerts.services import signing, transport, trial
from clusters.presenters.words.sentences import sentence
from tests.alerts.delivery.conftest import add_address
from tests.alerts.delivery.receivers import MailController
from tests.clients.command_line.scripted_api import ScriptedApi
from tests.support.two_tiers import two_tiers
from tests.winlab.server.certificates import authority, certificate

COMPANY = authority("Company")
DAMAGED = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"


@pytest.fixture
def stores(tmp_path, monkeypatch):
    """The files in which authorities can be. The system has none, and requests only another one."""
    files = {"system": tmp_path / "system.pem", "folder": tmp_path / "0123abcd.0", "certifi": tmp_path / "certifi.pem"}
    files["certifi"].write_text(authority("Public").pem)
    monkeypatch.setattr("requests.utils.DEFAULT_CA_BUNDLE_PATH", str(files["certifi"]))
    monkeypatch.setenv("SSL_CERT_FILE", str(files["system"]))
    monkeypatch.setenv("SSL_CERT_DIR", str(tmp_path))
    for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"):
        monkeypatch.delenv(name, raising=False)
    return files


@pytest.fixture(params=["plain", "signed"])
def send(request, db, webhook, stores):
    """Send to a receiver with a certificate of the company, and return why that failed."""

    def to_receiver(name="127.0.0.1", days=1, shown=None):
        context, accept = (shown or certificate([name], COMPANY, days)).context, webhook.get_request
        webhook.get_request = lambda: (context.wrap_socket(accept()[0], server_side=True), ("127.0.0.1", 0))
        url = webhook.url.replace("http:", "https:")
        if request.param == "plain":
            return sentence(trial.send(add_address("Desk", "webhook", url), timezone.now()))
        try:
            signing.send(transport.Parcel("signed", signing.join(url, signing.new_secret()), "", "{}", "id"))
        except transport.NotDelivered as failure:
            return sentence(failure.message)
        return ""

    return to_receiver


@pytest.mark.parametrize("store", ["system", "folder", "certifi"])
def test_an_authority_in_any_store_is_trusted(send, stores, store):
    stores["system"].write_text(DAMAGED + authority("Other").pem)
    stores[store].write_text(COMPANY.pem)
    assert send() == ""


@pytest.mark.parametrize("variable", ["REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"])
def test_the_variables_of_requests_work_without_a_bundle_of_the_system(send, tmp_path, monkeypatch, variable):
    (tmp_path / "own.pem").write_text(COMPANY.pem)
    monkeypatch.setenv(variable, str(tmp_path / "own.pem"))
    assert send() == ""


def test_alerts_are_sent_if_no_bundle_can_be_written(send, stores, monkeypatch):
    stores["system"].write_text(COMPANY.pem)
    monkeypatch.setattr("pathlib.Path.write_bytes", _full_for_bundles(type(stores["system"]).write_bytes))
    assert send() == ""


def _full_for_bundles(write):
    def write_bytes(path, content):
        if path.name == "authorities.pem":
            raise OSError("No space left on device")
        return write(path, content)

    return write_bytes


def test_an_unknown_authority_is_named(send):
    assert "refuses the certificate of the server: unable to get local issuer certificate." in send()


@pytest.mark.parametrize(("options", "reason"), [({"days": -1}, "has expired"), ({"name": "other"}, "mismatch")])
def test_the_fault_of_a_certificate_is_named(send, stores, options, reason):
    stores["system"].write_text(COMPANY.pem)
    assert reason in send(**options)


@two_tiers("issuing", "sibling", "without-key-usage")
def test_mail_needs_only_the_issuing_authority(stores, settings, trusted, shown, is_accepted):
    stores["system"].write_text(trusted)
    controller = MailController(shown.context)
    settings.MAILERS = controller.mailers(use_tls=True)
    try:
        with suppress(transport.NotDelivered):
            transport.send_mail(transport.Parcel("email", "operations@corp.example", "Test", "Test", "id@console"))
    finally:
        controller.stop()
    assert bool(controller.server.mails) is is_accepted


@pytest.mark.parametrize("variable", ["SSL_CERT_FILE", "REQUESTS_CA_BUNDLE"])
@two_tiers("issuing", "sibling", "without-key-usage")
def test_receivers_need_only_the_issuing_authority(send, stores, monkeypatch, variable, trusted, shown, is_accepted):
    (own := stores["system"].with_name("own.pem")).write_text(trusted)
    monkeypatch.setenv(variable, str(own))
    assert (send(shown=shown) == "") is is_accepted


@two_tiers("issuing", "sibling", "without-key-usage")
def test_openid_providers_need_only_the_issuing_authority(stores, trusted, shown, is_accepted):
    stores["system"].write_text(trusted)
    with ScriptedApi(shown.context) as provider, ProviderSession() as session:
        if is_accepted:
            assert session.get(f"{provider.url}/api/v1/me").json() == {}
        else:
            with pytest.raises(NotConfirmed) as refused:
                session.get(f"{provider.url}/api/v1/me")
            assert refused.value.problem is Problem.CERTIFICATE
