"""What the client does for Kerberos before it needs a KDC. tests/servers/test_kerberos.py has the logons."""

import sys

import pytest

from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting.account import Account, kerberos_name
from clustermgr.backends.windows.remoting.errors import Lost
from clusters.presenters.words.sentences import sentence


@pytest.mark.parametrize("missing", ["gssapi", "krb5"])
async def test_without_the_optional_packages_the_message_says_what_to_install(missing, monkeypatch):
    monkeypatch.setitem(sys.modules, missing, None)
    settings = parse_options({"user": "console", "authentication": "kerberos", "nodes": {"N1": {}}})
    with pytest.raises(Lost) as raised:
        await Account(settings, secrets=None).logons()
    text = sentence(raised.value.message)
    assert [word for word in ("gcc", "libkrb5-dev", "pypsrp[kerberos]", "NTLM") if word not in text] == []


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("console", "console"),
        ("CONTOSO\\console", "console"),
        ("Console@contoso.com", "Console@CONTOSO.COM"),
        ("contoso.com\\console", "console@CONTOSO.COM"),
    ],
)
def test_the_realm_of_an_account_is_in_capital_letters(typed, expected):
    assert kerberos_name(typed) == expected
