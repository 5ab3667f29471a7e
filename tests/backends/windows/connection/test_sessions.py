"""Sessions on one node: what they return, and that each failure has its cause."""

import asyncio
import json
from contextlib import ExitStack

import pytest

from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting import errors
from clustermgr.backends.windows.remoting import transport as wsman
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.parameters import sendable
from clustermgr.backends.windows.remoting.pool import SessionPool
from clustermgr.backends.windows.remoting.session import SIGN_OF_LIFE, short_session
from clusters.contract.backend import Refused
from clusters.domain.versions.libraries import difference_of
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.connecting import StoredPassword, until
from tests.backends.windows.lab.plain_client import PASSWORD, USER
from tests.support.two_tiers import ISSUING, SIBLING
from tests.winlab.server.certificates import authority, certificate
from tests.winlab.server.output import Error, Pause, cluster_error, message
from tests.winlab.server.server import Server

READ = Read(Part.CLUSTER)
TRANSPORTS = pytest.mark.parametrize("transport", ["https", "http"])


def table(name, columns=("Value",), rows=()):
    return json.dumps({"table": name, "columns": columns, "rows": rows})


def snapshot(steps, module=1):
    yield message("Warning", "If you are running Windows PowerShell remotely, …")
    yield from (table("begin", ["Module"], [[module]]), table("nodes", rows=[[1]]), table("nodes", rows=[[2]]))
    yield table("end")


def options(*servers, **more):
    nodes = {
        f"N{number}": {"host": server.address, "fingerprint": server.certificate.fingerprint}
        for number, server in enumerate(servers, start=1)
    }
    return {"user": USER, "endpoint": "WsfcConsole", "nodes": nodes, **more}


async def read(given, password=PASSWORD, limit_s=60):
    account = StoredPassword(password).account(given)
    async with short_session(account.settings.nodes[0], account) as session:
        return await session.read(READ, limit_s)


async def failure(given, kind=errors.Lost, **more):
    with pytest.raises(kind) as caught:
        await read(given, **more)
    assert "N1" in sentence(caught.value.message)
    return caught.value.message.code


@pytest.fixture
def server():
    with Server(snapshot, {USER: PASSWORD}) as server:
        yield server


@pytest.fixture
def servers():
    with ExitStack() as stack:
        yield [stack.enter_context(Server(snapshot, {USER: PASSWORD})) for _ in range(7)]


@TRANSPORTS
async def test_a_read_returns_whole_tables_and_ends_its_session(server, transport):
    tables = await read(options(server, transport=transport))
    assert tables["nodes"].rows() == [{"Value": 1}, {"Value": 2}]
    await until(lambda: not server.sessions and not server.connections)


async def test_a_new_session_leaves_the_xml_namespaces_of_other_threads_alone(server, monkeypatch):
    registered = []
    monkeypatch.setattr("xml.etree.ElementTree.register_namespace", lambda *namespace: registered.append(namespace))
    assert "end" in await read(options(server))
    assert not registered


def test_the_installed_pypsrp_is_as_expected():
    assert (wsman.COPY_DIFFERENCE, wsman.GUARD_DIFFERENCE) == ("", "")


@TRANSPORTS
async def test_a_pypsrp_that_cannot_be_copied_is_used_in_the_plain_way(server, monkeypatch, transport):
    monkeypatch.delattr(wsman.DEFAULTS, "locale")
    monkeypatch.setattr(wsman, "COPY_DIFFERENCE", difference_of(wsman.check_copy))
    assert wsman.COPY_DIFFERENCE
    assert "end" in await read(options(server, transport=transport))


async def test_a_pypsrp_that_would_pass_by_the_guard_of_logons_is_not_used(server, monkeypatch):
    monkeypatch.setattr(wsman.HTTPNegotiateAuth, "response_hook", lambda self, response: response)
    monkeypatch.setattr(wsman, "GUARD_DIFFERENCE", difference_of(wsman.check_guards))
    with pytest.raises(errors.Lost) as caught:
        await read(options(server))
    assert "pypsrp" in sentence(caught.value.message)
    assert server.opened_connections == 0


