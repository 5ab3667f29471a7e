"""Gives a person of the directory an account with the rights of the groups."""

from collections.abc import Mapping
from datetime import datetime

from django.contrib.auth.models import User

from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory.searches import Person
from clusters.access import company_accounts


def mappable(groups: Mapping[str, str]) -> list[str]:
    """Return all values by which these groups can be mapped: distinguished names and GUIDs."""
    return [value for value in (*groups, *groups.values()) if value]


def admit(directory: Directory, person: Person, groups: Mapping[str, str], now: datetime) -> User:
    """Create or update the person's user. Raises NoMappedGroup."""
    return company_accounts.admit(directory.source, person.identifier, person.name, person.email, mappable(groups), now)
