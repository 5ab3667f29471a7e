"""Signs and sends the messages of signed webhooks, as Standard Webhooks describes it."""

import hmac
import re
import secrets
import time
from base64 import b64decode, b64encode
from hashlib import sha256
from urllib.parse import urlsplit

lazy import requests

from clustermgr.alerts.services import transport
from clustermgr.alerts.services.address_formats import WEB, Invalid, Parsed
from clustermgr.alerts.services.transport import NotDelivered, Parcel
from clusters.credentials.authorities import trusted_bundle
from clusters.domain.messages import say

PREFIX = "whsec_"
KEY_BYTES = range(24, 65)
NEW_KEY_BYTES = 32
WHITE_SPACE = re.compile(r"\s")


def new_secret() -> str:
    return PREFIX + b64encode(secrets.token_bytes(NEW_KEY_BYTES)).decode()


def key_of(secret: str) -> bytes:
    """Return the key in a secret. Raises Invalid."""
    try:
        key = b64decode(secret.removeprefix(PREFIX), validate=True)
    except ValueError as error:
        raise Invalid from error
    if not secret.startswith(PREFIX) or len(key) not in KEY_BYTES:
        raise Invalid
    return key


def read_url(text: str) -> Parsed:
    """Read the address of the receiver. Raises Invalid."""
    url = text.strip()
    if not WEB.match(url) or WHITE_SPACE.search(url):
        raise Invalid
    try:
        requests.Request("POST", url).prepare()
        return Parsed(url, (urlsplit(url).hostname or "")[:255])
    except ValueError as error:
        raise Invalid from error


def join(url: str, secret: str) -> str:
    """Return address and secret as one text, which is stored encrypted."""
    return f"{url} {secret}"


def split(stored: str) -> tuple[str, str]:
    """Return the address and the secret."""
    url, _space, secret = stored.partition(" ")
    return url, secret


def headers(secret: str, message_id: str, seconds: int, body: bytes) -> dict[str, str]:
    """Return the headers that prove the sender and the time of a message."""
    name = f"msg_{sha256(message_id.encode()).hexdigest()[:32]}"  # without the dots that separate the signed parts
    digest = hmac.digest(key_of(secret), f"{name}.{seconds}.".encode() + body, sha256)
    signature = f"v1,{b64encode(digest).decode()}"
    return {"webhook-id": name, "webhook-timestamp": str(seconds), "webhook-signature": signature}


def send(parcel: Parcel) -> None:
    """Send the text of the message, which is JSON. Each attempt has its own time and signature. Raises NotDelivered."""
    (url, secret), body = split(parcel.url), parcel.text.encode()
    signed = headers(secret, parcel.id, int(time.time()), body)
    try:
        with (
            trusted_bundle() as bundle,
            requests.post(
                url,
                data=body,
                verify=bundle,
                headers={"Content-Type": "application/json", "User-Agent": transport.APP_NAME, **signed},
                timeout=(transport.CONNECT_SECONDS, transport.ANSWER_SECONDS),
                allow_redirects=False,  # the new request would be a GET without the message
                stream=True,  # the body of the answer is not read
            ) as answer,
        ):
            status = answer.status_code
    except (OSError, ValueError) as error:  # its text may contain the address
        raise NotDelivered(transport.connection_failure(error) or say("alert-unreachable")) from None
    if not 200 <= status < 300:
        raise NotDelivered(transport.http_failure(status))
