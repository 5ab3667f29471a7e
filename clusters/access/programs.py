"""Creates and changes programs: accounts that cannot sign in, and only use tokens."""

from collections.abc import Mapping
from functools import partial

from django.contrib.auth.models import AbstractBaseUser, User
from django.db import transaction

from clusters.ledger import notify
from clusters.models import Grant, Program


def is_program(user: AbstractBaseUser) -> bool:
    """Return whether the account belongs to a program."""
    return Program.objects.filter(pk=user.pk).exists()


@transaction.atomic
def save(program: Program | None, name: str, description: str, tiers: Mapping[int, int | None]) -> Program:
    """Change the program, or create one. `tiers` has its permission by cluster; None removes it, others stay."""
    program = program or Program(user=User.objects.create_user(name))  # without a password
    program.user.username = name
    program.description = description
    program.user.save(update_fields=["username"])
    program.save()
    for cluster_id, tier in tiers.items():
        _grant(program.user, cluster_id, tier)
    return program


def delete(program: Program) -> None:
    """Delete the account with its permissions and tokens. Operations keep its name."""
    program.user.delete()


def _grant(user: User, cluster_id: int, tier: int | None) -> None:
    if tier is None:
        Grant.objects.filter(user=user, cluster_id=cluster_id).delete()
    else:
        Grant.objects.update_or_create(user=user, cluster_id=cluster_id, defaults={"tier": tier})
    transaction.on_commit(partial(notify.permissions_changed_from_thread, cluster_id))
