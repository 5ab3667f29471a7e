"""`addcluster` for real clusters, over a real SSH server."""

import asyncio
import re
from collections.abc import AsyncIterator
from io import BytesIO, StringIO, TextIOWrapper
from pathlib import Path
from typing import Any

import asyncssh
import pytest
import pytest_asyncio
from django.core.management import CommandError, call_command
from pytest_django.fixtures import Settings

from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, QUORUM
from clusters.contract.ssh import keys
from clusters.contract.ssh.transport import Finished
from clusters.models import Cluster, Credential, Ledger
from clusters.operations import connections
from tests.backends.pacemaker.recordings import text
from tests.backends.pacemaker.ssh_node import HOST, USER, Node, pin, ssh_node
from tests.connections.ssh_hosts import answers

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def credential_keys(tmp_path: Path, settings: Settings) -> None:
    """Store credential keys in the folder of the test."""
    settings.CREDENTIAL_KEYS_FILE = tmp_path / "credential-keys"


@pytest_asyncio.fixture
async def node(tmp_path: Path) -> AsyncIterator[Node]:
    async with ssh_node(tmp_path) as running:
        running.answers = {
            " ".join(MONITOR): Finished(0, text("healthy.crm_mon.xml"), ""),
            " ".join(CIB): Finished(0, text("healthy.cib.xml"), ""),
            " ".join(QUORUM): Finished(0, text("healthy.quorum.txt"), ""),
        }
        yield running


async def add(server: Node, *option: str, **options: Any) -> str:
    """Return the output of the command. It starts its own event loop, and therefore needs its own thread."""
    out = StringIO()
    given = {
        "user": USER,
        "key_file": str(server.folder / "id"),
        "known_hosts_file": str(server.folder / "known_hosts"),
        "node": [f"node1={HOST}:{server.port}"],
        "stdout": out,
        "stderr": out,
        **options,
    }
    await asyncio.to_thread(call_command, "addcluster", "lab", *option, **given)
    return out.getvalue()


async def stored_clusters() -> list[tuple[str, str]]:
    return [(cluster.slug, cluster.backend) async for cluster in Cluster.objects.all()]


async def test_a_reachable_cluster_is_added(node: Node) -> None:
    output = await add(node, name="The lab")
    assert "Found: 3 nodes, 3 virtual machines." in output
    assert await stored_clusters() == [("lab", "pacemaker")]
    assert await Ledger.objects.filter(cluster__slug="lab").aexists()


@pytest.mark.slow
async def test_the_options_contain_the_path_of_the_key_and_not_the_key(node: Node) -> None:
    await add(node)
    options = (await Cluster.objects.aget(slug="lab")).options
    assert options["key_file"] == str(node.folder / "id")
    assert "PRIVATE" not in str(options)


async def test_a_wrong_host_key_is_reported_and_no_cluster_is_added(node: Node) -> None:
    pin(node, asyncssh.generate_private_key("ssh-ed25519"))
    with pytest.raises(CommandError, match="host key"):
        await add(node)
    assert await stored_clusters() == []


async def test_missing_permissions_are_reported_with_the_group_to_join(node: Node) -> None:
    node.answers[" ".join(MONITOR)] = Finished(4, text("no-rights.crm_mon.xml"), "")
    with pytest.raises(CommandError, match="haclient"):
        await add(node)


async def test_a_missing_program_is_reported_by_name(node: Node) -> None:
    node.answers = {}
    with pytest.raises(CommandError, match=r"crm_mon|cibadmin"):
        await add(node)


async def test_an_unreachable_cluster_can_be_added_with_unseen(node: Node) -> None:
    node.answers = {}
    await add(node, unseen=True)
    assert await stored_clusters() == [("lab", "pacemaker")]


@pytest.mark.slow
async def test_two_clusters_cannot_have_the_same_slug(node: Node) -> None:
    await add(node)
    with pytest.raises(CommandError):
        await add(node)


async def test_an_invalid_address_is_refused_with_a_message(node: Node) -> None:
    with pytest.raises(CommandError, match="NAME=VALUE"):
        await add(node, node=["node1"])
    for address in ("host:ssh", "[fd00::1", "-oProxyCommand=x"):
        with pytest.raises(CommandError, match="is not a valid address"):
            await add(node, node=[f"node1={address}"])
    with pytest.raises(CommandError, match=r"[Nn]o node"):
        await add(node, node=[])


@pytest.mark.slow
async def test_a_stored_key_is_encrypted_and_used_to_connect(node: Node) -> None:
    given = {"key_file": "", "known_hosts_file": "", "store_key": str(node.folder / "id")}
    output = await add(node, **given, host_key=[f"node1={keys.fingerprint(node.host_key)}"])
    assert "Found: 3 nodes, 3 virtual machines." in output
    options = (await Cluster.objects.aget(slug="lab")).options
    assert (options["credential"], "key_file" in options, options["acts"]) == ("key", False, False)
    assert options["nodes"]["node1"]["host_key"].split()[:2] == node.host_key.split()[:2]


@pytest.mark.slow
async def test_unseen_stores_confirmed_host_keys_and_names_unreachable_nodes(node: Node) -> None:
    given: dict[str, Any] = {"key_file": "", "known_hosts_file": "", "store_key": str(node.folder / "id")}
    given["node"] = [f"node1={HOST}:{node.port}", f"node2={HOST}:1"]
    pin = f"node1={keys.fingerprint(node.host_key)}"
    with pytest.raises(CommandError, match="--unseen"):
        await add(node, **given, host_key=[pin])
    output = await add(node, **given, host_key=[pin], unseen=True)
    assert ("Host key not confirmed yet: node2." in output, "Found: 3 nodes" in output) == (True, True)
    nodes = (await Cluster.objects.aget(slug="lab")).options["nodes"]
    assert (nodes["node1"]["host_key"].split()[:2], "host_key" in nodes["node2"]) == (node.host_key.split()[:2], False)


