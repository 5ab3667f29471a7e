"""Stores the private keys and passwords of clusters, encrypted. They are decrypted only to connect to a cluster.

A password that a node has refused is marked, and no process gets it again until somebody saves a password. Otherwise,
the console's attempts would lock the account out.
"""

from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime

from channels.db import database_sync_to_async
from django.db import transaction
from django.utils import timezone
from django.views.decorators.debug import sensitive_variables

from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Refused
from clusters.contract.ssh.keys import PrivateKey
from clusters.credentials import keyring
from clusters.credentials.keyring import Encrypted, UnreadableSecret
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.text.domain_accounts import domain_account
from clusters.models import Cluster, Credential

KEY = "key"  # for the nodes
JUMP_KEY = "jump-key"  # for the jump host
PASSWORD = "password"  # noqa: S105 - the name under which the password for Windows nodes is stored


@dataclass(frozen=True, slots=True)
class Password:
    """The password of an account. Unlike a key, it has no public part."""

    text: str = field(repr=False)  # error pages and logs show representations
    public: str = ""
    fingerprint: str = ""


Secret = PrivateKey | Password


def save(cluster: Cluster, name: str, secret: Secret) -> Credential:
    """Store a key or password in place of the former one of that name.

    Raises UnreadableSecret if it cannot be encrypted.
    """
    encrypted = keyring.encrypt(secret.text, *_context(cluster, name))
    stored, _new = Credential.objects.update_or_create(
        cluster=cluster,
        name=name,
        defaults={
            "kind": Credential.Kind.PASSWORD if isinstance(secret, Password) else Credential.Kind.SSH_KEY,
            "ciphertext": encrypted.ciphertext,
            "key_id": encrypted.key_id,
            "public": secret.public,
            "fingerprint": secret.fingerprint,
            "created_at": timezone.now(),
            "refused_at": None,
        },
    )
    if isinstance(secret, Password):
        _mark(cluster, name, secret.text, None)  # the account was only locked: other clusters may use it again, too
    return stored


def decrypt(cluster: Cluster, name: str) -> str:
    """Return the private key or password. Raises UnreadableSecret, also for a password that was refused."""
    stored = Credential.objects.filter(cluster=cluster, name=name).first()
    if stored is None:
        raise UnreadableSecret(missing(name))
    return _usable(stored)


def missing(name: str) -> Message:
    """Return that nothing is stored under this name."""
    return say("password-missing") if name == PASSWORD else say("credential-missing", name=name)


@sensitive_variables()
def mark_refused(cluster: Cluster, name: str, password: str) -> None:
    """Record that a node has refused this password, in every cluster that has stored it for the same account."""
    _mark(cluster, name, password, timezone.now())


@sensitive_variables()
def _mark(cluster: Cluster, name: str, password: str, refused_at: datetime | None) -> None:
    account = _account(cluster)
    with transaction.atomic():
        candidates = Credential.objects.filter(name=name, refused_at__isnull=refused_at is not None)
        for stored in candidates.select_for_update(of=["self"]).select_related("cluster").order_by("pk"):
            is_same_account = stored.cluster_id == cluster.pk or (account and _account(stored.cluster) == account)
            with suppress(UnreadableSecret):  # then no process can send it
                if is_same_account and _decrypt(stored) == password:
                    stored.refused_at = refused_at
                    stored.save(update_fields=["refused_at"])


def _account(cluster: Cluster) -> str:
    return domain_account(str(cluster.options.get("user", ""))) if isinstance(cluster.options, dict) else ""


@sensitive_variables()
async def amark_refused(cluster: Cluster, name: str, password: str) -> None:
    """Do the same as `mark_refused`, from a coroutine."""
    await database_sync_to_async(mark_refused, thread_sensitive=False)(cluster, name, password)


def secrets_of(cluster: Cluster) -> Secrets:
    """Return a function that finds the cluster's secrets by name. It raises Refused for one that cannot be used."""

    async def secret(name: str) -> str:
        try:
            return await database_sync_to_async(decrypt, thread_sensitive=False)(cluster, name)
        except UnreadableSecret as unreadable:
            raise Refused(unreadable.message) from unreadable

    return secret


@sensitive_variables()
def decrypt_all(cluster: Cluster) -> dict[str, str | Message]:
    """Return all secrets of the cluster by name, or why one cannot be used."""
    secrets: dict[str, str | Message] = {}
    for stored in Credential.objects.filter(cluster=cluster).select_related("cluster"):
        try:
            secrets[stored.name] = _usable(stored)
        except UnreadableSecret as unreadable:
            secrets[stored.name] = unreadable.message
    return secrets


def first_error(cluster: Cluster) -> Message:
    """Return why a secret of this cluster cannot be used, or NOTHING."""
    return next((secret for secret in decrypt_all(cluster).values() if isinstance(secret, Message)), NOTHING)


def delete(cluster: Cluster, name: str) -> None:
    """Delete the secret of that name."""
    Credential.objects.filter(cluster=cluster, name=name).delete()


def encrypt_again() -> tuple[int, list[tuple[Credential, Message]]]:
    """Encrypt all secrets with the newest key. Return their number, and the unreadable ones with reasons."""
    done = 0
    lost = []
    # One transaction with locks, so that a key that a user replaces at this moment is not overwritten by its old value.
    with transaction.atomic():
        for stored in Credential.objects.select_for_update().select_related("cluster"):
            try:
                encrypted = keyring.encrypt(_decrypt(stored), *_context(stored.cluster, stored.name))
            except UnreadableSecret as unreadable:
                lost.append((stored, unreadable.message))
                continue
            stored.ciphertext = encrypted.ciphertext
            stored.key_id = encrypted.key_id
            stored.save(update_fields=["ciphertext", "key_id"])
            done += 1
    return done, lost


def keys_in_use() -> frozenset[str]:
    """Return the ids of the encryption keys that are in use."""
    return frozenset(Credential.objects.values_list("key_id", flat=True))


def _usable(stored: Credential) -> str:
    if stored.refused_at:
        raise UnreadableSecret(say("password-blocked"))
    return _decrypt(stored)


def _decrypt(stored: Credential) -> str:
    encrypted = Encrypted(stored.key_id, bytes(stored.ciphertext))
    try:
        return keyring.decrypt(encrypted, *_context(stored.cluster, stored.name))
    except UnreadableSecret as unreadable:
        if stored.kind == Credential.Kind.PASSWORD:
            raise UnreadableSecret(about_password(unreadable.message)) from unreadable
        raise


def about_password(reason: Message) -> Message:
    """Return why a password cannot be decrypted. The messages of the keyring are about SSH keys."""
    if reason.code == "credential-key-lost":
        return say("password-key-lost", key=dict(reason.params)["key"])
    return say("password-damaged") if reason.code == "credential-damaged" else reason


def _context(cluster: Cluster, name: str) -> tuple[str, ...]:
    # The administration pages never change a slug, because the keys could no longer be decrypted.
    return "credential", cluster.slug, name
