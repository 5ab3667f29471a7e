"""The screen of a machine is reached on the loopback address of its host, through the SSH server of that host."""

import pytest

from clustermgr.backends.pacemaker.libvirt.screens import open_screen, vnc_port
from clusters.contract.backend import Refused
from clusters.contract.ssh.errors import ForwardingForbidden, NotReached
from clusters.contract.ssh.transport import Finished, Local
from clusters.domain.items import Node
from clusters.domain.state import State
from tests.backends.pacemaker.openssh_server import needs_sshd, real_sshd
from tests.support.vnc_server import vnc_server
from vms.domain.items import VirtualMachine

STATE = State.of([Node("1", "node1"), VirtualMachine("vm1", "web", "vm1", uuid="0f-1", owner="1")])
DEFINITION = "<domain><devices><graphics type='spice' port='1'/><graphics type='vnc' port='{}'/></devices></domain>"


class Host(Local):
    """This computer, with one machine in libvirt."""

    def __init__(self, definition: str) -> None:
        super().__init__("node1")
        self.definition = definition

    async def run(self, argv, deadline_s, stdin=""):
        found = argv[-3:] == ("dumpxml", "--domain", "0f-1") and self.definition
        return Finished(0, self.definition, "") if found else Finished(1, "", "failed to get domain")


async def test_the_console_connects_to_the_display_of_the_running_machine():
    async with vnc_server() as vnc:
        stream = await open_screen("vm1", STATE, {"node1": Host(DEFINITION.format(vnc.port))})
        assert await stream.read() == b"RFB 003.008\n"
        await stream.write(b"RFB 003.008\n")
        assert await stream.read() == b"\x01\x01"
        stream.close()
        assert await stream.read() == b""


@pytest.mark.parametrize(
    ("definition", "reason"),
    [("", "screen-not-on-node"), (DEFINITION.format(-1), "screen-without-vnc"), ("<domain", "screen-without-vnc")],
)
async def test_without_a_display_the_reason_is_given(definition, reason):
    with pytest.raises(Refused) as refused:
        await open_screen("vm1", STATE, {"node1": Host(definition)})
    assert refused.value.message.code == reason


def test_a_port_of_another_display_is_not_used():
    assert vnc_port("<domain><devices><graphics type='spice' port='5900'/></devices></domain>") is None


@needs_sshd
async def test_the_port_is_reached_through_ssh(tmp_path):
    async with vnc_server() as vnc, real_sshd(tmp_path) as ssh:
        stream = await ssh.open_port(vnc.port)
        assert await stream.read() == b"RFB 003.008\n"
        stream.close()
        with pytest.raises(NotReached):
            await ssh.open_port(1)


@needs_sshd
async def test_a_server_without_forwarding_is_named_as_the_cause(tmp_path):
    async with vnc_server() as vnc, real_sshd(tmp_path, "AllowTcpForwarding no\n") as ssh:
        with pytest.raises(ForwardingForbidden):
            await ssh.open_port(vnc.port)
