"""Recognizes accounts that probably belong to one person, who has signed in in two ways."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

NUMBERED = re.compile(r"(.+)-(?:[2-9]|[1-9]\d+)")
"""The name that a company account gets if its own is in use: see `company_names.user_names`."""


@dataclass(frozen=True, slots=True)
class Account:
    """`proxy_name` is the name that a proxy passes for it."""

    number: int
    name: str
    email: str = ""
    is_of_company: bool = False
    proxy_name: str = ""


def shared_by_one_person(accounts: Iterable[Account]) -> list[tuple[Account, ...]]:
    """Return the groups of accounts that have a name or an email address in common, in any letter case.

    An email address may be the name of another account, and the company account "anna-2" belongs to "anna".
    """
    listed = list(accounts)
    by_mark = defaultdict[str, dict[Account, None]](dict)
    for account in listed:
        for text in filter(None, map(_plain, (account.name, account.email, account.proxy_name))):
            by_mark[text][account] = None
    for account in listed:
        numbered = NUMBERED.fullmatch(_plain(account.name)) if account.is_of_company else None
        if numbered and numbered[1] in by_mark:
            by_mark[numbered[1]][account] = None
    groups = (tuple(sorted(group, key=lambda account: account.number)) for group in by_mark.values())
    return [group for group in dict.fromkeys(groups) if len(group) > 1]


def _plain(text: str) -> str:
    return unicodedata.normalize("NFKC", text).strip().casefold()
