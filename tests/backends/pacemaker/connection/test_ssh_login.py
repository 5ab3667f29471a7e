"""How the console signs in to a node: stored keys, the agent, host keys, a jump host. Each error has its own
message."""

import asyncio
import shutil
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from pathlib import Path

import asyncssh
import pytest
import pytest_asyncio

from clustermgr.backends.pacemaker.options import jump, transports
from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Refused
from clusters.contract.ssh.connection import AGENT_VARIABLE, error_text
from clusters.contract.ssh.errors import (
    AgentError,
    CredentialError,
    HostKeyChanged,
    HostKeyNotConfirmed,
    KeyRefused,
    NotReached,
    WrongHostKey,
)
from clusters.contract.ssh.transport import Finished, Ssh
from clusters.domain.messages import say
from tests.backends.pacemaker.ssh_node import HOST, USER, Node, pin, ssh_node

DEADLINE_SECONDS = 10.0


def create_folder(folder: Path) -> Path:
    folder.mkdir()
    return folder


@pytest_asyncio.fixture
async def node(tmp_path: Path) -> AsyncIterator[Node]:
    async with ssh_node(create_folder(tmp_path / "node")) as running:
        running.answers["true"] = Finished(0, "", "")
        yield running


@pytest_asyncio.fixture
async def jump_host(tmp_path: Path) -> AsyncIterator[Node]:
    async with ssh_node(create_folder(tmp_path / "gate")) as running:
        yield running


def secret_store(**texts: str) -> Secrets:
    """A store of keys, in memory."""

    async def secrets(name: str) -> str:
        if name not in texts:
            raise Refused(say("credential-key-lost", key="abc"))
        return texts[name]

    return secrets


def connect(node: Node, **options: object) -> Ssh:
    """Connect with a stored key; `options` change the connection."""
    secrets = secret_store(key=(node.folder / "id").read_text())
    given = {"user": USER, "credential": "key", "nodes": {"node1": node.options}, **options}
    (ssh,) = transports(given, secrets)
    assert isinstance(ssh, Ssh)
    return ssh


async def test_a_stored_key_signs_in(node: Node) -> None:
    ssh = connect(node)
    assert (await ssh.run(["true"], DEADLINE_SECONDS)).code == 0
    await ssh.close()


async def test_a_stored_key_that_cannot_be_decrypted_is_an_error(node: Node) -> None:
    with pytest.raises(CredentialError) as caught:
        await connect(node, credential="other").run(["true"], DEADLINE_SECONDS)
    assert caught.value.message == say("credential-key-lost", key="abc")
    assert node.logins == 0


async def test_an_unauthorized_key_is_not_tried_again(node: Node) -> None:
    (node.folder / "id").write_text(asyncssh.generate_private_key("ssh-ed25519").export_private_key().decode())
    ssh = connect(node)
    with pytest.raises(KeyRefused) as first:
        await ssh.run(["true"], DEADLINE_SECONDS)
    with pytest.raises(KeyRefused) as second:
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert first.value is second.value


async def test_a_changed_host_key_is_an_error_with_both_fingerprints(node: Node) -> None:
    shown = asyncssh.import_public_key(node.host_key).get_fingerprint()
    other = asyncssh.generate_private_key("ssh-ed25519")
    pin(node, other)
    with pytest.raises(HostKeyChanged) as caught:
        await connect(node).run(["true"], DEADLINE_SECONDS)
    assert dict(caught.value.message.params) == {"node": "node1", "old": other.get_fingerprint(), "new": shown}
    assert node.logins == 0


async def test_a_host_key_of_another_type_is_an_error(node: Node) -> None:
    pin(node, asyncssh.generate_private_key("ecdsa-sha2-nistp256"))
    with pytest.raises(HostKeyChanged):
        await connect(node).run(["true"], DEADLINE_SECONDS)
    assert node.logins == 0


async def test_a_host_key_of_another_type_than_in_the_file_is_an_error(node, tmp_path):
    file = tmp_path / "known"
    file.write_bytes(b"* " + asyncssh.generate_private_key("ecdsa-sha2-nistp256").export_public_key())
    ssh = connect(node, known_hosts_file=str(file), nodes={"node1": {**node.options, "host_key": ""}})
    with pytest.raises(WrongHostKey):
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert node.logins == 0


@pytest.mark.parametrize("pinned", ["", "nonsense"])
async def test_a_node_without_a_confirmed_host_key_is_not_used(node: Node, pinned: str) -> None:
    ssh = connect(node, nodes={"node1": {**node.options, "host_key": pinned}})
    with pytest.raises(HostKeyNotConfirmed):
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert node.logins == 0


