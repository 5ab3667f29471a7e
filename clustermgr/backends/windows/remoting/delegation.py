"""Logons after which a node can reach other servers as the console's account."""

import base64
import logging
import re
from typing import Any
from urllib.parse import urlsplit

import requests
import spnego
from spnego.exceptions import SpnegoError

from clustermgr.backends.windows.remoting.causes import shortened, with_error
from clustermgr.backends.windows.remoting.errors import Lost
from clusters.contract.delegation import CREDSSP
from clusters.domain.messages import say

OFFER = re.compile(r"\bCredSSP\b *([A-Za-z0-9+/=]*)", re.IGNORECASE)
MIN_VERSION = 5  # older ones let an attacker relay the logon (CVE-2018-0886)
MAX_ROUNDS = 12

log = logging.getLogger(__name__)


def offers_credssp(response: requests.Response) -> bool:
    return _token(response) is not None


def log_on_with_credssp(
    response: requests.Response, user: str | None, password: str | None, protocol: str, options: dict[str, Any]
) -> requests.Response:
    """Send the refused request again with a logon, and return its response. Raises Lost."""
    host = urlsplit(response.url).hostname or ""
    proof = spnego.client(user, password, hostname=host, protocol=protocol)
    context = spnego.client(
        user,
        password,
        protocol=CREDSSP,
        credssp_negotiate_context=proof,
        credssp_min_protocol=MIN_VERSION,
    )
    token = None
    is_proof_sent = False
    for _ in range(MAX_ROUNDS):
        try:
            answer = context.step(token)
        except (SpnegoError, OSError, ValueError, TypeError) as error:
            if is_proof_sent:  # the node may have counted a wrong password
                log.warning("CredSSP was refused by %r: %s", host, shortened(error))
                return response
            response.close()
            raise Lost(with_error(say("windows-credssp-failed", node=host), error)) from error
        response = _sent_again(response, answer or b"", options)
        is_proof_sent = proof.complete
        token = _token(response)
        if context.complete or not token or response.status_code != requests.codes.unauthorized:
            break
    if not is_proof_sent:
        response.close()
        raise Lost(with_error(say("windows-credssp-failed", node=host), f"HTTP {response.status_code}"))
    return response


def _token(response: requests.Response) -> bytes | None:
    """Return None if the node does not offer CredSSP."""
    found = OFFER.search(response.headers.get("WWW-Authenticate", ""))
    return base64.b64decode(found[1]) if found else None


def _sent_again(response: requests.Response, token: bytes, options: dict[str, Any]) -> requests.Response:
    """A logon belongs to its TCP connection, which is free for the next request once the response is read."""
    response.raw.drain_conn()
    response.raw.release_conn()
    request = response.request.copy()
    request.headers["Authorization"] = f"CredSSP {base64.b64encode(token).decode()}"
    return response.connection.send(request, **options)
