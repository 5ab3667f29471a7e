"""What people do in these tests, and a passkey in software."""

import json
import re
from hashlib import sha256
from secrets import token_bytes
from typing import Any

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone
from fido2.cose import ES256
from fido2.utils import websafe_encode
from fido2.webauthn import AttestationObject, AttestedCredentialData, AuthenticatorData

from clustermgr.accounts.services.factors import codes, recovery
from clusters.access import signin
from clusters.models import Cluster, Grant
from clusters.operations import services

PASSWORD = "a password of hers"
SECRET = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"
HOST = "testserver"
# The warning is about pages in frames, which the console forbids.
WITH_PASSKEYS = pytest.mark.filterwarnings("ignore:The default verify_top_origin:DeprecationWarning")


def enter_password(name: str = "erin", password: str = PASSWORD, **fields: str) -> Client:
    client = Client()
    client.post("/accounts/login/", {"username": name, "password": password, **fields})
    return client


def is_signed_in(client: Client) -> bool:
    return "_auth_user_id" in client.session


def code(periods_ahead: int = 0, secret: str = SECRET) -> str:
    return codes.code_at(secret, int(timezone.now().timestamp()) // codes.PERIOD_SECONDS + periods_ahead)


def give_app(user: User) -> list[str]:
    """Return the recovery codes."""
    long_ago = timezone.now().replace(year=2020, day=1)
    assert codes.activate(user, SECRET, codes.code_at(SECRET, int(long_ago.timestamp()) // 30), long_ago)
    return recovery.create(user)


def set_up_app(client: Client) -> Any:
    signed = re.search(r'name="secret" value="([^"]+)"', client.post("/accounts/factors/app/").text)[1]
    return client.post("/accounts/factors/app/", {"secret": signed, "code": code(secret=signed.partition(":")[0])})


def make_old(client: Client) -> None:
    session = client.session
    session[signin.PROVED_AT] -= 16 * 60
    session.save()


def create_token(client: Client, **fields: str) -> Any:
    return client.post(
        "/tokens/new/", {"name": "script", "scope": "read", "all_clusters": "yes", "days": "30", **fields}
    )


class Device:
    """Answers like a browser with an authenticator."""

    def __init__(self) -> None:
        self.key, self.id, self.owner = ec.generate_private_key(ec.SECP256R1()), token_bytes(16), ""
        self.origin, self.verifies = f"https://{HOST}", True
        self.host = HOST

    def add(self, client: Client, name: str = "laptop") -> Any:
        options = client.post("/accounts/factors/passkey/").json()["publicKey"]
        self.owner = options["user"]["id"]
        public = AttestedCredentialData.create(bytes(16), self.id, ES256.from_cryptography_key(self.key.public_key()))
        attestation = AttestationObject.create("none", self._data(AuthenticatorData.FLAG.AT, public), {})
        answer = self._answer(clientDataJSON=self._client("create", options), attestationObject=attestation)
        return client.post("/accounts/factors/passkey/", {"answer": answer, "name": name})

    def sign(self, client: Client, address: str) -> str:
        about, data = self._client("get", client.post(address).json()["publicKey"]), self._data(0)
        signature = self.key.sign(data + sha256(about).digest(), ec.ECDSA(hashes.SHA256()))
        return self._answer(clientDataJSON=about, authenticatorData=data, signature=signature)

    def use(self, client: Client, address: str, **fields: str) -> Any:
        return client.post(address, {"answer": self.sign(client, address), **fields})

    def _client(self, kind: str, options: dict[str, Any]) -> bytes:
        return json.dumps(
            {"type": f"webauthn.{kind}", "challenge": options["challenge"], "origin": self.origin}
        ).encode()

    def _data(self, flags: int, credential: bytes = b"") -> AuthenticatorData:
        flags |= AuthenticatorData.FLAG.UP | (AuthenticatorData.FLAG.UV if self.verifies else 0)
        return AuthenticatorData.create(sha256(self.host.encode()).digest(), flags, 0, credential)

    def _answer(self, **parts: bytes) -> str:
        response = {"userHandle": self.owner, **{name: websafe_encode(value) for name, value in parts.items()}}
        identity = websafe_encode(self.id)
        return json.dumps({"id": identity, "rawId": identity, "type": "public-key", "response": response})


def grant(user: User, tier: int) -> None:
    cluster = Cluster.objects.first() or services.add_cluster("ams", "hv-ams", "simulator")
    Grant.objects.create(user=user, cluster=cluster, tier=tier)
