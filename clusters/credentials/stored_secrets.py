"""Keeps secrets that belong to no cluster, encrypted and by name."""

from django.views.decorators.debug import sensitive_variables

from clusters.credentials import keyring
from clusters.domain.messages import Message
from clusters.models import Secret

CONTEXT = "secret"


@sensitive_variables()
def save(name: str, text: str) -> None:
    """Store or replace a secret. Raises UnreadableSecret."""
    encrypted = keyring.encrypt(text, CONTEXT, name)
    Secret.objects.update_or_create(
        name=name, defaults={"key_id": encrypted.key_id, "ciphertext": encrypted.ciphertext}
    )


def read(name: str) -> str:
    """Return the secret, or "" if there is none. Raises UnreadableSecret."""
    stored = Secret.objects.filter(name=name).first()
    return _decrypt(stored) if stored else ""


def delete(name: str) -> None:
    """Delete the secret if it exists."""
    Secret.objects.filter(name=name).delete()


def keys_in_use() -> set[str]:
    """Return the ids of the keys that the secrets need."""
    return set(Secret.objects.values_list("key_id", flat=True))


def encrypt_again() -> tuple[int, list[tuple[Secret, Message]]]:
    """Encrypt all secrets with the newest key. Return their number, and the unreadable ones with the reason."""
    done = 0
    lost = []
    for stored in Secret.objects.all():
        try:
            encrypted = keyring.encrypt(_decrypt(stored), CONTEXT, stored.name)
        except keyring.UnreadableSecret as unreadable:
            lost.append((stored, unreadable.message))
            continue
        # A secret that was replaced meanwhile keeps its new value.
        unchanged = Secret.objects.filter(pk=stored.pk, ciphertext=stored.ciphertext)
        done += unchanged.update(key_id=encrypted.key_id, ciphertext=encrypted.ciphertext)
    return done, lost


def _decrypt(stored: Secret) -> str:
    return keyring.decrypt(keyring.Encrypted(stored.key_id, bytes(stored.ciphertext)), CONTEXT, stored.name)
