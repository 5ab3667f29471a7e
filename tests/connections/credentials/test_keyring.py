"""Encryption with the credential keys: the text can be decrypted only for its own purpose."""

import os
import stat
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from pytest_django.fixtures import Settings

from clusters.credentials import keyring
from clusters.credentials.keyring import KeysInEnvironment, UnreadableSecret

SECRET = "correct horse battery staple"
TODAY = date(2027, 1, 4)


def test_an_encrypted_text_can_be_decrypted_for_its_purpose() -> None:
    encrypted = keyring.encrypt(SECRET, "lab", "key")
    assert SECRET.encode() not in encrypted.ciphertext
    assert keyring.decrypt(encrypted, "lab", "key") == SECRET


def test_the_same_text_is_encrypted_differently_each_time() -> None:
    assert keyring.encrypt(SECRET, "lab").ciphertext != keyring.encrypt(SECRET, "lab").ciphertext


@pytest.mark.parametrize("place", [("lab", "jump-key"), ("other", "key"), ("la", "bkey"), ("lab",)])
def test_an_encrypted_text_cannot_be_decrypted_for_another_purpose(place: tuple[str, ...]) -> None:
    encrypted = keyring.encrypt(SECRET, "lab", "key")
    with pytest.raises(UnreadableSecret) as caught:
        keyring.decrypt(encrypted, *place)
    assert caught.value.message.code == "credential-damaged"


@pytest.mark.parametrize("byte", [0, 11, 12, -1])
def test_a_single_changed_byte_is_detected(byte: int) -> None:
    encrypted = keyring.encrypt(SECRET, "lab")
    changed = bytearray(encrypted.ciphertext)
    changed[byte] ^= 1
    with pytest.raises(UnreadableSecret):
        keyring.decrypt(replace(encrypted, ciphertext=bytes(changed)), "lab")


@pytest.mark.parametrize("cut", [b"", b"short", b"x" * 12])
def test_a_truncated_text_is_detected(cut: bytes) -> None:
    with pytest.raises(UnreadableSecret):
        keyring.decrypt(replace(keyring.encrypt(SECRET, "lab"), ciphertext=cut), "lab")


def test_a_setting_without_a_key_is_an_error(settings: Settings) -> None:
    settings.CREDENTIAL_KEYS = " , "
    with pytest.raises(UnreadableSecret) as caught:
        keyring.encrypt(SECRET, "lab")
    assert caught.value.message.code == "credential-keys-unreadable"


def test_a_new_key_survives_a_power_failure(keys_file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    synced: list[bool] = []
    monkeypatch.setattr(os, "fsync", lambda file: synced.append(stat.S_ISDIR(os.fstat(file).st_mode)))
    keyring.add_key()
    assert synced == [False, True], "first the file, then its name"


def test_only_the_owner_can_read_the_keys(keys_file: Path) -> None:
    keyring.encrypt(SECRET, "lab")
    assert {stat.S_IMODE(path.stat().st_mode) for path in keys_file.parent.iterdir()} == {0o600}


def test_a_new_key_encrypts_and_the_old_one_still_decrypts() -> None:
    old = keyring.encrypt(SECRET, "lab")
    added = keyring.add_key()
    assert keyring.encrypt(SECRET, "lab").key_id == added.id != old.key_id
    assert keyring.decrypt(old, "lab") == SECRET


def test_a_missing_key_is_an_error_with_its_id(keys_file: Path) -> None:
    encrypted = keyring.encrypt(SECRET, "lab")
    keys_file.unlink()
    with pytest.raises(UnreadableSecret) as caught:
        keyring.decrypt(encrypted, "lab")
    assert caught.value.message.code == "credential-key-lost"
    assert dict(caught.value.message.params) == {"key": encrypted.key_id}


def test_decrypting_never_creates_a_key(keys_file: Path) -> None:
    encrypted = keyring.encrypt(SECRET, "lab")
    keys_file.unlink()
    with pytest.raises(UnreadableSecret):
        keyring.decrypt(encrypted, "lab")
    assert not keys_file.exists()


@pytest.mark.parametrize("text", ["nonsense!", "YWJj", "\N{GRINNING FACE}"])
def test_an_invalid_key_file_is_an_error_and_is_not_changed(keys_file: Path, text: str) -> None:
    keys_file.write_text(text, encoding="utf-8")
    with pytest.raises(UnreadableSecret) as caught:
        keyring.encrypt(SECRET, "lab")
    assert dict(caught.value.message.params) == {"place": str(keys_file)}
    assert keys_file.read_text(encoding="utf-8") == text


def test_keys_can_be_set_in_the_environment(settings: Settings, keys_file: Path) -> None:
    new, old = (keyring.Key(bytes([number]) * 32) for number in (1, 2))
    settings.CREDENTIAL_KEYS = old.text
    encrypted = keyring.encrypt(SECRET, "lab")
    settings.CREDENTIAL_KEYS = f"{new.text}, {old.text}"
    assert keyring.decrypt(encrypted, "lab") == SECRET
    assert keyring.encrypt(SECRET, "lab").key_id == new.id
    assert not keys_file.exists()


def test_keys_in_the_environment_cannot_be_changed(settings: Settings) -> None:
    settings.CREDENTIAL_KEYS = keyring.Key(b"1" * 32).text
    with pytest.raises(KeysInEnvironment):
        keyring.add_key()
    with pytest.raises(KeysInEnvironment):
        keyring.remove_unused_keys((), TODAY)


def test_unused_keys_are_removed_except_the_current_one() -> None:
    first, second, third = keyring.add_key(), keyring.add_key(), keyring.add_key()
    assert keyring.remove_unused_keys({first.id}, TODAY) == 1
    assert [key.id for key in keyring.read_keys()] == [third.id, first.id]
    assert second.id not in {key.id for key in keyring.read_keys()}
    assert keyring.remove_unused_keys((), TODAY) == 1


def test_processes_that_start_together_create_one_key() -> None:
    with ThreadPoolExecutor(8) as pool:
        encrypted = list(pool.map(lambda number: keyring.encrypt(str(number), "lab"), range(8)))
    assert len({secret.key_id for secret in encrypted}) == 1
    assert [keyring.decrypt(secret, "lab") for secret in encrypted] == [str(number) for number in range(8)]


def test_a_representation_does_not_contain_the_key() -> None:
    key = keyring.add_key()
    assert key.text not in repr(key)
    assert key.raw.hex() not in repr(key)
    assert key.text not in key.id
