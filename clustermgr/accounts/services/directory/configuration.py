"""Reads, stores and removes the settings of the directory."""

from datetime import datetime
from importlib.util import find_spec

from django.contrib.auth.models import AbstractBaseUser
from django.db import transaction
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory.problems import DirectoryError, DirectoryProblem
from clustermgr.accounts.services.sso_methods import SsoMethod
from clusters.access import company_accounts
from clusters.audit.recording import record
from clusters.credentials import keyring, stored_secrets
from clusters.domain.audit.events import AuditEvent

STORED_AS = "directory-search-account"


def is_installed() -> bool:
    """Whether the optional packages are there."""
    return all(find_spec(name) for name in ("ldap", "django_auth_ldap"))


def current() -> Directory | None:
    """Return the directory, if one is connected."""
    return Directory.objects.filter(pk=Directory.ONLY_ID).first()


def search_password() -> str:
    """Return the password of the search account. Raises DirectoryError."""
    try:
        return stored_secrets.read(STORED_AS)
    except keyring.UnreadableSecret as unreadable:
        raise DirectoryError(DirectoryProblem.UNREADABLE) from unreadable


@sensitive_variables()
@transaction.atomic
def save(directory: Directory, password: str, by: AbstractBaseUser | None) -> None:
    """Store the settings, and have all people checked with them. An empty password keeps the stored one."""
    before = current()
    directory.pk = Directory.ONLY_ID
    directory.claimed_at = directory.checked_at = None
    directory.problem = directory.problem_detail = ""
    directory.save()
    if password:
        stored_secrets.save(STORED_AS, password)
    record(
        AuditEvent.SETTING_CHANGED,
        by,
        f"directory {directory.name}",
        change="changed" if before else "added",
        kind=directory.kind,
        servers=directory.servers,
        search_account=directory.search_account,
        base=directory.base,
        group_base=directory.group_base,
        outage_minutes=directory.outage_minutes,
        certificate_changed=directory.ca_certificate != (before.ca_certificate if before else ""),
        password_entered=bool(password),
    )


@transaction.atomic
def remove(directory: Directory, by: AbstractBaseUser | None, now: datetime) -> None:
    """Delete the settings and the mapped groups, and end the access of all people of the directory."""
    record(AuditEvent.SETTING_CHANGED, by, f"directory {directory.name}", change="removed")
    company_accounts.remove_source(directory.source, now)
    stored_secrets.delete(STORED_AS)
    directory.delete()


METHOD = SsoMethod(is_configured=lambda: current() is not None)
