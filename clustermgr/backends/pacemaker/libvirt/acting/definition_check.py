"""Lets libvirt judge a definition before it is stored. A running machine would only notice at its next start.

Two drivers of libvirt are asked, and neither changes anything. The test driver runs inside `virsh`, and has the rules
for all hypervisors. The driver for QEMU adds its own when it builds a command line. Each also refuses some machines
that work: the first lacks features, and the second needs things of its host. A refusal therefore counts if the same
driver accepts the former definition, or if the other one refuses too.
"""

from collections.abc import Callable

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import read_definition, write_definition
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say

TEST_DRIVER = ("virsh", "--connect", "test:///default", "define", "/dev/stdin")
QEMU_DRIVER = (*hosts.VIRSH, "domxml-to-native", "qemu-argv", "--xml", "/dev/stdin")
DEADLINE_SECONDS = 30.0  # libvirt may first have to examine QEMU


async def require_accepted(text: str, host: Transport, before: str = "") -> None:
    """Raise Refused with the reason if libvirt refuses the definition. Raises Unreachable."""
    try:
        read_definition(text)
    except UnreadableOutput as unreadable:
        raise Refused(say("text-with-control-characters")) from unreadable
    reasons = []
    for argv, prepare in DRIVERS:
        reason = await _reason(argv, prepare(text), host)
        if reason and before and not await _reason(argv, prepare(before), host):
            raise Refused(say("definition-refused", reason=reason))
        reasons.append(reason)
    if all(reasons):
        raise Refused(say("definition-refused", reason=reasons[0]))


async def _reason(argv: tuple[str, ...], text: str, host: Transport) -> str:
    """Return why the driver refuses the definition, or ""."""
    finished = await hosts.run(host, argv, text, DEADLINE_SECONDS)
    if finished.code == 0:
        return ""
    errors = [line.removeprefix("error:").strip() for line in finished.err.splitlines() if line.startswith("error:")]
    return errors[-1] if errors else finished.err.strip() or f"rc {finished.code}"


def _for_test_driver(text: str) -> str:
    """Return the definition as a machine of the test driver, which has one with the name "test" already."""
    top = read_definition(text)
    top.set("type", "test")
    name = top.find("name")
    if name is not None and name.text == "test":
        name.text = "test-2"
    return write_definition(top)


DRIVERS: tuple[tuple[tuple[str, ...], Callable[[str], str]], ...] = (
    (TEST_DRIVER, _for_test_driver),
    (QEMU_DRIVER, str),
)
