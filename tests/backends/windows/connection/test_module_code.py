"""Which code a node receives, and when. tests/powershell loads the same texts in a real PowerShell."""

import re

import pytest

from clustermgr.backends.windows.module_code import EXTRA_CODE, module_text
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.remoting.session import short_session
from tests.backends.windows.connecting import StoredPassword

LOG = ("Get-WsfcClusterLog", {"Minutes": 1})


def session_on(lab, endpoint=""):
    account = StoredPassword(lab.password).account(lab.options() | {"endpoint": endpoint})
    return short_session(account.settings.address("N1"), account)


def scripts(lab):
    return [parameters["Text"] for steps in lab.nodes["N1"].calls for _, parameters in steps if "Text" in parameters]


def test_the_console_knows_each_function_that_needs_extra_code():
    needs = {
        function.split()[0]: f"{name}.ps1"
        for function in module_text().split("\nfunction ")
        for name in re.findall(r"^ +Import-WsfcCode (\w+)", function, re.MULTILINE)
    }
    assert needs == EXTRA_CODE


def test_what_every_session_loads_neither_compresses_nor_encodes():
    """PowerShell logs these words as suspicious, and security teams search for them."""
    assert not re.findall(r"(?:Memory|Deflate|GZip)Stream|Base64String|Add-Type|Bypass", module_text(), re.IGNORECASE)


async def test_extra_code_is_sent_once_at_its_first_use(winlab):
    lab = winlab(nodes=2)
    async with session_on(lab) as session:
        await session.read(Read(Part.CLUSTER))
        assert scripts(lab) == [module_text()]
        assert await session.call(LOG)
        assert await session.call(LOG)
    assert scripts(lab) == [module_text(), module_text("Reports.ps1")]


async def test_an_endpoint_receives_no_code(winlab):
    lab = winlab(nodes=2)
    async with session_on(lab, "WsfcConsole") as session:
        assert await session.call(LOG)
    assert scripts(lab) == []


async def test_refused_code_fails_only_the_call_that_needs_it(winlab):
    lab = winlab(nodes=2)
    lab.set(refuses_extra_code=True)
    async with session_on(lab) as session:
        with pytest.raises(CallRefused) as caught:
            await session.call(LOG)
        assert caught.value.message.code == "windows-module-refused"
        assert await session.read(Read(Part.CLUSTER))
        lab.set(refuses_extra_code=False)
        assert await session.call(LOG)
