"""Finds out what the console's account may do, with calls that change nothing."""

import asyncio
from collections.abc import Callable
from enum import StrEnum

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.endpoint.roles import ACCOUNT_MARK, PROGRAMS_MARK
from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import CallRefused, RemotingError
from clustermgr.backends.windows.remoting.session import Session, short_session
from clusters.domain.messages import NOTHING, Message, say

LIMIT_SECONDS = 20
REFRESH_SECONDS = 300.0
RETRY_SECONDS = 30.0


class Rights(StrEnum):
    """The first three are the roles of the endpoint, the next two the access to the cluster without it."""

    READER = "reader"
    OPERATOR = "operator"
    OPERATOR_WITH_PROGRAMS = "operator-with-programs"
    READ_ACCESS = "read-access"
    FULL_ACCESS = "full-access"
    UNKNOWN = "unknown"


async def rights_in(session: Session, has_endpoint: bool) -> Rights:
    """Raises RemotingError."""
    if not has_endpoint:
        return await _access(session)
    if not await _has_command(session, "Set-WsfcProperty"):
        return Rights.READER
    return Rights.OPERATOR_WITH_PROGRAMS if await _has_command(session, PROGRAMS_MARK) else Rights.OPERATOR


async def _hops_refusal(session: Session, rights: Rights) -> Message:
    """Return why an operator's session in the endpoint cannot reach the other nodes, or NOTHING."""
    is_operator = rights in (Rights.OPERATOR, Rights.OPERATOR_WITH_PROGRAMS)
    return (
        say("report-needs-service-account")
        if is_operator and not await _has_command(session, ACCOUNT_MARK)
        else NOTHING
    )


async def _has_command(session: Session, name: str) -> bool:
    try:
        return bool(await session.call(("Get-Command", {"Name": name}), limit_s=LIMIT_SECONDS))
    except CallRefused as error:
        if error.error_id != "CommandNotFoundException":
            raise
        return False


async def _access(session: Session) -> Rights:
    """No cmdlet tells an account its access, but this one needs full access. It needs a shared volume, too."""
    try:
        volumes = await session.call(("Get-ClusterSharedVolumeState", {}), limit_s=LIMIT_SECONDS)
    except CallRefused as error:
        return Rights.READ_ACCESS if error.message.code == "windows-right-missing" else Rights.UNKNOWN
    return Rights.FULL_ACCESS if volumes else Rights.UNKNOWN


class KnownRights:
    """The rights as they were last found. A session keeps the role with which it began, so each test opens a new one.

    `hops_refusal` says why a node cannot reach the others for the console. `changed` is called when one is different.
    """

    def __init__(self, account: Account, changed: Callable[[], None]) -> None:
        self.rights = Rights.UNKNOWN
        self.hops_refusal = NOTHING if account.settings.endpoint else say("report-needs-endpoint")
        self._account = account
        self._changed = changed
        self._testing: asyncio.Task[None] | None = None
        self._due = 0.0

    def refresh(self, address: Address | None) -> None:
        """Begin a test on this node if one is due."""
        if address and clock.monotonic() >= self._due and (self._testing is None or self._testing.done()):
            self._testing = asyncio.create_task(self._test(address))

    async def wait(self, seconds: float) -> None:
        """Wait for a test in progress, if the rights are not known yet."""
        if self._testing and self.rights is Rights.UNKNOWN:
            await asyncio.wait([self._testing], timeout=seconds)

    async def close(self) -> None:
        testing = self._testing
        self._testing = None
        self._due = 0.0
        if testing:
            testing.cancel()
            await asyncio.gather(testing, return_exceptions=True)

    async def _test(self, address: Address) -> None:
        self._due = clock.monotonic() + RETRY_SECONDS
        try:
            async with short_session(address, self._account, defers_module=True) as session:
                has_endpoint = bool(self._account.settings.endpoint)
                found = await rights_in(session, has_endpoint)
                hops_refusal = await _hops_refusal(session, found) if has_endpoint else self.hops_refusal
        except RemotingError:
            return  # the reads of the cluster report why a node cannot be used
        if found is Rights.READ_ACCESS and self._account.settings.assumes_full_access:
            found = Rights.UNKNOWN  # Windows decides about each action
        self._due = clock.monotonic() + REFRESH_SECONDS
        if (found, hops_refusal) != (self.rights, self.hops_refusal):
            self.rights = found
            self.hops_refusal = hops_refusal
            self._changed()
