"""Private SSH keys in all usual formats, and errors for other texts."""

from functools import cache
from pathlib import Path

import asyncssh
import pytest
from django.core.management.base import CommandError
from hypothesis import given, settings
from hypothesis import strategies as st

from clustermgr.server.management.commands import addcluster
from clusters.contract.ssh import keys
from clusters.contract.ssh.keys import NoKey


@pytest.mark.slow_variants
@pytest.mark.parametrize("algorithm", ["ssh-ed25519", "ecdsa-sha2-nistp256", "ssh-rsa"])
@pytest.mark.parametrize("format_name", ["openssh", "pkcs8-pem"])
def test_keys_in_every_usual_format_are_read(algorithm: str, format_name: str) -> None:
    made = asyncssh.generate_private_key(algorithm)
    read = keys.read(made.export_private_key(format_name).decode())
    assert (read.fingerprint, read.public.split()[0]) == (made.get_fingerprint(), made.get_algorithm())


def test_a_key_with_other_line_ends_is_read() -> None:
    made = keys.generate()
    assert keys.read(made.text.strip().replace("\n", "\r\n")).public == made.public


@pytest.mark.parametrize("pasted", [
    "    {indented}", "\ufeff{key}", '"{key}"', "“{key}”", "'{key}'\n", "{blanks}", "{escaped}", '  "{escaped}"  ',
])  # fmt: skip
def test_a_pasted_key_is_read(pasted: str) -> None:
    made = keys.generate()
    forms = {
        "key": made.text,
        "indented": made.text.replace("\n", "\n    "),
        "blanks": made.text.replace(" ", "\u00a0").replace("\n", "\u00a0\n"),
        "escaped": made.text.replace("\n", "\\n"),
    }
    assert keys.read(pasted.format(**forms)).public == made.public


@cache
def encrypted_key(format_name: str) -> str:
    """Return a key with the passphrase `right`."""
    return asyncssh.generate_private_key("ssh-ed25519").export_private_key(format_name, passphrase="right").decode()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("format_name", ["pkcs8-pem", "openssh"])
@pytest.mark.parametrize(("passphrase", "code"), [("", "key-passphrase-needed"), ("wrong", "key-passphrase-wrong")])
def test_an_encrypted_key_needs_its_passphrase(format_name, passphrase, code) -> None:
    with pytest.raises(NoKey) as caught:
        keys.read(encrypted_key(format_name), passphrase)
    assert caught.value.message.code == code


@pytest.mark.slow_variants
@pytest.mark.parametrize("format_name", ["pkcs8-pem", "openssh"])
def test_an_encrypted_key_is_read_with_its_passphrase(format_name) -> None:
    assert keys.read(encrypted_key(format_name), "right").fingerprint


PLAIN = """-----BEGIN OPENSSH PRIVATE KEY-----
b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9uZQAAAAAAAAABAAAAMwAAAAtzc2gtZWQyNTUx
"""


def read_or_refused(text: str) -> str:
    """Return the fingerprint, or the code of the refusal."""
    try:
        return keys.read(text, "right").fingerprint
    except NoKey as refused:
        return refused.message.code


@pytest.mark.slow
@settings(max_examples=150)
@given(st.data())
def test_any_text_is_read_or_refused_with_a_reason(data: st.DataObject) -> None:
    text = data.draw(st.sampled_from([PLAIN, encrypted_key("pkcs8-pem")]))
    start = data.draw(st.integers(0, len(text)))
    damaged = text[:start] + data.draw(st.text(max_size=8)) + text[start + data.draw(st.integers(0, 8)) :]
    assert read_or_refused(damaged)


@pytest.mark.parametrize(
    "text", ["", "nonsense", "ssh-ed25519 AAAA", "-----BEGIN OPENSSH PRIVATE KEY-----", "A" * 30_000]
)
def test_a_text_that_is_no_key_is_refused(text: str) -> None:
    with pytest.raises(NoKey) as caught:
        keys.read(text)
    assert caught.value.message.code == "key-unreadable"


def test_a_public_key_is_refused() -> None:
    with pytest.raises(NoKey):
        keys.read(keys.generate().public)


def test_a_representation_contains_only_the_public_key() -> None:
    made = keys.generate()
    assert not any(line in repr(made) for line in made.text.splitlines()[1:-1])
    assert keys.fingerprint(made.public) == made.fingerprint


def test_addcluster_reads_a_key_file_in_the_encoding_of_powershell(tmp_path: Path) -> None:
    key = asyncssh.generate_private_key("ssh-ed25519").export_private_key().decode()
    file = tmp_path / "key"
    for encoding in ("utf-8", "utf-8-sig", "utf-16"):
        file.write_text(key, encoding=encoding)
        assert addcluster._key(str(file)).public == keys.read(key).public
    file.write_bytes(b"\xff\x00\x80")
    with pytest.raises(CommandError, match="is not a text file, so it contains no SSH key"):
        addcluster._key(str(file))
