"""Tests settings of a directory step by step, up to the rights that a person would get. Nothing is stored."""

import socket
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from django.contrib.auth.models import User
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.debug import sensitive_variables

from clustermgr.accounts.domain.directories import Server, parse_server
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services import given_rights
from clustermgr.accounts.services.directory import accounts, certificates, restrictions, searches
from clustermgr.accounts.services.directory.connection import LIMIT_SECONDS, Connection
from clustermgr.accounts.services.directory.problems import DirectoryError, DirectoryProblem, explanation
from clustermgr.accounts.services.directory.searches import Person
from clustermgr.accounts.services.right_words import right_text
from clusters.access import company_accounts
from clusters.models import CompanyAccount
from clusters.presenters.words.states import StateMark


class StepName(StrEnum):
    """The steps, in their order."""

    CONNECT = "connect"
    CERTIFICATE = "certificate"
    SEARCH_ACCOUNT = "search-account"
    PERSON = "person"
    GROUPS = "groups"
    RIGHTS = "rights"


@dataclass(frozen=True, slots=True)
class DirectoryTestStep:
    """The result of a step. `passed` is None if it was not tested. `groups` are names with their rights."""

    name: StepName
    passed: bool | None
    text: str = ""
    lines: tuple[str, ...] = ()
    groups: tuple[tuple[str, list[str]], ...] = ()
    warnings: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        return {
            StepName.CONNECT: _("Connection"),
            StepName.CERTIFICATE: _("Certificate"),
            StepName.SEARCH_ACCOUNT: _("Search account"),
            StepName.PERSON: _("Person"),
            StepName.GROUPS: _("Groups"),
            StepName.RIGHTS: _("Resulting rights"),
        }[self.name]

    @property
    def mark(self) -> StateMark:
        if self.passed is None:
            return StateMark("off", "calm", _("Not tested"))
        if self.passed and self.warnings:
            return StateMark("warn", "warn", _("Warning"))
        return StateMark("good", "good", _("Passed")) if self.passed else StateMark("crit", "crit", _("Failed"))


@sensitive_variables()
def run(directory: Directory, password: str, name: str, now: datetime) -> dict[str, list[DirectoryTestStep]]:
    """Return all steps for each server. Without a name, the steps about a person are not tested."""
    results = {}
    for address in directory.servers:
        steps: list[DirectoryTestStep] = []
        try:
            for step in _steps(parse_server(address), directory, password, name, now):
                steps.append(step)  # noqa: PERF402 (the steps before an error are kept)
        except DirectoryError as error:
            steps.append(DirectoryTestStep(list(StepName)[len(steps)], False, explanation(error.problem, error.detail)))
        results[address] = steps + [DirectoryTestStep(later, None) for later in list(StepName)[len(steps) :]]
    return results


@sensitive_variables()
def _steps(
    server: Server, directory: Directory, password: str, name: str, now: datetime
) -> Iterator[DirectoryTestStep]:
    try:
        plain = socket.create_connection((server.host.strip("[]"), server.port), LIMIT_SECONDS)
    except (OSError, UnicodeError) as error:
        yield DirectoryTestStep(StepName.CONNECT, False, _connection_error(error, server))
        return
    with plain:
        yield DirectoryTestStep(StepName.CONNECT, True, _("Port %(port)s accepts connections.") % {"port": server.port})
        is_trusted, text = certificates.examine(plain, server, directory.ca_certificate)
    yield DirectoryTestStep(StepName.CERTIFICATE, is_trusted, text)
    if not is_trusted:
        return
    with Connection(server, directory.ca_certificate) as connection:
        connection.use_search_account(directory.search_account, password)
        for base in filter(None, (directory.base, directory.group_base)):
            connection.read(base)
        yield DirectoryTestStep(
            StepName.SEARCH_ACCOUNT, True, _("The search account is signed in and can read the search base.")
        )
        if name:
            yield from _person_steps(connection, directory, name, now)


def _connection_error(error: Exception, server: Server) -> str:
    values = {"host": server.host, "port": server.port}
    if isinstance(error, socket.gaierror | UnicodeError):
        return _("DNS does not know the name %(host)s.") % values
    if isinstance(error, TimeoutError):
        return explanation(DirectoryProblem.NO_RESPONSE, "")
    return _("%(host)s accepts no connections on port %(port)s. Check the address and the firewall.") % values


def _person_steps(
    connection: Connection, directory: Directory, name: str, now: datetime
) -> Iterator[DirectoryTestStep]:
    people = searches.by_name(connection, directory, name, now)
    found = tuple(person.distinguished_name for person in people)
    if refusal := _person_refusal(people):
        yield DirectoryTestStep(StepName.PERSON, False, refusal, found)
        return
    text = _("One person has this name.")
    if User.objects.filter(username=name, company_account=None).exists():
        text = _("A local account has this name, too. This person must add the domain to the name when signing in.")
    own = restrictions.of(connection, directory, people[0])
    yield DirectoryTestStep(StepName.PERSON, True, text, found, warnings=own.obstacles + own.limits)
    groups = searches.groups_of(connection, directory, people[0])
    text = ngettext("Member of %(count)s group.", "Member of %(count)s groups.", len(groups)) % {"count": len(groups)}
    yield DirectoryTestStep(StepName.GROUPS, bool(groups), text, tuple(sorted(groups)))
    if own.obstacles:
        yield DirectoryTestStep(
            StepName.RIGHTS, False, _("This person cannot sign in, because the domain refuses the password.")
        )
    else:
        yield _rights_step(directory, people[0], accounts.mappable(groups), now)


def _person_refusal(people: list[Person]) -> str:
    if not people:
        return _("No person below the search base has this name. Check the name, the base and the kind of directory.")
    if len(people) > 1:
        return _("Several people have this name, so none of them can sign in with it.")
    return _("This account is disabled or has expired.") if people[0].is_disabled else ""


def _rights_step(directory: Directory, person: Person, groups: list[str], now: datetime) -> DirectoryTestStep:
    rights = company_accounts.resulting_rights(directory.source, groups)
    if not rights.groups:
        text = _("None of these groups is mapped to a group of the console, so this person cannot sign in yet.")
        return DirectoryTestStep(StepName.RIGHTS, False, text)
    known = CompanyAccount.objects.filter(source=directory.source, identifier=person.identifier)
    if known.filter(user__is_active=False, disabled_by_removal=False).exists():
        return DirectoryTestStep(
            StepName.RIGHTS, False, _("An administrator has disabled this person's account in the console.")
        )
    if rights.is_superuser:
        text = _("This person can sign in as an administrator of the console, with all rights.")
    else:
        text = _("This person can sign in, and gets these groups of the console:")
    given = tuple(
        (group.name, [right_text(right) for right in given_rights.rights_of(group) if right.is_valid(now)])
        for group in rights.groups
    )
    return DirectoryTestStep(StepName.RIGHTS, True, text, groups=given)
