"""Tests whether the console's account may start and stop the Cluster service, without doing so."""

from contextlib import suppress

from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.ssh.errors import ProgramForbidden, ProgramMissing
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say

SERVICE_CHECK = "check-service"
DEADLINE_SECONDS = 8.0
MAY_MANAGE_UNITS = '[ "$(id -u)" = 0 ] || pkcheck --action-id org.freedesktop.systemd1.manage-units --process $$'


async def service_is_manageable(host: Transport) -> AccessFinding:
    """polkit does not let an account ask about single units, so a refusal proves nothing. Raises TransportError."""
    with suppress(ProgramMissing, ProgramForbidden):  # pkcheck also exits with their codes if polkit does not run
        if (await host.run(("sh", "-c", MAY_MANAGE_UNITS), DEADLINE_SECONDS)).code == 0:
            return AccessFinding(SERVICE_CHECK, AccessVerdict.WELL)
    return AccessFinding(SERVICE_CHECK, AccessVerdict.SKIPPED, say("check-service-needs-right"))
