"""A provider inside the test process, which can also send what a real one never would."""

import base64
import json
import time
from functools import cache
from hashlib import sha256
from urllib.parse import parse_qsl, urlsplit
from uuid import uuid4

import jwt
import requests
from cryptography.hazmat.primitives.asymmetric import rsa
from django.test import Client
from django.urls import reverse

from clustermgr.accounts.domain.openid_claims import SIGN_OUT_EVENT

ISSUER, CLIENT_ID, SECRET = "https://login.example.org", "console", "secret: of+the tests"
BASIC = "Basic " + base64.b64encode(b"console:secret%3A%20of%2Bthe%20tests").decode()
ANNA = {"sub": "a-1", "preferred_username": "anna", "email": "anna@example.org", "groups": ["operators"]}


@cache
def private_key(name):
    return rsa.generate_private_key(65537, 2048)


class Signer:
    """Answers the console's requests. In `claims`, None leaves a claim out."""

    def __init__(self, provider):
        self.provider = provider
        self.claims, self.userinfo, self.document = dict(ANNA), {}, {}
        self.key_name = self.signs_with = "first"
        self.gives_refresh_token = self.gives_id_token = True
        self.failure = None  # an exception, or the status and body of the token endpoint
        self.revoked = []
        self.asked, self.refresh_token, self.requests = {}, "", []

    def token(self, **changes):
        now = int(time.time())
        usual = {"iss": ISSUER, "aud": CLIENT_ID, "iat": now, "exp": now + 300, "auth_time": now}
        claims = {name: value for name, value in (usual | changes).items() if value is not None}
        if self.signs_with in ("none", "HS256"):
            key = None if self.signs_with == "none" else jwt.Key.load(SECRET * 2, "HS256")
            return jwt.encode(claims, key, self.signs_with, {"kid": self.key_name})
        return jwt.encode(claims, jwt.Key.load(private_key(self.signs_with), "RS256"), "RS256", {"kid": self.key_name})

    def leave(self, browser, address=None, **fields):
        """Select the button, and return the address to which the provider would send the browser back."""
        response = browser.post(address or reverse("openid-sign-in", args=[self.provider.pk]), fields)
        self.asked = dict(parse_qsl(urlsplit(response["Refresh"].partition("url=")[2]).query))
        return f"{self.asked['redirect_uri']}?code=right&state={self.asked['state']}"

    def visit(self, browser, address=None, **fields):
        return browser.get(self.leave(browser, address, **fields))

    def signed_in(self):
        browser = Client()
        assert self.visit(browser).status_code == 302
        return browser

    def sign_out(self, **changes):
        token = self.token(**{"sub": "a-1", "jti": uuid4().hex, "events": {SIGN_OUT_EVENT: {}}} | changes)
        address = reverse("openid-sign-out", args=[self.provider.pk])
        return Client(enforce_csrf_checks=True).post(address, {"logout_token": token})

    def send(self, request, **options):
        assert request.url.startswith(ISSUER)
        assert options["timeout"]
        assert options["verify"]
        self.requests.append(request)
        if isinstance(self.failure, Exception):
            raise self.failure
        response = requests.Response()
        response.status_code, body = self._answer(urlsplit(request.url).path, request)
        response._content = b"" if body is None else json.dumps(body).encode()
        response.url, response.request = request.url, request
        return response

    def _answer(self, path, request):
        if path == "/token":
            return self.failure or self._tokens(dict(parse_qsl(request.body)), request.headers.get("Authorization"))
        if path == "/revoke":
            return self.failure or self._revoke(dict(parse_qsl(request.body)), request.headers.get("Authorization"))
        if path == "/keys":
            key = jwt.algorithms.RSAAlgorithm.to_jwk(private_key(self.key_name).public_key(), as_dict=True)
            return 200, {"keys": [key | {"kid": self.key_name}]}
        if path == "/userinfo":
            return 200, {"sub": self.claims["sub"]} | self.userinfo
        addresses = {f"{name}_endpoint": f"{ISSUER}/{name}" for name in ("authorization", "token", "userinfo")}
        return 200, {"issuer": ISSUER, "jwks_uri": f"{ISSUER}/keys"} | addresses | self.document

    def _revoke(self, fields, authorization):
        """Like Google, revoke all tokens of the person."""
        if authorization != BASIC:
            return 401, {"error": "invalid_client"}
        self.revoked.append(fields["token"])
        self.refresh_token = ""
        return 200, None

    def _tokens(self, fields, authorization):
        if authorization != BASIC:
            return 401, {"error": "invalid_client"}
        if fields["grant_type"] == "refresh_token":
            is_valid = fields["refresh_token"] == self.refresh_token
        else:
            challenge = base64.urlsafe_b64encode(sha256(fields["code_verifier"].encode()).digest()).decode()
            is_valid = fields["code"] == "right" and challenge.rstrip("=") == self.asked["code_challenge"]
        if not is_valid:
            return 400, {"error": "invalid_grant"}
        answer = {"access_token": "access"}
        if self.gives_id_token:
            answer["id_token"] = self.token(**{"nonce": self.asked["nonce"]} | self.claims)
        if self.gives_refresh_token:
            answer["refresh_token"] = self.refresh_token = uuid4().hex
        return 200, answer
