"""Messages are delivered once, whatever happens to the receiver or to the console."""

import asyncio
import logging
import socket
from datetime import timedelta

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from clustermgr.alerts.domain.attempts import MAX_ATTEMPTS
from clustermgr.alerts.models import AlertMessage
from clustermgr.alerts.services import delivery, outbox, transport
from clusters.domain.messages import say
from clusters.ledger import processes
from clusters.presenters.words.sentences import sentence
from tests.alerts.delivery.conftest import add_address
from tests.alerts.delivery.delivering import deliver
from tests.alerts.delivery.receivers import MAX_WAIT_SECONDS, Webhook
from tests.clusters.operations.test_sharing import add_process

pytestmark = pytest.mark.django_db(transaction=True)


def store(address, subject="AMS-HV03 is down", **values):
    now = timezone.now()
    moments = {"created_at": now, "due_at": now}
    return AlertMessage.objects.create(
        address=address, level=3, subject=subject, text="36 of 40 roles restarted.", **moments, **values
    )


def make_due():
    AlertMessage.objects.filter(due_at__isnull=False).update(due_at=timezone.now())


def test_a_message_arrives_once_at_every_address(mailbox, desk, mail_server, webhook):
    store(mailbox)
    store(desk)
    deliver()
    deliver()
    [(recipients, mail)], [posted] = mail_server.mails, webhook.received
    assert recipients == ["operations@corp.example"]
    assert mail["Subject"] == posted["title"] == "AMS-HV03 is down"
    assert mail["Auto-Submitted"] == "auto-generated"
    assert "36 of 40" in mail.get_content()
    assert "36 of 40" in posted["message"]
    assert not AlertMessage.objects.filter(sent_at=None).exists()


@pytest.mark.slow
def test_no_message_is_lost_while_the_receivers_are_unavailable(mailbox, desk, mail_server, webhook):
    mail_server.answer, webhook.status = "451 Try again later", 503
    for number in range(3):
        store(mailbox, f"Alert {number}")
        store(desk, f"Alert {number}")
    deliver()
    assert {sentence(message.error) for message in outbox.undelivered()} == {
        "The server answered: 451 Try again later",
        "The server answered: 503 Service Unavailable",
    }
    assert all(message.due_at > timezone.now() for message in outbox.undelivered())
    mail_server.answer, webhook.status = "", 200
    deliver()
    assert not mail_server.mails
    # One success is enough to send the others at once.
    AlertMessage.objects.filter(subject="Alert 0").update(due_at=timezone.now())
    deliver()
    assert sorted(mail["Subject"] for _to, mail in mail_server.mails) == ["Alert 0", "Alert 1", "Alert 2"]
    assert sorted(message["title"] for message in webhook.received) == ["Alert 0", "Alert 1", "Alert 2"]
    assert not outbox.undelivered()


@pytest.mark.slow
def test_pauses_between_attempts_grow(desk, webhook):
    webhook.status = 500
    message = store(desk)
    pauses = []
    for _attempt in range(4):
        make_due()
        deliver()
        message.refresh_from_db()
        pauses.append(round((message.due_at - timezone.now()).total_seconds() / 60))
    assert pauses == [1, 2, 5, 10]


def test_a_message_is_given_up_after_days_and_can_still_be_repeated(desk, webhook):
    webhook.status = 500
    message = store(desk, error={"code": "alert-rejected"}, attempts=MAX_ATTEMPTS - 1)
    deliver()
    message.refresh_from_db()
    assert message.given_up
    webhook.status = 200
    deliver()
    assert not webhook.received
    outbox.retry(message, timezone.now())
    deliver()
    assert len(webhook.received) == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize("ahead", [timedelta(hours=1), timedelta(days=100)])