async def test_a_proxy_of_the_environment_is_not_used(server, servers, monkeypatch):
    monkeypatch.setenv("http_proxy", f"http://{servers[0].address}:5985")
    monkeypatch.setenv("no_proxy", "")
    await read(options(server, transport="http"))
    assert servers[0].opened_connections == 0


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("outputs", "kind", "code"),
    [
        ([table("begin", ["Module"], [[1]])], errors.Unexpected, "windows-reply-unreadable"),
        (["no table", table("end")], errors.Unexpected, "windows-reply-unreadable"),
        ([table("end", rows=[[1, 2]])], errors.Unexpected, "windows-reply-unreadable"),
        ([table("begin", ["Module"], [[0]]), table("end")], errors.Lost, "windows-module-old"),
        ([table("end"), cluster_error("Get-Cluster", 5023, "No.")], errors.CallRefused, "windows-call-refused"),
        ([cluster_error("Get-Cluster", 5, "Zugriff verweigert")], errors.CallRefused, "windows-right-missing"),
        ([Error("Nein.", "ClusterEndpointNotRegistered,X")], errors.ServiceStopped, "windows-cluster-service-stopped"),
    ],
)
async def test_a_reply_that_is_not_complete_and_free_of_errors_is_not_used(server, outputs, kind, code):
    server.answer = lambda steps: outputs
    assert await failure(options(server), kind) == code


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("fault", "value", "code"),
    [
        ("powershell", "4.0", "windows-powershell-old"),
        ("endpoints", (), "windows-endpoint-missing"),
        ("denied_endpoints", ("WsfcConsole",), "windows-access-denied"),
        ("max_shells", 0, "windows-too-many-sessions"),
        ("cuts_replies", True, "windows-connection-lost"),
    ],
)
async def test_a_node_without_a_usable_session_names_the_cause(server, fault, value, code):
    setattr(server, fault, value)
    assert await failure(options(server)) == code


async def test_a_stopped_winrm_service_is_named(server):
    server.stop_service()
    assert await failure(options(server)) == "windows-winrm-stopped"


async def test_https_on_the_port_for_http_is_named(server):
    assert await failure(options(server, port=5985)) in ("windows-tls-failed", "windows-connection-lost")


@pytest.mark.slow
async def test_a_call_that_hangs_ends_at_its_limit(server):
    server.answer = lambda steps: [Pause(600)]
    code = await failure(options(server), errors.RemotingError, limit_s=0.1)
    assert code in ("windows-call-too-slow", "windows-no-response")  # the second on a busy computer
    await until(lambda: not server.sessions)


async def test_no_password_is_sent_to_a_changed_certificate(server):
    given, server.certificate = options(server), certificate([server.address])
    assert await failure(given) == "windows-certificate-changed"
    assert server.logons == server.refused_logons == 0


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "is_signed", "days", "code"),
    [
        ("", False, 30, "windows-certificate-untrusted"),
        ("", True, -1, "windows-certificate-expired"),
        ("other.contoso.com", True, 30, "windows-certificate-other-name"),
    ],
)
async def test_without_a_fingerprint_the_certificate_must_be_valid(server, name, is_signed, days, code):
    signer = authority()
    given = options(server, authority=signer.pem, nodes={"N1": {"host": server.address}})
    server.certificate = certificate([name or server.address], signer if is_signed else None, days)
    assert await failure(given) == code
    assert server.logons == 0
    server.certificate = certificate([server.address], signer)
    assert "end" in await read(given)


async def test_an_issuing_authority_counts_without_its_root(server):
    given = options(server, authority=ISSUING.pem, nodes={"N1": {"host": server.address}})
    server.certificate = certificate([server.address], SIBLING)
    assert (await failure(given), server.logons) == ("windows-certificate-untrusted", 0)
    server.certificate = certificate([server.address], ISSUING)
    assert "end" in await read(given)


@pytest.mark.thorough_variants
@pytest.mark.slow
@TRANSPORTS
async def test_a_wrong_password_goes_to_two_nodes_until_one_is_saved(servers, transport, monkeypatch):
    monkeypatch.setattr("clustermgr.backends.windows.remoting.logons.OVERDUE_SECONDS", 600)
    stored = StoredPassword("wrong")
    account = stored.account(options(*servers, transport=transport))
    pool = SessionPool(account, 60)
    for _ in range(2):
        reads = (pool.read(address, READ, 60) for address in account.settings.nodes)
        failures = {type(error) for error in await asyncio.gather(*reads, return_exceptions=True)}
    assert failures == {errors.WrongPassword}
    assert (sum(server.refused_logons for server in servers), stored.is_refused) == (2, True)
    servers[0].users = {USER: "wrong"}  # the account was only locked
    stored.save("wrong")
    assert "end" in await pool.read(account.settings.nodes[0], READ, 60)
    await pool.close()


