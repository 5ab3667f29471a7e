"""Addresses are read as users copy them, and stored encrypted."""

import pytest
from django.core.management import call_command

from clustermgr.alerts.models import AlertAddress
from clustermgr.alerts.services import addresses
from clustermgr.alerts.services.address_formats import Invalid
from clustermgr.alerts.services.channels import SERVICES
from clusters.credentials import keyring
from clusters.credentials.keyring import UnreadableSecret
from tests.alerts.delivery.conftest import add_address

WORKFLOW = (
    "https://prod-1.westeurope.logic.azure.com:443/workflows/abcd0123abcd0123/triggers/manual/paths/invoke"
    "?api-version=2016-06-01&sp=%2Ftriggers%2Fmanual%2Frun&sv=1.0&sig=SECRETsig_a-b"
)
SLACK = "https://hooks.slack.com/services/T1JJ3T3L2/A1BRTD4JD/TIiajkdnlazkcOXrIdevi7FQ"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("service", "text", "url", "shown"),
    [
        ("email", " Operations <ops@corp.example> ", "ops@corp.example", "ops@corp.example"),
        ("email", "mailto:ops@corp.example", "ops@corp.example", "ops@corp.example"),
        ("teams", WORKFLOW, WORKFLOW, ""),
        ("slack", SLACK, SLACK, ""),
        ("ntfy", "ntfy.sh/topic", "ntfys://ntfy.sh/topic", ""),
        (
            "ntfy",
            "https://ntfy.sh/topic?auth=QmVhcmVyIHRrX2FiYw&priority=high",
            "ntfys://tk_abc@ntfy.sh/topic?priority=high&auth=token",
            "",
        ),
        ("ntfy", "https://ntfy.sh/topic?auth=QmFzaWMgWVd4cFkyVTZjRUIz", "ntfys://alice:p%40w@ntfy.sh/topic", ""),
        ("ntfy", "HTTP://ntfy.corp.example:8080/topic", "ntfy://ntfy.corp.example:8080/topic", ""),
        (
            "webhook",
            "https://t.corp.example/a?key=a%2Bb+c&x=",
            "jsons://t.corp.example/a?-key=a%2Bb%20c&-x=",
            "t.corp.example",
        ),
        ("webhook", "http://t.corp.example", "json://t.corp.example/", "t.corp.example"),
        (
            "other",
            "discord://123456789012345678/" + "ab12" * 17,
            "discord://123456789012345678/" + "ab12" * 17,
            "Discord",
        ),
    ],
)
def test_an_address_is_read_as_users_copy_it(service, text, url, shown):
    parsed = SERVICES[service].read(text)
    assert (parsed.url, parsed.shown) == (url, shown)


@pytest.mark.parametrize(
    ("service", "text"),
    [
        ("email", ""),
        ("email", "ops"),
        ("email", "ops@corp.example\nBcc: all@corp.example"),
        ("slack", "https://corp.example/"),
        ("slack", "discord://123456789012345678/" + "ab12" * 17),
        ("teams", SLACK),
        ("webhook", "https://["),
        ("ntfy", "https://ntfy.sh/topic?auth=nonsense"),
        ("webhook", SLACK.replace("https", "slack")),
        ("other", ""),
        ("other", "file:///etc/passwd"),
    ],
)
def test_another_text_is_refused(service, text):
    with pytest.raises(Invalid):
        SERVICES[service].read(text)


@pytest.mark.slow
def test_an_address_is_stored_encrypted(db):
    address = add_address("Team", "slack", SLACK)
    assert b"TIiajkdn" not in bytes(AlertAddress.objects.get().ciphertext)
    assert addresses.decrypt(address) == SLACK
    assert "TIiajkdn" not in repr(SERVICES["slack"].read(SLACK))


@pytest.mark.slow
def test_an_encrypted_address_cannot_be_read_from_another_row(db):
    one, other = add_address("One", "slack", SLACK), add_address("Other", "email", "ops@corp.example")
    other.ciphertext, other.key_id = one.ciphertext, one.key_id
    with pytest.raises(UnreadableSecret) as error:
        addresses.decrypt(other)
    assert error.value.message.code == "alert-address-unreadable"


def test_a_new_encryption_key_also_encrypts_addresses(db):
    address = add_address("Team", "slack", SLACK)
    former = address.key_id
    call_command("rotatekeys", verbosity=0)
    address.refresh_from_db()
    assert address.key_id != former
    assert [key.id for key in keyring.read_keys()] == [address.key_id]
    assert addresses.decrypt(address) == SLACK
