"""The hash of local passwords."""

from django.contrib.auth.hashers import PBKDF2PasswordHasher


class PasswordHasher(PBKDF2PasswordHasher):
    """Django's hash, with the iterations of all released versions.

    Each release of Django raises them, and then replaces a stored hash at the next sign-in. That ends all other
    sessions of the user as if the password had changed, also one that shows a wall.
    """

    iterations = 1_000_000
