"""Finds people with several accounts. Approval counts them as one person."""

from django.contrib.auth.models import User
from django.db.models import QuerySet

from clustermgr.approvals.domain import Account, shared_by_one_person

PROXY = "proxy"  # the source of its accounts, whose identifier is the name as it was typed


def are_one_person(first: int, second: int) -> bool:
    """Return whether two different accounts count as one person."""
    return bool(shared_by_one_person(_accounts(User.objects.filter(pk__in=(first, second)))))


def all_groups() -> list[tuple[Account, ...]]:
    """Return the accounts of each person who can sign in with more than one."""
    return shared_by_one_person(_accounts(User.objects.filter(is_active=True)))


def _accounts(users: QuerySet[User]) -> list[Account]:
    columns = ("pk", "username", "email", "company_account__source", "company_account__identifier")
    return [
        Account(number, name, email, is_of_company=bool(source), proxy_name=identifier if source == PROXY else "")
        for number, name, email, source, identifier in users.filter(program=None).order_by("pk").values_list(*columns)
    ]
