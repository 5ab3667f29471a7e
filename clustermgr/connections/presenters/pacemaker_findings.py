"""The connection tests of Pacemaker nodes, with the commands that help."""

from shlex import quote

from clustermgr.connections.presenters import connection
from clustermgr.connections.presenters.findings import Checks
from clusters.domain.messages import Message

COMMANDS = {"check-volume-not-writable": "chown -- {user}:{group} {folder} && chmod 2775 -- {folder}"}
"""By message: the command that corrects the fault, in a shell of root."""
EXPLANATIONS = frozenset(
    {
        "account-in-haclient",
        "account-plain",
        "check-migration-not-allowed",
        "check-no-volumes",
        "check-disks-read-only",
        "check-disks-work",
    }
)


def _command(message: Message) -> str:
    return COMMANDS.get(message.code, "").format(**{name: quote(value) for name, value in message.params})


CHECKS = Checks(
    {check: title for check, (title, _passed) in connection.CHECKS.items()},
    _command,
    uses_powershell=False,
    explanations=EXPLANATIONS,
    needless=frozenset({"check-guests", "check-migration-works"}),
)