async def test_the_host_key_is_read_without_signing_in(node: Node) -> None:
    ssh = connect(node, credential="other", nodes={"node1": {**node.options, "host_key": ""}})
    assert (await ssh.host_key()).get_fingerprint() == asyncssh.import_public_key(node.host_key).get_fingerprint()
    assert node.logins == 0


async def test_an_unreachable_node_has_no_host_key(node: Node) -> None:
    with pytest.raises(NotReached):
        await connect(node, nodes={"node1": {**node.options, "port": 1}}).host_key()


async def test_a_jump_host_can_have_its_own_key(node: Node, jump_host: Node) -> None:
    secrets = secret_store(key=(node.folder / "id").read_text(), gate=(jump_host.folder / "id").read_text())
    options = {"user": USER, "credential": "key", "jump": {**jump_host.options, "credential": "gate"}}
    one, other = transports({**options, "nodes": {"node1": node.options, "node2": node.options}}, secrets)
    for server in (one, other):
        assert (await server.run(["true"], DEADLINE_SECONDS)).code == 0
    assert jump_host.forwarded == [(HOST, node.port)] * 2
    assert jump_host.logins == 1
    await one.close()
    assert (await other.run(["true"], DEADLINE_SECONDS)).code == 0
    assert jump_host.logins == 1
    await other.close()


async def test_a_jump_host_with_a_changed_host_key_is_not_used(node: Node, jump_host: Node) -> None:
    pin(jump_host, asyncssh.generate_private_key("ssh-ed25519"))
    ssh = connect(node, jump=jump_host.options)
    with pytest.raises(HostKeyChanged) as caught:
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert dict(caught.value.message.params)["node"] == HOST
    assert jump_host.forwarded == []


async def test_a_jump_host_that_is_missing_in_known_hosts_is_not_used(node: Node, jump_host: Node) -> None:
    options = {name: value for name, value in jump_host.options.items() if name != "host_key"}
    connection = jump(
        {"user": USER, "credential": "key", "known_hosts_file": str(node.folder / "known_hosts"), "jump": options}
    )
    assert connection
    with pytest.raises((WrongHostKey, CredentialError)):
        await connection.open()


async def test_a_node_that_the_jump_host_does_not_reach_is_unreachable(node: Node, jump_host: Node) -> None:
    secrets = secret_store(key=(jump_host.folder / "id").read_text())
    options = {"user": USER, "credential": "key", "jump": jump_host.options}
    (ssh,) = transports({**options, "nodes": {"node1": {**node.options, "port": 1}}}, secrets)
    with pytest.raises(NotReached) as caught:
        await ssh.run(["true"], DEADLINE_SECONDS)
    assert dict(caught.value.message.params)["node"] == "node1"
    await ssh.close()


async def test_signing_in_with_the_agent_fails_without_an_agent(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv(AGENT_VARIABLE, raising=False)
    with pytest.raises(AgentError):
        await connect(node, credential="", agent=True).run(["true"], DEADLINE_SECONDS)


@pytest.mark.skipif(not shutil.which("ssh-agent"), reason="there is no ssh-agent here")
async def test_a_key_of_the_agent_signs_in(node: Node, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    socket = tmp_path / "agent"
    async with AsyncExitStack() as stack:
        agent = await asyncio.create_subprocess_exec(
            "ssh-agent", "-D", "-a", str(socket), stdout=asyncio.subprocess.PIPE
        )
        stack.push_async_callback(agent.wait)
        stack.callback(agent.terminate)
        assert agent.stdout
        await agent.stdout.readline()
        monkeypatch.setenv(AGENT_VARIABLE, str(socket))
        ssh = connect(node, credential="", agent=True)
        with pytest.raises(AgentError):
            await ssh.run(["true"], DEADLINE_SECONDS)
        async with asyncssh.connect_agent(str(socket)) as client:
            await client.add_keys([str(node.folder / "id")])
        assert (await ssh.run(["true"], DEADLINE_SECONDS)).code == 0
        await ssh.close()


def test_connection_errors_have_the_message_of_the_system() -> None:
    assert error_text(TimeoutError()) == "Connection timed out"
    assert error_text(OSError(113, "Connect call failed ('10.77.1.11', 22)")) == "No route to host"
    attempts = (f"[Errno 111] Connect call failed ('{address}', 22)" for address in ("::1", "127.0.0.1"))
    assert error_text(OSError(f"Multiple exceptions: {', '.join(attempts)}")) == "Connection refused"


async def test_no_representation_contains_the_key(node: Node) -> None:
    text = (node.folder / "id").read_text()
    ssh = connect(node)
    await ssh.run(["true"], DEADLINE_SECONDS)
    shown = f"{ssh!r} {ssh.address!r} {vars(ssh)!r} {vars(ssh._connection)!r}"
    assert not any(line in shown for line in text.splitlines()[1:-1])
    await ssh.close()
