"""Checks passwords at the directory, after Django has tried the local ones."""

import logging
import re
from typing import Any

from django.contrib.auth.backends import BaseBackend
from django.contrib.auth.models import User
from django.core.exceptions import ValidationError
from django.db import connection as database
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables

from clusters.access.company_accounts import NoMappedGroup, SourceUnavailable
from clusters.audit.origin import working_as
from clusters.audit.refusals import record_refused_sign_in
from clusters.domain.audit_events import Way
from clusters.models import CompanyAccount, Directory
from clusters.people.directory import accounts, configuration, searches
from clusters.people.directory.connection import connect
from clusters.people.directory.problems import DirectoryError

PASSWORD_EXPIRED = re.compile(r"\bdata (532|773)\b")  # Active Directory says this only if the password is right

log = logging.getLogger(__name__)


class DirectoryBackend(BaseBackend):
    """Only checks passwords. Django's own backend reads the users of sessions."""

    @sensitive_variables()
    def authenticate(
        self, request: HttpRequest | None, username: str | None = None, password: str | None = None, **also: Any
    ) -> User | None:
        """Return the user, or None for a wrong name or password. Raises SourceUnavailable.

        At a sign-in, raises ValidationError with the reason if the password is right but does not give access.
        """
        directory = configuration.current()
        if directory is None or not username or not password:
            return None
        # Passwords of local accounts never go to the directory, and wrong ones are counted also while it is down.
        if User.objects.filter(username=username, company_account=None).exists():
            return None
        confirming = _signed_in_account(request, directory, username)
        try:
            return _check(directory, username, password, confirming)
        except DirectoryError as error:
            log.warning("the directory cannot check a password: %s", error)
            record_refused_sign_in(username, "the directory does not respond")
            text = _("The directory does not respond, so your password could not be checked. Try again later.")
            raise SourceUnavailable(text) from error
        except ValidationError:
            if confirming:
                return None
            raise


def _signed_in_account(request: HttpRequest | None, directory: Directory, name: str) -> CompanyAccount | None:
    """Return the account of a person who confirms the password. In the directory, its name can be another."""
    user = getattr(request, "user", None)
    if user is None or user.get_username() != name:
        return None
    return CompanyAccount.objects.filter(user_id=user.pk, source=directory.source).first()


@sensitive_variables()
def _check(directory: Directory, name: str, password: str, confirming: CompanyAccount | None) -> User | None:
    now, search_password = timezone.now(), configuration.search_password()
    if database.vendor != "sqlite" and not database.in_atomic_block:
        database.close()  # people who wait for a directory that hangs must not use up the pool
    with connect(directory, search_password) as connection:
        if confirming:
            people = searches.by_identifier(connection, directory, confirming.identifier, now)
        else:
            people = searches.by_name(connection, directory, name, now)
        if len(people) > 1:
            log.warning("sign-in refused: one name fits %s", [person.distinguished_name for person in people[:5]])
        if len(people) != 1 or people[0].is_disabled:
            return None
        groups = searches.groups_of(connection, directory, people[0])
        refusal = connection.refusal(people[0].distinguished_name, password)  # last: it ends the search account's use
    if PASSWORD_EXPIRED.search(refusal):
        _record_refusal(directory, people[0], "the password has expired in the directory")
        raise ValidationError(_("Your company password has expired. Change it, then sign in again."))
    if refusal:
        return None
    try:
        with working_as(Way.DIRECTORY):
            user = accounts.admit(directory, people[0], groups, now)
    except NoMappedGroup as error:
        _record_refusal(directory, people[0], "no mapped group")
        text = _("None of your groups has access to this console. Ask an administrator of the console for access.")
        raise ValidationError(text) from error
    return user if user.is_active else None


def _record_refusal(directory: Directory, person: searches.Person, reason: str) -> None:
    """Record it for the person's own account, because a local account can have the same name."""
    accounts_here = CompanyAccount.objects.filter(source=directory.source, identifier=person.identifier)
    name = accounts_here.values_list("user__username", flat=True).first() or ""
    record_refused_sign_in(name, f"{reason}: {person.distinguished_name}")
