"""The client logs on to the Windows lab with Kerberos, through a real KDC."""

import asyncio

import pytest

from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting.account import Account, is_kerberos_installed
from clustermgr.backends.windows.remoting.errors import Lost, WrongPassword
from clustermgr.backends.windows.remoting.session import short_session
from tests.winlab.kdc import PROGRAMS, REALM, Kdc
from tests.winlab.server.server import Server

pytestmark = [
    pytest.mark.servers,
    pytest.mark.skipif(not is_kerberos_installed(), reason="needs pip install 'pypsrp[kerberos]'"),
    pytest.mark.skipif(not all(PROGRAMS.values()), reason="needs apt-get install krb5-kdc krb5-admin-server"),
]
TRANSPORTS = pytest.mark.parametrize("transport", ["https", "http"])
USER, PASSWORD = f"console@{REALM}", "S3cret! ü"
OUTPUT = "x" * 200_000  # several encrypted messages


@pytest.fixture
def kdc(tmp_path, monkeypatch):
    with Kdc(tmp_path) as kdc:
        for name, value in kdc.environment.items():
            monkeypatch.setenv(name, value)
        kdc.add_user(USER, PASSWORD)
        yield kdc


@pytest.fixture
def node(kdc):
    """A node without accounts for NTLM."""
    with Server(lambda steps: [OUTPUT], {}) as server:
        kdc.add_host(server.address)
        yield server


def account_for(node, transport="https", user=USER, password=PASSWORD, method="kerberos"):
    async def secrets(name):
        return password

    address = {"host": node.address, "fingerprint": node.certificate.fingerprint}
    options = {"user": user, "authentication": method, "transport": transport, "endpoint": "WsfcConsole"}
    return Account(parse_options(options | {"nodes": {"N1": address}}), secrets)


def session_of(account):
    return short_session(account.settings.nodes[0], account)


async def call(account):
    async with session_of(account) as session:
        return await session.call(("Get-VM", {}))


@TRANSPORTS
async def test_kerberos_logs_on(node, transport):
    async with session_of(account_for(node, transport)) as session:
        assert await session.call(("Get-VM", {})) == [OUTPUT]
        assert [opened.user for opened in node.sessions.values()] == [USER]


@pytest.mark.parametrize("user", ["console", "console@contoso.test", "CONTOSO\\console", "contoso.test\\console"])
async def test_the_account_can_be_written_as_for_ntlm(node, user):
    assert await call(account_for(node, user=user)) == [OUTPUT]


@TRANSPORTS
async def test_ntlm_still_works_beside_kerberos(node, transport):
    node.users["CONTOSO\\other"] = PASSWORD
    assert await call(account_for(node, transport, "CONTOSO\\other", method="ntlm")) == [OUTPUT]


@TRANSPORTS
async def test_a_wrong_password_is_sent_once(kdc, node, transport):
    account = account_for(node, transport, password="wrong")
    errors = await asyncio.gather(*(call(account) for _ in range(5)), return_exceptions=True)
    errors += await asyncio.gather(call(account), return_exceptions=True)
    assert {(type(error), error.message.code) for error in errors} == {(WrongPassword, "windows-password-refused")}
    assert kdc.wrong_passwords(USER) == 1
    assert node.refused_logons == 0  # NTLM was not tried


@pytest.mark.parametrize(
    "options", [["-allow_tix"], ["-expire", "2001-01-01"], ["-pwexpire", "2001-01-01"]],
    ids=["disabled", "account expired", "password expired"],
)  # fmt: skip
async def test_an_account_that_may_not_log_on_is_refused(kdc, node, options):
    kdc.add_user("former", PASSWORD, *options)
    with pytest.raises(WrongPassword):
        await call(account_for(node, user="former"))


async def test_an_unknown_account_is_refused(node):
    with pytest.raises(WrongPassword):
        await call(account_for(node, user="unknown"))


async def test_a_missing_kdc_is_no_refused_password(kdc, node):
    kdc.stop()
    with pytest.raises(Lost) as raised:
        await call(account_for(node))
    assert raised.value.message.code == "windows-kerberos-failed"
    assert "Cannot contact any KDC" in dict(raised.value.message.params)["reason"]


async def test_a_node_that_the_domain_does_not_know_is_named(node):
    account = account_for(node)
    with Server(list, {}) as stranger, pytest.raises(Lost) as raised:
        await call(account_for(stranger))
    assert raised.value.message.code == "windows-kerberos-name-unknown"
    assert await call(account) == [OUTPUT]


async def test_a_node_that_cannot_read_the_ticket_does_not_block_the_password(kdc, node, tmp_path, monkeypatch):
    """The KDC has accepted the password. This happens when the service name belongs to another computer."""
    account = account_for(node)
    monkeypatch.setenv("KRB5_KTNAME", str(tmp_path / "no keys"))
    with pytest.raises(Lost, match="windows-kerberos-ticket-refused"):
        await call(account)
    monkeypatch.setenv("KRB5_KTNAME", kdc.environment["KRB5_KTNAME"])
    assert await call(account) == [OUTPUT]
