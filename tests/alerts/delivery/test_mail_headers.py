"""Neither the configured sender nor a name in the subject keeps a mail from arriving."""

import pytest

from clustermgr.alerts.services import transport
from clusters.presenters.words.sentences import sentence


def received(mail_server, subject="Test"):
    transport.send_mail(transport.Parcel("email", "operations@corp.example", subject, "Text", "id@console"))
    ((_recipients, mail),) = mail_server.mails
    return mail


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("console@corp.example", ""),
        ("Cluster Console <console@corp.example>", "Cluster Console"),
        ("Clusters St. Anna <console@corp.example>", "Clusters St. Anna"),
        ("[IT] Corp, Inc<console@corp.example>", "[IT] Corp, Inc"),
        ('"Corp, Inc." <console@corp.example>', "Corp, Inc."),
        ("Cluster Console console@corp.example", "Cluster Console"),
        ("Cluster Console <console@corp.example", "Cluster Console"),
        ("<console@corp.example>", ""),
        ("=?utf-8?q?Belgi=C3=AB?= <console@corp.example>", "België"),
        ("console@corp.example (Console)", ""),
        ("België B.V. <console@corp.example>", "België B.V."),
    ],
)
def test_the_name_of_the_sender_needs_no_quotes_or_brackets(mail_server, settings, typed, name):
    settings.DEFAULT_FROM_EMAIL = typed
    (sender,) = received(mail_server)["From"].addresses
    assert (sender.display_name, sender.addr_spec) == (name, "console@corp.example")


def test_a_local_sender_needs_no_domain(mail_server, settings):
    settings.DEFAULT_FROM_EMAIL = "console"
    assert received(mail_server)["From"] == "console"


@pytest.mark.parametrize(
    "typed",
    ["Cluster Console", "console@", "é@corp.example", "console@corp..example", "a@corp.example, b@corp.example (B)"],
)
def test_a_sender_that_is_no_address_is_named_as_the_cause(mail_server, settings, typed):
    settings.DEFAULT_FROM_EMAIL = typed
    with pytest.raises(transport.NotDelivered) as failure:
        received(mail_server)
    assert "CLUSTERMGR_MAIL_FROM" in sentence(failure.value.message)


@pytest.mark.parametrize(
    ("subject", "shown"),
    [
        ("web\N{LINE SEPARATOR}01 has failed", "web 01 has failed"),
        ("=?utf-8?q?a=0Ab?= has failed", "=?utf-8?q?a=0Ab?= has failed"),
    ],
)
def test_a_name_in_the_subject_stays_text(mail_server, subject, shown):
    assert received(mail_server, subject)["Subject"].replace(transport.WORD_JOINER, "") == shown
