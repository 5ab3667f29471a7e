"""Says why a shared volume is in redirected access, if that is a fault."""

from collections import defaultdict

from clusters.domain.items import Disk, VolumeAccess
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.state import State
from clusters.domain.states import REDIRECTED_ACCESS, REDIRECTED_BY_DESIGN, DiskState

BY_USER = "UserRequest"
BY_REASON = {
    "IncompatibleFileSystemFilter": say("incident-redirected-file-filter"),
    "IncompatibleVolumeFilter": say("incident-redirected-volume-filter"),
    "BitLockerInitializing": say("incident-redirected-bitlocker"),
}
"""The summaries for the other reasons that Windows gives, the most lasting first."""


def redirect_summary(disk: Disk, state: State) -> Message:
    """Return why nodes do not use their own path. A redirection by a user or by design is no fault: NOTHING."""
    if disk.state is not DiskState.REDIRECTED:
        return NOTHING
    nodes = defaultdict[str, list[str]](list)
    for access in state.all(VolumeAccess):
        is_fault = access.reason != BY_USER and access.reason not in REDIRECTED_BY_DESIGN
        if access.disk == disk.id and access.state in REDIRECTED_ACCESS and is_fault:
            nodes[access.reason].append(access.node)
    if NO_PATH in nodes:
        # Only this summary has `nodes`, by which the volumes of one lost path are shown together.
        return say("incident-volume-redirected", nodes=", ".join(sorted(nodes[NO_PATH])))
    for reason, summary in BY_REASON.items():
        if reason in nodes:
            return summary
    return say("incident-redirected-no-reason") if nodes else NOTHING
