"""Sends one message to one address, by e-mail or with apprise. Nothing here reads or writes the database."""

import logging
import re
import smtplib
import ssl
import sys
import threading
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from email import policy
from email.headerregistry import Address
from enum import StrEnum
from http import HTTPStatus
from typing import Any

from django.conf import settings
from django.core.mail import EmailMultiAlternatives, mailers
from django.core.mail.backends import smtp
from django.core.mail.backends.base import BaseEmailBackend
lazy from apprise import Apprise, AppriseAsset
lazy from apprise.plugins.base import NotifyBase
lazy from requests import ReadTimeout

from clusters.contract.certificates import accept_issuing_authorities
from clusters.credentials.authorities import trusted_bundle
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.legible import legible

APP_NAME = "Cluster Console"
CONNECT_SECONDS = 10.0
ANSWER_SECONDS = 20.0
MAX_ANSWER = 300  # characters of a server's answer that are stored
HTTP_ERROR = re.compile(r"error=(\d{3})\b")
UNCONFIRMED = "alert-unconfirmed"
"""The code of the reason if the server took the whole message, but did not answer in time."""
SENDER = re.compile(r'"?(?P<name>.*?)"?[ <]*(?P<user>[^\s<>"]+)@(?P<domain>[^\s<>]+)[ >]*')
LOCAL_SENDER = re.compile(r"[\w-]+", re.ASCII)  # the mail server adds its domain
CHAT_MARKUP = re.compile(r"(?<=[@<])|(?<=\])(?=\()")
WORD_JOINER = "\N{WORD JOINER}"


