"""Credentials in the database are encrypted, belong to one cluster, and stay readable after key rotation."""

from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from clusters.contract.ssh.keys import PrivateKey
from clusters.credentials import keyring
from clusters.credentials import of_clusters as credentials
from clusters.credentials.keyring import UnreadableSecret
from clusters.models import Cluster, Credential
from clusters.operations import services


def test_a_stored_credential_can_be_decrypted(lab: Cluster, key: PrivateKey) -> None:
    credentials.save(lab, credentials.KEY, key)
    assert credentials.decrypt(lab, credentials.KEY) == key.text


def test_the_table_contains_only_the_public_key_in_plain_text(lab: Cluster, key: PrivateKey) -> None:
    credentials.save(lab, credentials.KEY, key)
    (row,) = Credential.objects.values()
    assert row["public"] == key.public
    assert row["fingerprint"].startswith("SHA256:")
    assert not any(line in f"{row}{bytes(row['ciphertext'])!r}" for line in key.text.splitlines()[1:-1])


def test_storing_a_credential_again_replaces_it(lab: Cluster, key: PrivateKey) -> None:
    credentials.save(lab, credentials.KEY, key)
    credentials.save(lab, credentials.KEY, key)
    assert Credential.objects.count() == 1


def test_a_credential_cannot_be_decrypted_for_another_cluster(lab: Cluster, key: PrivateKey) -> None:
    other = services.add_cluster("other", "Other", "pacemaker")
    row = credentials.save(lab, credentials.KEY, key)
    Credential.objects.filter(pk=row.pk).update(cluster=other)
    with pytest.raises(UnreadableSecret):
        credentials.decrypt(other, credentials.KEY)


def test_a_credential_cannot_be_decrypted_under_another_name(lab: Cluster, key: PrivateKey) -> None:
    credentials.save(lab, credentials.JUMP_KEY, key)
    Credential.objects.update(name=credentials.KEY)
    with pytest.raises(UnreadableSecret):
        credentials.decrypt(lab, credentials.KEY)


def test_a_missing_credential_is_an_error(lab: Cluster) -> None:
    with pytest.raises(UnreadableSecret) as caught:
        credentials.decrypt(lab, credentials.KEY)
    assert caught.value.message.code == "credential-missing"


def test_a_missing_credential_key_is_an_error_of_the_cluster(lab: Cluster, key: PrivateKey, keys_file: Path) -> None:
    credentials.save(lab, credentials.KEY, key)
    assert not credentials.first_error(lab)
    keys_file.unlink()
    assert credentials.first_error(lab).code == "credential-key-lost"


def test_removing_a_cluster_removes_its_credentials(lab: Cluster, key: PrivateKey) -> None:
    credentials.save(lab, credentials.KEY, key)
    services.remove_cluster(lab)
    assert not Credential.objects.exists()


def test_rotation_encrypts_all_credentials_again_and_deletes_the_old_key(lab: Cluster, key: PrivateKey) -> None:
    before = credentials.save(lab, credentials.KEY, key)
    out = StringIO()
    call_command("rotatekeys", stdout=out)
    after = Credential.objects.get()
    assert (before.key_id != after.key_id, bytes(before.ciphertext) != bytes(after.ciphertext)) == (True, True)
    assert [key.id for key in keyring.read_keys()] == [after.key_id]
    assert credentials.decrypt(lab, credentials.KEY) == key.text
    assert key.text not in out.getvalue()
    assert before.created_at == after.created_at


def test_old_keys_can_be_kept_for_a_backup(lab: Cluster, key: PrivateKey) -> None:
    old = credentials.save(lab, credentials.KEY, key).key_id
    call_command("rotatekeys", "--keep-old", stdout=StringIO())
    assert old in {key.id for key in keyring.read_keys()}


def test_rotation_keeps_unreadable_credentials_and_reports_them(lab: Cluster, key: PrivateKey, keys_file: Path) -> None:
    lost = credentials.save(lab, credentials.KEY, key)
    keys_file.unlink()
    credentials.save(lab, credentials.JUMP_KEY, key)
    err = StringIO()
    with pytest.raises(CommandError):
        call_command("rotatekeys", stdout=StringIO(), stderr=err)
    assert lost.key_id in err.getvalue()
    assert bytes(Credential.objects.get(pk=lost.pk).ciphertext) == bytes(lost.ciphertext)
    assert credentials.decrypt(lab, credentials.JUMP_KEY) == key.text
