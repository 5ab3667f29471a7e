"""The logon of one connection, with NTLM or Kerberos."""

import atexit
import base64
import os
import tempfile
import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

import spnego
from spnego._ntlm_raw.crypto import ntowfv1

if TYPE_CHECKING:
    from tests.winlab.server.server import Server

OFFER = "Negotiate, Kerberos"
_ACCOUNTS_LOCK = threading.Lock()


class DelegatedUser(str):
    """An account whose password or ticket the server has received."""


class Logon:
    def __init__(self, server: Server) -> None:
        self.server, self.user, self.challenge = server, "", OFFER
        self.context: Any = None

    def step(self, authorization: str) -> bool:
        """Take the header of a request. Return whether the connection is logged on."""
        scheme, _, text = authorization.partition(" ")
        offer = f"{OFFER}, CredSSP" if self.server.offers_credssp else OFFER
        answer = self._answer(scheme, base64.b64decode(text)) if scheme in offer.split(", ") else b""
        if scheme and not self.user and not answer:
            self.context = None
            self.server.count("refused_logons")
        elif scheme and self.user:
            self.server.count("logons")
        self.challenge = f"{scheme} {base64.b64encode(answer).decode()}" if answer else offer
        return bool(self.user)

    def _answer(self, scheme: str, token: bytes) -> bytes:
        answer, self.user = b"", ""
        with _accounts(self.server.users), suppress(spnego.exceptions.SpnegoError):
            if not self.context or self.context.complete:
                self.context = spnego.server(protocol="ntlm" if token.startswith(b"NTLMSSP") else scheme.lower())
            answer = self.context.step(token) or b""
            self.user = self.context.client_principal if self.context.complete else ""
            if self.user and (scheme == "CredSSP" or self.context.context_attr & spnego.ContextReq.delegate):
                self.user = DelegatedUser(self.user)
            if scheme == "CredSSP" and self.context.get_extra_info("auth_stage") == "Authentication failure":
                self.context = None
                self.server.count("refused_logons")
        if self.user and self.server.refuses_next_s:
            self.server.refuses_until, self.server.refuses_next_s = time.monotonic() + self.server.refuses_next_s, 0
        if self.user and (self.server.refuses_logons or time.monotonic() < self.server.refuses_until):
            answer, self.user = b"", ""
        return answer


@contextmanager
def _accounts(users: Mapping[str, str]) -> Iterator[None]:
    """Give pyspnego the accounts of one server. It reads them from one file for the whole process."""
    lines = [f"{user}:0:{'0' * 32}:{ntowfv1(password).hex()}:[U]:LCT-0\n" for user, password in users.items()]
    with _ACCOUNTS_LOCK:
        _accounts_file().write_text("".join(lines), encoding="utf-8")
        if os.environ.get("NTLM_USER_FILE") != str(_accounts_file()):
            os.environ["NTLM_USER_FILE"] = str(_accounts_file())
        yield


@cache
def _accounts_file() -> Path:
    handle, name = tempfile.mkstemp(prefix="winlab-accounts-")
    os.close(handle)
    atexit.register(Path(name).unlink, missing_ok=True)
    return Path(name)
