"""Checks all people of the directory every two minutes, so that a removal there ends their access here."""

import asyncio
import logging
from datetime import datetime, timedelta
from threading import Event

from django.utils import timezone

from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory import accounts, configuration, searches
from clustermgr.accounts.services.directory.connection import Connection, connect
from clustermgr.accounts.services.directory.problems import DirectoryError, DirectoryProblem
from clusters.access import company_accounts
from clusters.access.company_accounts import NoMappedGroup
from clusters.audit.origin import working_as
from clusters.domain.audit.events import Way
from clusters.domain.times import pauses
from clusters.ledger.database.faults import is_outage
from clusters.ledger.database.threads import in_database_thread
from clusters.models import CompanyAccount
from clusters.workers.claims import Claims
from clusters.workers.loop import repeat

INTERVAL = timedelta(minutes=2)  # leaves time for a second check within five minutes if a process dies
POLL_SECONDS = 5.0
CLAIMS = Claims(Directory.objects.all(), marks=("claimed_at",))

log = logging.getLogger(__name__)


class DirectoryWorker:
    """The checks of one process."""

    async def run(self) -> None:
        """Do the check whenever it is due and no other process has begun it, until cancelled."""
        failure = "the people of the directory could not be checked"
        await repeat(self._step, seconds=POLL_SECONDS, first_pause=POLL_SECONDS, log=log, failure=failure)

    async def _step(self) -> None:
        stop = Event()
        check = asyncio.ensure_future(in_database_thread(check_if_due, stop))
        try:
            await asyncio.shield(check)
        except asyncio.CancelledError:
            stop.set()
            await asyncio.gather(check, return_exceptions=True)
            raise


def check_if_due(stop: Event | None = None) -> bool:
    """Check everybody, and return whether this process did so."""
    directory = configuration.current()
    now = timezone.now()
    if directory is None or (directory.claimed_at and not pauses.is_over(INTERVAL, directory.claimed_at, now)):
        return False
    if not CLAIMS.take(directory, claimed_at=timezone.now()):
        return False
    with working_as(Way.DIRECTORY):
        try:
            error = _check_all(directory, stop or Event())
        except DirectoryError as failure:
            error = failure
        except _Interrupted:
            CLAIMS.store(directory, claimed_at=None)
            return False
        if error:
            log.warning("the people of the directory could not be checked: %s", error)
            _end_unconfirmed(directory, timezone.now())
    problem, detail = (error.problem, error.detail) if error else ("", "")
    CLAIMS.store(directory, checked_at=timezone.now(), problem=problem, problem_detail=detail)
    return True


class _Interrupted(Exception):
    """The process ends, the settings have changed, or another process has taken over."""


def _check_all(directory: Directory, stop: Event) -> DirectoryError | None:
    """Return the last error about a single person. Raises DirectoryError if no server works."""
    password = configuration.search_password()
    failure = None
    connection = connect(directory, password)
    try:
        # Also removed people, so that their tokens work again when they are back.
        for account in CompanyAccount.objects.filter(source=directory.source).order_by("checked_at"):
            if stop.is_set() or not CLAIMS.store(directory, claimed_at=timezone.now()):
                raise _Interrupted
            try:
                _check(connection, directory, account)
            except DirectoryError as error:
                failure = error
                broken = connection
                connection = connect(directory, password)
                broken.close()
            except Exception as error:  # one person must not keep all others from being checked
                if is_outage(error):  # no fault of the directory
                    raise
                log.exception("the account %s could not be checked", account)
                failure = DirectoryError(DirectoryProblem.FAILED, type(error).__name__)
    finally:
        connection.close()
    return failure


def _check(connection: Connection, directory: Directory, account: CompanyAccount) -> None:
    now = timezone.now()
    people = searches.by_identifier(connection, directory, account.identifier, now)
    if len(people) != 1 or people[0].is_disabled:
        company_accounts.remove(account, now, "disabled" if people else "removed")
        return
    try:
        accounts.admit(directory, people[0], searches.groups_of(connection, directory, people[0]), now)
    except NoMappedGroup:
        return  # the access has been removed


def _end_unconfirmed(directory: Directory, now: datetime) -> None:
    """End the access of people whom the directory has not confirmed for too long."""
    allowed = pauses.begun(timedelta(minutes=directory.outage_minutes), now)
    people = CompanyAccount.objects.filter(source=directory.source, user__is_active=True)
    for account in people.exclude(checked_at__range=allowed):
        company_accounts.remove(account, now, "directory-unavailable")
