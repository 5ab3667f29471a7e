"""Fetches the cluster log that Get-ClusterLog writes on a node."""

from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.remoting.file_parts import FilePart, receive_files
from clusters.contract.backend import Refused
from clusters.contract.log_sources import LogPart, Received
from clusters.domain.messages import say

FUNCTION = "Get-WsfcClusterLog"


class WindowsLogs:
    """A LogSource. Each node gets a session of its own."""

    def __init__(self, account: Account) -> None:
        self._account = account

    async def read(self, node: str, minutes: int, received: Received) -> None:
        settings = self._account.settings
        if (address := settings.address(node)) is None:
            raise Refused(say("logs-node-without-address", node=node))

        async def pass_on(part: FilePart) -> None:
            await received(LogPart(part.name, part.data, part.size))

        try:
            await receive_files(address, self._account, (FUNCTION, {"Minutes": minutes}), pass_on)
        except CallRefused as error:
            if error.error_id == "CommandNotFoundException" and FUNCTION in error.targets:
                raise Refused(say("logs-not-in-endpoint", node=node, user=settings.user)) from error
            raise

    async def close(self) -> None:
        """Do nothing: each session ends with its read."""
