"""Passwords are stored like keys. One that was refused is not handed out until somebody saves a password again."""

from io import StringIO

import pytest
from asgiref.sync import async_to_sync
from django.core.management import call_command
from django.utils import timezone

from clusters.contract.backend import Refused
from clusters.credentials import of_clusters as credentials
from clusters.credentials.of_clusters import PASSWORD, Password
from clusters.credentials.stored_refusals import StoredRefusals
from clusters.domain.times.refused_logons import RefusedLogons
from clusters.models import Credential
from clusters.operations import services

SECRET = "Wachtwoord €1 "


@pytest.fixture
def stored(lab):
    credentials.save(lab, PASSWORD, Password(SECRET))
    return lab


def test_a_password_is_stored_encrypted_and_without_a_public_part(stored):
    (row,) = Credential.objects.values()
    assert (row["kind"], row["public"], row["fingerprint"]) == ("password", "", "")
    assert b"Wachtwoord" not in bytes(row["ciphertext"])
    assert credentials.decrypt(stored, PASSWORD) == SECRET
    assert "Wachtwoord" not in repr(Password(SECRET))


@pytest.mark.django_db(transaction=True)
def test_a_refused_password_is_not_handed_out_until_it_is_saved_again(stored):
    find = async_to_sync(credentials.secrets_of(stored))
    async_to_sync(credentials.amark_refused)(stored, PASSWORD, SECRET)
    with pytest.raises(Refused) as caught:
        find(PASSWORD)
    assert caught.value.message.code == credentials.first_error(stored).code == "password-blocked"
    credentials.save(stored, PASSWORD, Password(SECRET))
    assert find(PASSWORD) == SECRET


@pytest.mark.django_db(transaction=True)
def test_backends_share_the_refusals_and_an_accepted_logon_frees_the_password(stored):
    first, second = StoredRefusals(stored, PASSWORD), StoredRefusals(stored, PASSWORD)
    assert first.change(SECRET, lambda found: found.refused("n1", 1e9)) == RefusedLogons()
    assert (second.refusals(SECRET), second.refused_password()) == (RefusedLogons(1, 1e9, {"n1": (1, 1e9)}), SECRET)
    second.change(SECRET, lambda found: found.accepted("n2"))
    assert (list(first.refusals(SECRET).nodes), credentials.decrypt(stored, PASSWORD)) == (["n1"], SECRET)
    assert first.change("the former one", RefusedLogons.blamed) is None


def test_a_refusal_that_a_released_version_has_stored_still_counts(stored):
    Credential.objects.update(refused_at=timezone.now())
    assert credentials.refusals(stored, PASSWORD, SECRET).blames_password


def test_the_refusal_of_a_former_password_does_not_block_the_new_one(stored):
    credentials.mark_refused(stored, PASSWORD, "the former one")
    assert credentials.decrypt(stored, PASSWORD) == SECRET


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("first", "second", "password", "is_blocked"),
    [
        ("CORP\\console", "Console@corp.example", SECRET, True),
        ("CORP\\console", "CORP\\console", "the new one", False),
        ("CORP\\console", "CORP\\other", SECRET, False),
        (".\\admin", ".\\admin", SECRET, False),
        ("admin", "admin", SECRET, False),
    ],
)
def test_a_refusal_holds_for_all_clusters_with_that_domain_account(db, first, second, password, is_blocked):
    refusing, other = (
        services.add_cluster(slug, slug, "windows", {"user": user}) for slug, user in (("a", first), ("b", second))
    )
    credentials.save(refusing, PASSWORD, Password(SECRET))
    credentials.save(other, PASSWORD, Password(password))
    credentials.mark_refused(refusing, PASSWORD, SECRET)
    credentials.save(refusing, PASSWORD, Password("a third one"))
    assert bool(credentials.first_error(other)) is is_blocked
    credentials.save(refusing, PASSWORD, Password(SECRET))
    assert not credentials.first_error(other)


def test_a_refused_password_stays_refused_after_key_rotation(stored):
    credentials.mark_refused(stored, PASSWORD, SECRET)
    before = Credential.objects.get().key_id
    call_command("rotatekeys", stdout=StringIO())
    assert Credential.objects.get().key_id != before
    assert credentials.first_error(stored).code == "password-blocked"


def test_errors_about_a_password_do_not_speak_of_ssh_keys(stored, keys_file):
    Credential.objects.update(ciphertext=bytes(40))
    assert credentials.first_error(stored).code == "password-damaged"
    keys_file.unlink()
    assert credentials.first_error(stored).code == "password-key-lost"


def test_tests_do_not_get_a_password_that_only_another_scope_has_accepted(stored):
    credentials.change_refusals(stored, PASSWORD, SECRET, lambda found: found.refused("n2", 1e9, "n2"))
    for node, error in (("n1", "password-blocked"), ("n2", "")):
        credentials.change_refusals(stored, PASSWORD, SECRET, lambda found, node=node: found.accepted(node, node))
        assert credentials.first_error(stored).code == error
