"""Connects to the nodes of a draft: without a logon, to find the members, and to test each of them."""

from contextlib import suppress
from dataclasses import replace

from asgiref.sync import async_to_sync

from clustermgr.connections.forms.wizard import WINDOWS
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows import members
from clustermgr.connections.services.windows.duplicates import added_already
from clustermgr.connections.services.windows.passwords import logging_on
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.member_checks import MemberTests, PasswordRefused
from clusters.domain import codec
from clusters.domain.messages import Message, say
from clusters.operations import connections


def with_contacts(draft: WizardDraft) -> WizardDraft:
    """Return the draft with what its nodes respond now. Raises Refused."""
    return replace(draft, contacts=codec.encode(async_to_sync(_tests().contacts)(draft.options)))


def with_members(draft: WizardDraft) -> WizardDraft:
    """Log on, and return the draft with the members of the cluster. Raises PasswordRefused, BackendError."""
    with logging_on(draft) as secrets:
        found = async_to_sync(_tests().membership)(draft.options, secrets)
    return members.with_membership(draft, found)


def with_findings(draft: WizardDraft) -> WizardDraft:
    """Return the draft with the results of the tests. Raises Refused if they cannot begin."""
    with suppress(PasswordRefused), logging_on(draft) as secrets:
        report = async_to_sync(_tests().report)(draft.options, secrets)
        if report.is_password_refused:
            raise PasswordRefused(say("password-blocked"))
    twice = added_already(draft)
    warning = (AccessFinding("check-added-once", AccessVerdict.WARNING, twice),) if twice else ()
    return draft.with_findings({node: (*found, *warning) for node, found in report.findings.items()})


def kerberos_error() -> Message:
    """Return what must be installed before the console can use Kerberos, or NOTHING."""
    return _tests().kerberos_error()


def _tests() -> MemberTests:
    tests = connections.connection_tests(WINDOWS)
    assert isinstance(tests, MemberTests)
    return tests