async def test_clusters_with_the_same_account_send_a_wrong_password_twice(servers, monkeypatch):
    monkeypatch.setattr("clustermgr.backends.windows.remoting.logons.OVERDUE_SECONDS", 600)
    shared, stored = {}, StoredPassword("wrong")

    async def connect(server):
        account = stored.account(options(server), shared)
        with pytest.raises((errors.LogonRefused, errors.WrongPassword)):
            async with short_session(account.settings.nodes[0], account):
                pass

    await asyncio.gather(*map(connect, servers))
    assert sum(server.refused_logons for server in servers) == 2


async def test_a_password_that_cannot_be_read_now_is_a_failure_of_one_session(server):
    async def database_is_away(name):
        raise OSError

    with pytest.raises(errors.Lost):
        await Account(parse_options(options(server)), database_is_away).logons()


async def test_a_refused_password_is_withheld_while_the_refusal_cannot_be_stored(server):
    async def database_is_away(name, password):
        raise OSError

    account = Account(parse_options(options(server)), StoredPassword("wrong").read, database_is_away)
    for _ in range(3):
        with pytest.raises(errors.WrongPassword):
            async with short_session(account.settings.nodes[0], account):
                pass
    assert server.refused_logons == 1


async def test_a_request_that_the_node_cannot_decrypt_is_repeated_behind_the_guards(server, servers, monkeypatch):
    """After the node has closed a connection, the first attempt still has the keys of that one."""
    monkeypatch.setenv("http_proxy", f"http://{servers[0].address}:5985")
    monkeypatch.setenv("no_proxy", "")
    account = StoredPassword(PASSWORD).account(options(server, transport="http"))
    async with short_session(account.settings.nodes[0], account) as session:
        calls = []
        server.answer = lambda steps: calls.append(steps) or snapshot(steps)
        server.drop_connections()
        assert "end" in await session.read(READ, 60)
        assert len(calls) == 1
    assert (server.opened_sessions, servers[0].opened_connections) == (1, 0)


@pytest.mark.slow
@TRANSPORTS
async def test_open_sessions_send_a_changed_password_once_after_their_connections_broke(server, monkeypatch, transport):
    for limit in ("OVERDUE_SECONDS", "TRUSTED_OVERDUE_SECONDS"):
        monkeypatch.setattr(f"clustermgr.backends.windows.remoting.logons.{limit}", 600)
    account = StoredPassword(PASSWORD).account(options(server, transport=transport))
    node = account.settings.nodes[0]
    async with short_session(node, account) as first, short_session(node, account) as second:
        server.users = {USER: "changed"}
        server.drop_connections()
        results = await asyncio.gather(first.call(SIGN_OF_LIFE), second.call(SIGN_OF_LIFE), return_exceptions=True)
    assert all(isinstance(result, errors.RemotingError) for result in results)
    assert server.refused_logons == 1


@pytest.mark.thorough_variants
@TRANSPORTS
@pytest.mark.parametrize("loss", ["drop_connections", "lose_sessions"])
async def test_a_session_that_was_lost_while_idle_is_replaced(server, transport, loss):
    account = StoredPassword(PASSWORD).account(options(server, transport=transport))
    pool = SessionPool(account, 60)
    pool.kept = node = account.settings.nodes[0]
    await pool.read(node, READ, 60)
    await pool.read(node, READ, 60)
    assert server.opened_sessions == 1
    getattr(server, loss)()
    assert "end" in await pool.read(node, READ, 60)
    await pool.close()


@pytest.mark.parametrize("value", ["\ufffe", "half \ud83d", 2**64, 1.5, {"a": [object()]}], ids=range(5))
def test_values_that_powershell_cannot_read_are_not_sent(value):
    with pytest.raises(ValueError, match="cannot read"):
        sendable({"Name": value})


def test_options_are_read_as_people_write_them():
    fingerprint = ":".join(["AB"] * 32)
    settings = parse_options({"user": " a@b ", "transport": "HTTP", "nodes": {"N1": {"fingerprint": fingerprint}}})
    address = settings.address("n1")
    assert (settings.user, address.host, address.port, address.fingerprint) == ("a@b", "N1", 5985, "ab" * 32)


@pytest.mark.parametrize(
    "wrong",
    [
        {"user": ""}, {"transport": "ssh"}, {"authentication": "credssp"}, {"port": "many"}, {"endpoint": "a/b"},
        {"authority": "text"}, {"nodes": {"N1": "host"}}, {"nodes": {"N1": {"host": "a@b/c"}}},
        {"nodes": {"N1": {"fingerprint": "abc"}}},
    ],
    ids=str,
)  # fmt: skip
def test_a_wrong_option_is_named(wrong):
    with pytest.raises(Refused) as caught:
        parse_options({"user": USER, "nodes": {"N1": {}}, **wrong})
    assert caught.value.message.code == "windows-option-invalid"
