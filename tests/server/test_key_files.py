"""The three key files give the same keys however an editor has saved them."""

import random

import pytest

from clustermgr.server.configuration import keyfile
from clustermgr.server.configuration.environment import SettingError
from clusters.credentials import keyring
from clusters.domain.audit.seals import Keys
from tests.support.saved_forms import SAVED

NEW, OLD = "n" * 40, "o" * 40


@pytest.fixture
def file(tmp_path):
    return tmp_path / "keys"


def audit_keys(file, raw):
    file.write_bytes(raw)
    return Keys(keyfile.audit_keys("", file, "secret"))


def sealed_by_released_versions(raw):
    """They read every file as ASCII."""
    keys = raw.decode("ascii", "replace").replace(",", " ").split()
    assert min(map(len, keys)) >= 32
    return Keys(keys).sign(["entry"])


@pytest.mark.parametrize("form", SAVED)
def test_the_first_audit_key_signs_and_the_second_verifies(file, form):
    keys = audit_keys(file, SAVED[form](f"{NEW}\n{OLD}\n"))
    assert keys.sign(["entry"]) == Keys([NEW]).sign(["entry"])
    assert keys.verifies(Keys([OLD]).sign(["entry"]), ["entry"])


@pytest.mark.parametrize(
    ("form", "end"), [("UTF-8 with mark", "\n"), ("UTF-16", ""), ("UTF-16 big-endian", ""), ("UTF-16 big-endian", "\n")]
)
def test_entries_that_were_sealed_with_a_mark_in_the_key_stay_valid(file, form, end):
    raw = SAVED[form](OLD + end)
    seal = sealed_by_released_versions(raw)
    for later in (raw, OLD.encode(), SAVED[form](f"{NEW}\n{OLD}\n")):
        assert audit_keys(file, later).verifies(seal, ["entry"])
    assert not audit_keys(file, SAVED[form](NEW)).verifies(seal, ["entry"])


@pytest.mark.parametrize("raw", [("é" * 40).encode(), ("é" * 20).encode(), b"\0\x81" + random.Random(3).randbytes(32)])
def test_audit_keys_outside_ascii_still_verify(file, raw):
    assert audit_keys(file, raw).verifies(sealed_by_released_versions(raw), ["entry"])


@pytest.mark.parametrize("key", ["clé" * 12, "\x01\x02ÿ\x03" * 9])
def test_keys_in_windows_1252_stay_the_same(file, key):
    assert audit_keys(file, key.encode("cp1252")).sign(["entry"]) == Keys([key]).sign(["entry"])
    assert keyfile.read_or_create(file) == key


@pytest.mark.parametrize(
    ("raw", "message"),
    [
        (b"", "at least 32 characters"),
        (SAVED["UTF-16"](f"{NEW}\nshort\n"), "at least 32 characters"),
        (f"{OLD}\n".encode() + SAVED["UTF-16 without mark"](f"{NEW}\n"), "line 2 is not text"),
    ],
)
def test_a_wrong_file_of_audit_keys_is_explained(file, raw, message):
    with pytest.raises(SettingError, match=message):
        audit_keys(file, raw)


@pytest.mark.parametrize("form", [form for form in SAVED if form != "UTF-16 without mark"])
def test_the_secret_key_is_the_same_in_every_form(file, form):
    file.write_bytes(SAVED[form](f"{NEW}\n"))
    assert keyfile.read_or_create(file) == NEW


def test_a_secret_key_in_ascii_keeps_its_control_characters(file):
    file.write_bytes(b"one\0\r\ntwo\r\n")
    assert keyfile.read_or_create(file) == "one\0\ntwo"


@pytest.mark.parametrize("raw", [b"\n", b"\x81\0\0\xff"])
def test_a_file_without_a_secret_key_is_explained(file, raw):
    file.write_bytes(raw)
    with pytest.raises(SettingError, match="contains no key"):
        keyfile.read_or_create(file)


@pytest.mark.parametrize("form", SAVED)
def test_credentials_are_decrypted_after_their_keys_were_saved_again(file, form, settings):
    settings.CREDENTIAL_KEYS, settings.CREDENTIAL_KEYS_FILE = "", file
    encrypted = keyring.encrypt("password", "context")
    file.write_bytes(SAVED[form](file.read_text()))
    assert keyring.decrypt(encrypted, "context") == "password"
    keyring.add_key()
    assert keyring.decrypt(encrypted, "context") == "password"
