"""Keeps one local administrator, so that a directory or provider that is down cannot lock everybody out."""

from collections.abc import Collection

from django.contrib.auth.hashers import UNUSABLE_PASSWORD_PREFIX
from django.contrib.auth.models import User
from django.db import connection

from clusters.models import CompanyAccount, Program


def are_the_last(user_ids: Collection[int]) -> bool:
    """Whether no local administrator would remain without these users.

    Call this in the transaction of the change. It locks the administrators, so that two cannot remove each other.
    """
    local = (
        User.objects.filter(is_active=True, is_superuser=True)
        .exclude(password__startswith=UNUSABLE_PASSWORD_PREFIX)
        .exclude(pk__in=CompanyAccount.objects.values("user"))
        .exclude(pk__in=Program.objects.values("user"))
        .order_by("pk")
    )
    present = set((local.select_for_update() if connection.in_atomic_block else local).values_list("pk", flat=True))
    return bool(present) and present <= set(user_ids)
