"""A sign-in after an upgrade does not change the stored hash, which would end the user's other sessions."""

from django.contrib.auth.hashers import PBKDF2PasswordHasher
from django.contrib.auth.models import User

from clustermgr.settings import PASSWORD_HASHERS

RELEASED_ITERATIONS = 1_000_000  # of Django 5.2


def test_the_hash_of_a_released_version_stays(db, settings):
    settings.PASSWORD_HASHERS = PASSWORD_HASHERS
    stored = PBKDF2PasswordHasher().encode("a password of hers", "s" * 22, RELEASED_ITERATIONS)
    user = User.objects.create(username="erin", password=stored)
    assert user.check_password("a password of hers")
    assert User.objects.get().password == stored
