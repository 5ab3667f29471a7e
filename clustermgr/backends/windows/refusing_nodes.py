"""Reports refused logons, and tries them again. Open sessions continue meanwhile, so no read may notice a refusal."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from clustermgr.backends.windows.options import Address
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import RemotingError
from clustermgr.backends.windows.remoting.session import short_session
from clusters.contract.backend import LOGON_SOURCE, Source
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE

CHECK_SECONDS = 10.0  # `Logons` decides whether the password is sent


class RefusingNodes:
    def __init__(self, account: Account) -> None:
        self._account = account
        self._trying: asyncio.Task[None] | None = None

    def follow(self, state: State, sources: tuple[Source, ...]) -> tuple[Source, ...]:
        """Return the sources with one for the refusal, in place of those of the nodes that would repeat it."""
        logons = self._account.latest_logons
        if logons is None:
            return sources
        running = {node.name.casefold() for node in state.nodes() if node.state in IN_SERVICE}
        refusing = [
            address
            for address in self._account.settings.nodes
            if address.name.casefold() in running and (logons.is_refused or logons.is_refused_by(address))
        ]
        if not refusing:
            return sources
        if self._trying is None or self._trying.done():
            self._trying = asyncio.create_task(self._try_again(refusing))
        error = logons.error(", ".join(address.name for address in refusing)).message
        repeating = {f"node {address.name}".casefold() for address in refusing}
        others = (source for source in sources if source.name.casefold() not in repeating)
        return *others, Source(LOGON_SOURCE, None, error)

    async def close(self) -> None:
        if trying := self._trying:
            self._trying = None
            trying.cancel()
            await asyncio.gather(trying, return_exceptions=True)

    async def _try_again(self, addresses: Sequence[Address]) -> None:
        for address in addresses:
            await asyncio.sleep(CHECK_SECONDS)
            with suppress(RemotingError):
                async with short_session(address, self._account):
                    return
