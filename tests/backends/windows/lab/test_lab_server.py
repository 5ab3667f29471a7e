"""The lab's server, in what the recordings of a real PowerShell do not show."""

import hashlib
import socket
import ssl

import pytest
import requests
from pypsrp.exceptions import AuthenticationError, WSManFaultError
from pypsrp.powershell import PowerShell, RunspacePool

from tests.backends.windows.lab.plain_client import PASSWORD, USER, run, session
from tests.winlab.server.addresses import HTTPS_PORT, Network
from tests.winlab.server.certificates import authority, certificate
from tests.winlab.server.server import Server

CALL = ("Get-VM", {})
TRANSPORTS = pytest.mark.parametrize("transport", [{}, {"ssl": True, "cert_validation": False}], ids=["http", "https"])


@pytest.fixture
def server():
    with Server(lambda steps: ["x" * 200_000], {USER: PASSWORD}) as server:
        yield server


@TRANSPORTS
def test_ntlm_logs_on(server, transport):
    with session(server, **transport) as pool:
        assert run(pool, CALL).output == ["x" * 200_000]
        assert (server.logons, server.refused_logons, len(server.sessions), len(server.connections)) == (1, 0, 1, 1)


@pytest.mark.slow_variants
@TRANSPORTS
def test_a_wrong_password_counts_as_one_refused_logon(server, transport):
    with pytest.raises(AuthenticationError), session(server, password="wrong", **transport):
        pass
    assert server.refused_logons == 1


def test_each_server_has_its_own_passwords(server):
    with Server(server.answer, {USER: "an:other"}) as other, session(other), session(server):
        assert other.address != server.address
        with pytest.raises(AuthenticationError), session(other, password=PASSWORD):
            pass


def test_http_needs_encrypted_messages(server):
    with pytest.raises(AuthenticationError), session(server, encryption="never"):
        pass
    assert server.opened_sessions == 0


def test_servers_of_one_network_have_neighbouring_addresses():
    network = Network()
    with Server(list, {}, network) as first, Server(list, {}, network) as second:
        assert [first.address, second.address] == [f"{network.prefix}.1", f"{network.prefix}.2"]
    network.close()


@pytest.mark.parametrize(
    ("names", "is_signed", "days", "problem"),
    [
        ([], True, 30, None),
        ([], False, 30, "self.signed"),
        ([], True, -1, "expired"),
        (["other.contoso.com"], True, 30, "mismatch"),
    ],
)
def test_a_client_sees_what_is_wrong_with_a_certificate(server, names, is_signed, days, problem):
    signer = authority()
    server.certificate = certificate(names or [server.address], signer if is_signed else None, days)
    context = ssl.create_default_context(cadata=signer.pem)
    with context.wrap_socket(socket.socket(), server_hostname=server.address) as client:
        if problem:
            with pytest.raises(ssl.SSLCertVerificationError, match=problem):
                client.connect((server.address, HTTPS_PORT))
        else:
            client.connect((server.address, HTTPS_PORT))
            assert hashlib.sha256(client.getpeercert(True)).hexdigest() == server.certificate.fingerprint


def test_a_stopped_service_refuses_connections_until_it_is_started(server):
    server.stop_service()
    with pytest.raises(requests.ConnectionError, match="refused"), session(server):
        pass
    server.start_service()
    with session(server) as pool:
        assert run(pool, CALL).output


def test_a_silent_server_does_not_answer(server):
    server.is_silent = True
    with socket.create_connection((server.address, HTTPS_PORT), timeout=0.1) as client, pytest.raises(TimeoutError):
        ssl.create_default_context().wrap_socket(client, server_hostname=server.address)


def test_a_lost_session_is_a_fault(server):
    with session(server) as pool:
        server.lose_sessions()
        with pytest.raises(WSManFaultError) as raised:
            PowerShell(pool).add_cmdlet("Get-VM").invoke()
    assert raised.value.code == 0x8033805B


@pytest.mark.parametrize(("endpoint", "code"), [("Other", 0x8033803B), ("WsfcConsole", 5)])
def test_an_endpoint_can_be_missing_or_deny_access(server, endpoint, code):
    server.denied_endpoints = ("WsfcConsole",)
    with pytest.raises(WSManFaultError) as raised, session(server, endpoint):
        pass
    assert raised.value.code == code


def test_quotas_limit_sessions_and_open_commands(server):
    server.max_shells, server.max_commands = 1, 2
    with session(server) as pool:
        for _ in range(2):
            PowerShell(pool).add_cmdlet("Get-VM").invoke()  # without close(), a command stays open
        with pytest.raises(WSManFaultError, match="commands"):
            PowerShell(pool).add_cmdlet("Get-VM").invoke()
        with pytest.raises(WSManFaultError, match="shells"), session(server):
            pass


def test_a_session_that_nobody_uses_ends_after_its_time_limit(server):
    with session(server) as pool:
        abandoned = RunspacePool(pool.connection, idle_timeout=300)
        abandoned.open()
        server.sessions[abandoned.id].used_at -= 301
        run(pool, CALL)
        assert list(server.sessions) == [pool.id]


def test_a_large_script_arrives_whole(server):
    server.answer = lambda steps: [len(steps[0][0])]
    with session(server) as pool:
        assert PowerShell(pool).add_script("#" * 400_000).invoke() == [400_000]


def test_a_mistake_in_the_answer_function_is_reported(server, caplog):
    server.answer = lambda steps: [1 / 0]
    with session(server) as pool:
        assert "ZeroDivisionError" in str(run(pool, CALL).streams.error[0])
    assert "The answer function failed" in caplog.text
