"""Tests whether the console's account may use libvirt on a node."""

from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clusters.contract.ssh.errors import ProgramFailed
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import Message, say

CHECK = "check-libvirt"
DEADLINE_SECONDS = 8.0


async def libvirt_answers(transport: Transport) -> Message:
    """Return a message with the number of guests on the node. Raises TransportError."""
    argv = (*VIRSH_READ, "list", "--all", "--name")
    finished = await transport.run(argv, DEADLINE_SECONDS)
    if finished.code:
        lines = [line for line in finished.err.splitlines() if line.strip()]
        reason = lines[-1][:300] if lines else ""
        raise ProgramFailed(transport.node, program="virsh", exit=finished.code, reason=reason)
    return say("check-guests", count=len(finished.out.split()))
