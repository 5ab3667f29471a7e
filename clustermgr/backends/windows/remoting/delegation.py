"""Logons after which a node can reach other servers as the console's account."""

import base64
import logging
import re
from typing import Any, cast
from urllib.parse import urlsplit

import requests
import spnego
from pypsrp.negotiate import HTTPNegotiateAuth
from spnego.exceptions import SpnegoError

from clustermgr.backends.windows.remoting.causes import shortened
from clustermgr.backends.windows.remoting.errors import Lost
from clusters.contract.delegation import CREDSSP
from clusters.contract.member_checks import KERBEROS
from clusters.domain.messages import say

OFFER = re.compile(r"\bCredSSP\b *([A-Za-z0-9+/=]*)", re.IGNORECASE)
MIN_VERSION = 5  # older ones let an attacker relay the logon (CVE-2018-0886)
MAX_ROUNDS = 12

log = logging.getLogger(__name__)


class DelegatingLogon(HTTPNegotiateAuth):
    """Logs on without delegation to a node that does not offer CredSSP, so that it can still be read."""

    _uses_credssp = False

    def delegate_by(self, method: str) -> None:
        """`method` is "" for no delegation."""
        self.delegate = method == KERBEROS
        self._uses_credssp = method == CREDSSP

    def handle_401(self, response: requests.Response, **options: Any) -> requests.Response:
        """Return the response to the request after the logon. Its status is 401 if the node has refused that."""
        if self._uses_credssp and _token(response) is not None:
            return self._with_credssp(response, {name: value for name, value in options.items() if name[0] != "_"})
        return cast(requests.Response, super().handle_401(response, **options))  # type: ignore[no-untyped-call]

    def _with_credssp(self, response: requests.Response, options: dict[str, Any]) -> requests.Response:
        host = urlsplit(response.url).hostname or ""
        proof = spnego.client(self.username, self.password, hostname=host, protocol=self.auth_provider)
        context = spnego.client(
            self.username,
            self.password,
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
                raise Lost(say("windows-credssp-failed", node=host, reason=shortened(error))) from error
            response = _sent_again(response, answer or b"", options)
            is_proof_sent = proof.complete
            token = _token(response)
            if context.complete or not token or response.status_code != requests.codes.unauthorized:
                break
        if not is_proof_sent:
            response.close()
            raise Lost(say("windows-credssp-failed", node=host, reason=f"HTTP {response.status_code}"))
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