class NotDelivered(Exception):
    """The message was not delivered. The message of the exception says why, and contains no secrets."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


class Urgency(StrEnum):
    """How services show the message: the types of apprise."""

    CRITICAL = "failure"
    WARNING = "warning"
    OVER = "success"
    INFO = "info"


@dataclass(frozen=True, slots=True)
class Parcel:
    """A message with its address."""

    service: str
    url: str = field(repr=False)  # may contain a key
    subject: str
    text: str
    id: str  # the same in every attempt, so that mail servers recognize a repetition
    html: str = ""
    thread: str = ""  # the id of the first message about the same incident
    incident: str = ""  # the id of the incident, the same in all its messages; "" if the message is about several
    urgency: Urgency = Urgency.INFO


def plugin(url: str) -> NotifyBase | None:
    """Return what apprise sends with to this address, or None if the address is not valid."""
    asset = AppriseAsset(
        app_id=APP_NAME,
        app_desc=APP_NAME,
        app_url=settings.CONSOLE_URL,
        image_url_mask="",  # no pictures from other sites
        image_url_logo="",
        allow_templates=False,  # these are files on this machine
    )
    service = Apprise.instantiate(url, asset=asset)
    if service is not None:
        # Longer than the 4 seconds of apprise, because a message whose answer comes too late is sent again.
        service.socket_connect_timeout = CONNECT_SECONDS
        service.socket_read_timeout = ANSWER_SECONDS
        # After a redirect, the message would be missing: the new request is a GET, and any page answers it with 200.
        service.redirects = False
    return service


def send_mail(parcel: Parcel) -> None:
    """Send the message as an e-mail. Raises NotDelivered."""
    mail = EmailMultiAlternatives(_subject(parcel), parcel.text, _sender(), [parcel.url], headers=_headers(parcel))
    if parcel.html:
        mail.attach_alternative(parcel.html, "text/html")
    connection = mailers.default
    try:
        if isinstance(connection, smtp.EmailBackend) and (connection.use_tls or connection.use_ssl):
            accept_issuing_authorities(connection.ssl_context)
        with connection:  # also closes a connection whose encryption or sign-in fails
            connection.send_messages([mail])
    except smtplib.SMTPRecipientsRefused as refused:
        raise NotDelivered(_smtp_answer(*next(iter(refused.recipients.values())))) from None
    except smtplib.SMTPResponseException as refused:
        raise NotDelivered(_smtp_answer(refused.smtp_code, refused.smtp_error)) from None
    except (OSError, smtplib.SMTPException) as error:  # also of TLS
        raise NotDelivered(_mail_failure(error, connection)) from None


def _sender() -> str:
    """Return the setting with the quotes and angle brackets that Django demands. Raises NotDelivered."""
    sender = settings.DEFAULT_FROM_EMAIL
    if parts := SENDER.fullmatch(sender):
        sender = str(Address(parts["name"], parts["user"], parts["domain"]))
    if not _is_one_address(sender):
        raise NotDelivered(say("alert-mail-sender", sender=settings.DEFAULT_FROM_EMAIL))
    return sender


def _is_one_address(sender: str) -> bool:
    if LOCAL_SENDER.fullmatch(sender):
        return True
    header = policy.SMTP.header_factory("From", sender)
    if header.defects or len(header.addresses) != 1:
        return False
    user: str = header.addresses[0].username
    return user.isascii()  # only the domain can be encoded


def _subject(parcel: Parcel) -> str:
    """Python refuses a header with any kind of line break, and decodes what looks like an encoded word."""
    return " ".join(parcel.subject.splitlines()).replace("=?", f"={WORD_JOINER}?")


def _headers(parcel: Parcel) -> dict[str, str]:
    headers = {"Auto-Submitted": "auto-generated", "Message-ID": f"<{parcel.id}>"}
    if parcel.thread:
        headers |= {"In-Reply-To": f"<{parcel.thread}>", "References": f"<{parcel.thread}>"}
    return headers | ({"Importance": "high"} if parcel.urgency is Urgency.CRITICAL else {})


def _mail_failure(error: Exception, connection: BaseEmailBackend) -> Message:
    if not isinstance(connection, smtp.EmailBackend):
        return say("alert-rejected")
    server = f"{connection.host}:{connection.port}"
    if isinstance(error, smtplib.SMTPNotSupportedError):
        if connection.password and "STARTTLS" in str(error):
            return say("alert-mail-unencrypted", server=server)
        return say("alert-mail-security", server=server)
    if isinstance(error, ssl.SSLCertVerificationError):
        return say("alert-mail-tls", server=server, reason=f"{error.reason} ({error.verify_message})")
    if isinstance(error, ssl.SSLError):
        return say("alert-mail-tls", server=server, reason=error.reason or type(error).__name__)
    if isinstance(error, TimeoutError):
        return say("alert-mail-timeout", server=server)
    return say("alert-mail-unreachable", server=server)


def _smtp_answer(code: int, text: bytes | str) -> Message:
    answer = text.decode(errors="replace") if isinstance(text, bytes) else text
    return say("alert-answer", answer=legible(" ".join(f"{code} {answer}".split()))[:MAX_ANSWER])


def send_to_chat(parcel: Parcel) -> None:
    """Send the message with apprise, to a service that may show its text as markup. Raises NotDelivered."""
    send_unchanged(replace(parcel, subject=_without_markup(parcel.subject), text=_without_markup(parcel.text)))


def send_unchanged(parcel: Parcel) -> None:
    """Send the message with apprise. Raises NotDelivered."""
    service: Any = plugin(parcel.url)
    if service is None:
        raise NotDelivered(say("alert-address-invalid"))
    _identify(service, parcel)
    with trusted_bundle() as bundle, _captured() as answers:
        if service.verify_certificate:
            service.verify_certificate = bundle  # apprise passes it to requests as `verify`
        try:
            delivered = service.notify(
                body=parcel.text, title=parcel.subject, notify_type=parcel.urgency.value, overflow="truncate"
            )
        except Exception:
            # From any of its services. Its text may contain the address, so it is not shown.
            raise NotDelivered(say("alert-rejected")) from None
    if not delivered:
        raise NotDelivered(_explain(answers))


def _identify(service: Any, parcel: Parcel) -> None:
    """Add the ids of the message and of its incident, where the service has a place for them."""
    schemas = service.schemas()
    if "pagerduty" in schemas:
        # The end of an incident resolves what was opened with the same key.
        service.action, service.dedup = "map", parcel.incident or parcel.id
    if "json" in schemas:
        service.payload_extras = {"id": parcel.id, "incident": parcel.incident, **service.payload_extras}
    if not {"json", "xml", "form"}.isdisjoint(schemas):
        service.headers = {"Idempotency-Key": parcel.id, **service.headers}


def _without_markup(text: str) -> str:
    """Separate characters with which a name could mention people or hide a link in a chat."""
    return CHAT_MARKUP.sub(WORD_JOINER, text)


def _explain(answers: Answers) -> Message:
    """Return the reason, from the warnings of apprise. Other parts of them are not used: they may contain keys."""
    text = "\n".join(answers.texts)
    if found := HTTP_ERROR.search(text):
        return http_failure(int(found[1]))
    for error in answers.errors:
        if reason := connection_failure(error):
            return reason
    return say("alert-unreachable" if "onnection error" in text else "alert-rejected")


def http_failure(code: int) -> Message:
    """Return why a message is not delivered if the server answers with this status."""
    phrase = HTTPStatus(code).phrase if code in HTTPStatus._value2member_map_ else ""
    return say("alert-redirect" if 300 <= code < 400 else "alert-answer", answer=f"{code} {phrase}".strip())


def connection_failure(error: BaseException) -> Message:
    """Return the reason if TLS has failed or only the answer is missing, and otherwise NOTHING."""
    if _is_answer_missing(error):
        return say(UNCONFIRMED, seconds=int(ANSWER_SECONDS))
    cause: BaseException | None = error
    while cause and not isinstance(cause, ssl.SSLError):
        cause = cause.__cause__ or cause.__context__ or _wrapped_error(cause)
    if isinstance(cause, ssl.SSLCertVerificationError):
        return say("alert-certificate", reason=cause.verify_message.rstrip("."))
    if isinstance(cause, ssl.SSLError):
        return say("alert-tls", reason=cause.reason or type(cause).__name__)
    return NOTHING


def _wrapped_error(error: BaseException) -> BaseException | None:
    """Return the error that urllib3 has passed as an argument of its own."""
    return next((argument for argument in error.args if isinstance(argument, BaseException)), None)


def _is_answer_missing(error: BaseException) -> bool:
    """Return whether the request was sent completely, and only the answer is missing."""
    # A connection whose encryption takes too long ends with the same exception.
    return isinstance(error, ReadTimeout) and "handshake" not in "".join(traceback.format_exception(error))


@dataclass(slots=True)
class Answers:
    """What apprise logged, and the errors that it was handling meanwhile."""

    texts: list[str] = field(default_factory=list)
    errors: list[BaseException] = field(default_factory=list)


@contextmanager
def _captured() -> Iterator[Answers]:
    """Collect what apprise logs in this thread."""
    thread = threading.get_ident()
    answers = Answers()

    class Collector(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            if record.thread == thread:
                answers.texts.append(record.getMessage())
                if error := sys.exc_info()[1]:
                    answers.errors.append(error)

    collector = Collector()
    logger = logging.getLogger("apprise")
    logger.addHandler(collector)
    try:
        yield answers
    finally:
        logger.removeHandler(collector)
