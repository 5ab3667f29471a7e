"""Prints what each token and account of an installation may do. It runs in `manage.py shell` of any version.

It asks through the API where the version has one, and undoes all that it changes.
"""

import json
import re
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from importlib import import_module
from importlib.util import find_spec

from django.apps import apps
from django.contrib.auth.models import User
from django.db import transaction
from django.test import Client

SECRET = "0" * 64
CLUSTER = "amsterdam"


def print_powers():
    tables = {model.__name__: model for model in apps.get_app_config("clusters").get_models()}
    with transaction.atomic():
        found = {"accounts": {user.username: _of_account(user, tables) for user in User.objects.order_by("username")}}
        if "ApiToken" in tables:
            tokens = tables["ApiToken"].objects.exclude(name="probe").order_by("pk")
            found["tokens"] = {token.name: _of_token(token) for token in tokens}
        transaction.set_rollback(True)
    print(json.dumps(found, ensure_ascii=False))


def _of_account(user, tables):
    """Return a line for each cluster that the account reads or operates, and for each action of its limited rights."""
    module = "clusters.access.permissions" if find_spec("clusters.access") else "clusters.permissions"
    audience = import_module(module).audience(user)
    lines = ["superuser"] if user.is_superuser else []
    for cluster in tables["Cluster"].objects.order_by("slug"):
        lines += [f"{cluster.slug}: read"] if audience.may_read(cluster.pk) else []
        lines += [f"{cluster.slug}: operate"] if audience.may_operate(cluster.pk) else []
    if "ApiToken" in tables:
        now = datetime.now(UTC)
        token = tables["ApiToken"].objects.create(
            key=f"{user.pk:012x}", owner=user, name="probe", scopes=["read", "act", "destroy"], created_at=now,
            expires_at=now + timedelta(days=1),
        )  # fmt: skip
        lines += _limited_actions(_client(token))
    return lines


def _limited_actions(client):
    return sorted(
        f"{cluster['id']}: {right['limit']} {right['value']}: {action}"
        for cluster in client.get("/api/v1/me").json().get("clusters", ())
        for right in cluster["limited"]
        for action in right["actions"]
    )


def _of_token(token):
    """Return the clusters of the token, and the addresses at which it is not turned away."""
    client = _client(token)
    me = client.get("/api/v1/me").json()
    lines = [f"{cluster['id']}: {cluster['permission']}" for cluster in me.get("clusters", ())]
    for path, methods in client.get("/api/v1/openapi.json").json()["paths"].items():
        for method, address in methods.items():
            if address["x-scope"] != "read" and not _is_refused(client, method, path):
                lines.append(f"{method.upper()} {path.removeprefix('/api/v1/')}")
    return sorted(lines) + _limited_actions(client)


def _is_refused(client, method, path):
    """Send a request that cannot be carried out. Tokens are checked first, so only 401 and 403 are about the token."""
    address = re.sub(r"\{\w+\}", "0", path.replace("{cluster}", CLUSTER))
    query = "?limit=none" if method == "get" else "?unknown=1"
    return client.generic(method.upper(), address + query).status_code in (401, 403)


def _client(token):
    """Give the token a known secret, and let it be used from here."""
    type(token).objects.filter(pk=token.pk).update(digest=sha256(SECRET.encode()).hexdigest(), networks=[])
    return Client(SERVER_NAME="localhost", headers={"Authorization": f"Bearer ccon_{token.key}_{SECRET}"})