async def test_unseen_stores_no_host_key_that_was_not_confirmed(node: Node) -> None:
    given = {"key_file": "", "known_hosts_file": "", "store_key": str(node.folder / "id"), "unseen": True}
    with pytest.raises(CommandError, match="Compare"):
        await add(node, **given, host_key=["node1=SHA256:something-else"])
    assert "Host key not confirmed yet: node1." in await add(node, **given)
    assert "host_key" not in (await Cluster.objects.aget(slug="lab")).options["nodes"]["node1"]
    assert node.logins == 0


async def test_unconfirmed_host_keys_are_printed_and_no_cluster_is_added(node: Node) -> None:
    given = {"key_file": "", "known_hosts_file": "", "store_key": str(node.folder / "id")}
    option = re.escape(f"--host-key node1={keys.fingerprint(node.host_key)}")
    with pytest.raises(CommandError, match=option):
        await add(node, **given)
    with pytest.raises(CommandError, match=option):
        await add(node, **given, host_key=["node1=SHA256:something-else"])
    assert (node.logins, await stored_clusters()) == (0, [])


@pytest.mark.slow
async def test_a_private_key_can_be_read_from_standard_input(node: Node, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin", TextIOWrapper(BytesIO((node.folder / "id").read_text().encode("utf-16"))))
    await add(node, key_file="", store_key="-")
    assert await Credential.objects.acount() == 1


@pytest.mark.slow
async def test_a_cluster_can_be_added_through_a_jump_host(node: Node, tmp_path: Path) -> None:
    folder = tmp_path / "gate"
    folder.mkdir()
    async with ssh_node(folder) as jump_host:
        pins = [f"{name}={keys.fingerprint(host.host_key)}" for name, host in (("node1", node), ("jump", jump_host))]
        given = {"key_file": "", "known_hosts_file": "", "store_key": str(node.folder / "id"), "host_key": pins}
        given |= {"jump": f"{USER}@{HOST}:{jump_host.port}", "jump_key": str(jump_host.folder / "id")}
        for confirmed in (0, 1):  # the jump host has to be confirmed before the node behind it
            with pytest.raises(CommandError, match=re.escape(pins[1 - confirmed])):
                await add(node, **{**given, "host_key": pins[2 - confirmed :]})
        output = await add(node, **given)
        assert "Found: 3 nodes" in output
        assert jump_host.forwarded


@pytest.mark.parametrize("content", ["nonsense", ""])
async def test_an_invalid_private_key_is_refused_without_printing_it(node: Node, tmp_path: Path, content: str) -> None:
    (tmp_path / "broken").write_text(content)
    with pytest.raises(CommandError, match="not a private key"):
        await add(node, key_file="", store_key=str(tmp_path / "broken"))
    with pytest.raises(CommandError, match="cannot be read"):
        await add(node, key_file="", store_key=str(tmp_path / "missing"))


@pytest.mark.slow
async def test_access_is_read_only_unless_actions_are_allowed(node: Node) -> None:
    assert "read-only access" in await add(node)
    await Cluster.objects.all().adelete()
    await add(node, acts=True)
    assert (await Cluster.objects.aget(slug="lab")).options["acts"] is True


@pytest.mark.slow
async def test_check_adds_no_cluster_and_prints_failed_tests(node: Node) -> None:
    node.answers.update(answers("node1"))
    assert "The account can read the cluster." in await add(node, "--check")
    node.answers["crm_node -n"] = Finished(0, "other", "")
    with pytest.raises(CommandError, match="Some tests failed"):
        await add(node, "--check")
    assert await stored_clusters() == []


@pytest.mark.slow
async def test_check_tests_the_connection_of_an_existing_cluster(node: Node) -> None:
    node.answers.update(answers("node1"))
    await add(node)
    assert "Quorum" in await add(node, "--check", node=[])
    await Cluster.objects.all().adelete()
    with pytest.raises(CommandError, match="no cluster"):
        await add(node, "--check", node=[])


@pytest.mark.slow
async def test_the_patch_command_is_stored_as_an_option(node: Node) -> None:
    with pytest.raises(CommandError, match="one program with its arguments"):
        await add(node, option=["patch_command=apt-get update && reboot"])
    await add(node, option=["patch_command=sudo /usr/local/sbin/patch-node"])
    assert (await Cluster.objects.aget()).options["patch_command"] == "sudo /usr/local/sbin/patch-node"


def test_a_simulated_cluster_can_be_added() -> None:
    call_command("addcluster", "second", "--backend", "simulator", "--option", "sample=utrecht", stdout=StringIO())
    assert connections.connect(Cluster.objects.get())


@pytest.mark.parametrize("options", [[], ["sample=nowhere"], ["sample=utrecht", "began=yesterday"]])
def test_invalid_simulator_options_are_refused(options: list[str]) -> None:
    with pytest.raises(CommandError, match="options"):
        call_command("addcluster", "second", "--backend", "simulator", option=options)
    assert not Cluster.objects.exists()


def test_an_option_with_a_nul_character_is_refused() -> None:
    with pytest.raises(CommandError, match="NAME=VALUE"):
        call_command("addcluster", "second", "--backend", "simulator", option=['sample="\\u0000"'])
