"""Two receivers on this machine, and an address for each."""

import pytest
from django.utils import timezone

from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services import addresses
from clustermgr.alerts.services.channels import SERVICES
from tests.alerts.delivery.receivers import MailController, Webhook


@pytest.fixture(autouse=True)
def own_keys(settings, tmp_path):
    settings.CREDENTIAL_KEYS_FILE = tmp_path / "credential-keys"


@pytest.fixture
def mail_server(settings):
    controller = MailController()
    settings.MAILERS = controller.mailers()
    yield controller.server
    controller.stop()


@pytest.fixture
def webhook():
    server = Webhook()
    yield server
    server.may_answer.set()
    server.shutdown()
    server.server_close()


@pytest.fixture
def mailbox(db, mail_server):
    return add_address("Operations", "email", "operations@corp.example")


@pytest.fixture
def desk(db, webhook):
    return add_address("Service desk", "webhook", webhook.url)


def add_address(name, service, text, **values):
    address = AlertAddress(name=name, service=service, created_at=timezone.now(), **values)
    addresses.store(address, SERVICES[service].read(text))
    return address