def test_messages_of_a_clock_that_was_ahead_are_sent(desk, webhook, ahead):
    wrong = timezone.now() + ahead
    store(desk, "New", incident=None)
    store(desk, "Failed", attempts=1, error={"code": "alert-rejected"}, failing_since=wrong)
    # The process was killed, and the computer was started again.
    store(desk, "Being sent", attempts=2, sender="other-machine.1.2.abcd", sender_until=wrong + outbox.SENDER_TIME)
    AlertMessage.objects.update(created_at=wrong, due_at=wrong)
    deliver()
    assert sorted(message["title"] for message in webhook.received) == ["Being sent", "Failed", "New"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("status", [301, 302, 307])
def test_a_message_that_ends_at_a_redirect_is_not_delivered(desk, webhook, status):
    webhook.status, webhook.location = status, "/sign-in"
    message = store(desk)
    deliver()
    message.refresh_from_db()
    assert not message.sent_at
    assert sentence(message.error).startswith(f"The server answered: {status} ")
    assert "redirects" in sentence(message.error)


@pytest.mark.slow
def test_a_server_that_never_confirms_gets_a_message_three_times(desk, webhook, monkeypatch):
    monkeypatch.setattr(transport, "ANSWER_SECONDS", 0.05)
    webhook.may_answer.clear()
    message = store(desk)
    for _attempt in range(5):
        make_due()
        deliver()
    message.refresh_from_db()
    assert message.given_up
    assert sentence(message.error).startswith("The server took the message, but did not confirm it")
    assert {message["id"] for message in webhook.received} == {outbox.mail_id(message)} == set(webhook.message_ids)
    assert len(webhook.received) == 3


@pytest.mark.slow
async def test_slow_servers_do_not_take_the_place_of_others(webhook, monkeypatch):
    monkeypatch.setattr(delivery, "MAX_ADDRESSES", 2)
    monkeypatch.setattr(delivery, "SLOW_SECONDS", 0.01)
    slow = Webhook()
    slow.may_answer.clear()
    for number, server in enumerate((slow,) * 5 + (webhook,) * 5):
        await sync_to_async(lambda: store(add_address(f"Address {number}", "webhook", server.url)))()  # noqa: B023
    sending = delivery.Delivery()
    async with asyncio.timeout(MAX_WAIT_SECONDS):
        while len(webhook.received) < 5:
            await sending.start_due()
            await sending.has_place.wait()
            sending.has_place.clear()
    assert not await AlertMessage.objects.filter(address__name="Address 0", sent_at__isnull=False).aexists()
    slow.may_answer.set()
    await sending.finish()
    assert len(slow.received) == 5
    slow.shutdown()
    slow.server_close()


def test_another_process_never_sends_a_message_that_is_being_sent(desk, monkeypatch):
    store(desk)
    now = timezone.now()
    assert outbox.claim(now, frozenset())
    monkeypatch.setattr(processes, "own_name", lambda: "other-machine.1.2.abcd")
    assert outbox.claim(now, frozenset()) is None


def test_the_message_of_a_killed_process_is_sent_by_the_next_one(desk, webhook, monkeypatch):
    store(desk)
    machine = processes.own_name().partition(".")[0]
    with monkeypatch.context() as patch:
        # No process has this number.
        patch.setattr(processes, "own_name", lambda: f"{machine}.99999999.1.abcd")
        assert outbox.claim(timezone.now(), frozenset())
    deliver()
    deliver()
    assert len(webhook.received) == 1


def test_a_message_is_sent_although_the_database_failed_after_its_reservation(desk, webhook):
    store(desk)
    assert outbox.claim(timezone.now(), frozenset())
    deliver()
    assert len(webhook.received) == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize(("absent_s", "is_steady", "is_free"), [(31, True, True), (5, True, False), (31, False, False)])
def test_the_message_of_another_computer_is_free_when_its_process_is_absent(desk, absent_s, is_steady, is_free):
    sender, now = add_process("other-machine.1.2.abcd", absent_s), timezone.now()
    store(desk)
    AlertMessage.objects.update(
        attempts=1, due_at=sender.seen_at, sender=sender.name, sender_until=now + outbox.SENDER_TIME
    )
    assert bool(outbox.claim(sender.seen_at + timedelta(seconds=absent_s), frozenset(), is_steady)) is is_free


def test_the_result_of_a_process_that_took_too_long_is_ignored(desk, monkeypatch):
    message, now = store(desk), timezone.now()
    late = outbox.claim(now, frozenset())
    monkeypatch.setattr(processes, "own_name", lambda: "other-machine.1.2.abcd")
    assert outbox.claim(now + outbox.SENDER_TIME * 2, frozenset())
    monkeypatch.undo()
    outbox.record(late, now, 1.0, say("alert-rejected"))
    message.refresh_from_db()
    assert message.sender == "other-machine.1.2.abcd"


def test_a_mail_keeps_its_id_in_every_attempt(mailbox, mail_server):
    message = store(mailbox)
    expected = f"<{outbox.mail_id(message)}>"
    mail_server.answer = "451 Later"
    deliver()
    mail_server.answer = ""
    make_due()
    deliver()
    assert mail_server.mails[0][1]["Message-ID"] == expected


def test_one_address_without_an_answer_does_not_delay_the_others(db, webhook):
    # A port that the test owns, and on which nothing listens.
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        store(add_address("Away", "webhook", f"http://127.0.0.1:{closed.getsockname()[1]}/"))
        store(add_address("Desk", "webhook", webhook.url))
        deliver()
    assert len(webhook.received) == 1
    assert sentence(outbox.undelivered().get().error) == ("The server could not be reached, or did not answer in time.")


def test_no_key_reaches_log_or_error(db, webhook, caplog, capfd):
    webhook.status = 403
    hidden = webhook.url.replace("http://", "http://someone:hunter2@") + "/s3cretpath?token=s3crettoken"
    store(add_address("Desk", "webhook", hidden))
    with caplog.at_level(logging.DEBUG):
        deliver()
    assert webhook.paths == ["/alerts/s3cretpath?token=s3crettoken"]
    written = caplog.text + "".join(capfd.readouterr()) + str(AlertMessage.objects.values())
    assert "403 Forbidden" in written
    assert not [word for word in ("hunter2", "s3cret") if word in written]


def test_names_cannot_mention_people_or_hide_links_in_chats(db, webhook):
    chat = add_address("Chat", "other", webhook.url.replace("http", "json"))
    store(chat, "<!channel> [ok](https://evil.example) @all is down")
    deliver()
    title = webhook.received[0]["title"]
    assert not [markup for markup in ("<!", "](", "@all") if markup in title]
    assert title.replace("\N{WORD JOINER}", "").startswith("<!channel> [ok](https")
