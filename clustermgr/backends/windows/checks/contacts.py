"""What the nodes respond before anybody logs on: whether their port is open, and their certificate."""

import asyncio
import re
import socket
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.options import Address, Settings
from clustermgr.backends.windows.remoting import certificates
from clustermgr.backends.windows.remoting.causes import failure, shortened
from clusters.contract.member_checks import HTTP, HTTPS, PORTS, Certificate, NodeContact
from clusters.domain.messages import Message, say

AT_A_TIME = 32
MAX_SECONDS = 25  # DNS has no time limit of its own
COMMON_NAME = re.compile(r"(?:^|,)CN=((?:\\.|[^,])+)")


async def contacts(settings: Settings) -> dict[str, NodeContact]:
    """Connect to all nodes. Nothing is sent to them."""
    threads = ThreadPoolExecutor(AT_A_TIME, "windows contact")
    try:
        found = await asyncio.gather(*(_in_time(threads, address, settings) for address in settings.nodes))
    finally:
        threads.shutdown(wait=False, cancel_futures=True)
    return {address.name: contact for address, contact in zip(settings.nodes, found, strict=True)}


def obstacle(contact: NodeContact, address: Address) -> Message:
    """Return why the console must not log on to this node, or NOTHING."""
    if contact.error or contact.certificate is None or contact.certificate.is_trusted(address.fingerprint):
        return contact.error
    if address.fingerprint:
        return say("windows-certificate-changed", node=address.name)
    return say("check-certificate-unconfirmed", node=address.name)


async def _in_time(threads: ThreadPoolExecutor, address: Address, settings: Settings) -> NodeContact:
    try:
        async with asyncio.timeout(MAX_SECONDS):
            return await asyncio.wrap_future(threads.submit(_contact, address, settings))
    except TimeoutError as error:
        return NodeContact(error=failure(error, address, settings).message)


def _contact(address: Address, settings: Settings) -> NodeContact:
    try:
        if settings.is_https:
            return _described(certificates.read_certificate(address, settings.authority), address)
        _connect(address)
    except (OSError, ValueError) as error:
        is_closed = isinstance(error, ConnectionRefusedError | TimeoutError)
        if is_closed and settings.is_https and address.port == PORTS[HTTPS] and _offers_http(address):
            return NodeContact(error=say("check-https-missing", node=address.name, port=address.port), offers_http=True)
        return NodeContact(error=failure(error, address, settings).message)
    return NodeContact()


def _described(shown: certificates.ServerCertificate, address: Address) -> NodeContact:
    """Return the certificate. An expired one cannot be confirmed, but stays confirmed."""
    certificate = Certificate(
        _name(shown.subject), _name(shown.issuer), shown.valid_until, shown.thumbprint.lower(), shown.fingerprint,
        is_signed=not shown.objection,
    )  # fmt: skip
    now = clock.now()
    node = address.name
    if shown.fingerprint == address.fingerprint or shown.valid_from <= now <= shown.valid_until:
        return NodeContact(certificate)
    if now < shown.valid_from:
        return NodeContact(certificate, say("check-certificate-early", node=node, day=shown.valid_from.date()))
    return NodeContact(certificate, say("check-certificate-expired", node=node, day=shown.valid_until.date()))


def _name(distinguished: str) -> str:
    common = COMMON_NAME.search(distinguished)
    return shortened(re.sub(r"\\(.)", r"\1", common[1]) if common else distinguished)


def _offers_http(address: Address) -> bool:
    try:
        _connect(replace(address, port=PORTS[HTTP]))
    except OSError:
        return False
    return True


def _connect(address: Address) -> None:
    socket.create_connection((address.host, address.port), timeout=certificates.CONNECT_SECONDS).close()
