"""Stores the private keys and passwords of clusters, encrypted. They are decrypted only to connect to a cluster.

A password that a node has refused is withheld until a node accepts it, or somebody saves it again. Only backends get it
meanwhile, because they count their tries, so that the account is not locked out.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from datetime import UTC, datetime

from channels.db import database_sync_to_async
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone
from django.views.decorators.debug import sensitive_variables

from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Refused
from clusters.contract.ssh.keys import PrivateKey
from clusters.credentials import keyring
from clusters.credentials.keyring import Encrypted, UnreadableSecret
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.text.domain_accounts import domain_account
from clusters.domain.times.refused_logons import RefusedLogons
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
            "refusals": None,
        },
    )
    if isinstance(secret, Password):
        # The account was only locked: other clusters may use it again, too.
        change_refusals(cluster, name, secret.text, lambda _: RefusedLogons())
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
    # The node is not known. So for a local account, no logon shows that the next test would be accepted.
    scope = "" if _account(cluster) else "unknown node"
    change_refusals(cluster, name, password, lambda found: found.refused("", timezone.now().timestamp(), scope))


def decrypt_refused(cluster: Cluster, name: str) -> str:
    """Return the password also after a refusal. The caller must obey `refusals`. Raises Refused."""
    try:
        return _decrypt(Credential.objects.get(cluster=cluster, name=name))
    except UnreadableSecret as unreadable:
        raise Refused(unreadable.message) from unreadable


@sensitive_variables()
def refusals(cluster: Cluster, name: str, password: str) -> RefusedLogons:
    """Return the refusals of this password, in all clusters with the same account."""
    refused = Credential.objects.filter(name=name).exclude(refused_at=None, refusals__isnull=True)
    return next(map(_refusals_in, _with_password(refused, cluster, password)), RefusedLogons())


@sensitive_variables()
def change_refusals(
    cluster: Cluster, name: str, password: str, change: Callable[[RefusedLogons], RefusedLogons]
) -> RefusedLogons | None:
    """Change the refusals in one step, and return the former ones; None if no cluster has this password."""
    with transaction.atomic():
        locked = Credential.objects.filter(name=name).select_for_update(of=["self"])
        rows = [stored.pk for stored in _with_password(locked, cluster, password)]
        before = refusals(cluster, name, password)
        after = change(before)
        Credential.objects.filter(pk__in=rows).update(
            refused_at=datetime.fromtimestamp(after.last_at, UTC) if after.in_a_row else None,
            refusals=asdict(after) if after.in_a_row or after.nodes or after.scopes else None,
        )
    return before if rows else None


@sensitive_variables()
def _with_password(candidates: QuerySet[Credential], cluster: Cluster, password: str) -> Iterator[Credential]:
    account = _account(cluster)
    for stored in candidates.select_related("cluster").order_by("pk"):
        is_same_account = stored.cluster_id == cluster.pk or (account and _account(stored.cluster) == account)
        with suppress(UnreadableSecret):  # then no process can send it
            if is_same_account and _decrypt(stored) == password:
                yield stored


def _refusals_in(stored: Credential) -> RefusedLogons:
    if found := stored.refusals:
        nodes = {node: (count, at) for node, (count, at) in found["nodes"].items()}
        scopes = {scope: (count, at) for scope, (count, at) in found.get("scopes", {}).items()}
        return RefusedLogons(found["in_a_row"], found["last_at"], nodes, found["is_trial"], scopes)
    # Released versions stored only the time.
    return RefusedLogons(last_at=stored.refused_at.timestamp()).blamed() if stored.refused_at else RefusedLogons()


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
    if stored.refused_at or _refusals_in(stored).scopes:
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
