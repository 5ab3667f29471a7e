"""Live migration where Windows needs a second hop."""

import pytest

from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.remoting.account import Account
from clustermgr.backends.windows.remoting.transport import GuardedLogon
from clusters.domain.operations import Phase
from clusters.domain.text.original_texts import original_texts
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import command, is_on, lab_with
from vms.domain.commands import LiveMigrate

OPTIONS = {"user": "console", "nodes": {"N1": {"host": "n1.invalid"}}}


async def migrate(delegation, offers_credssp):
    """Return the task, and whether the machine has arrived."""
    lab = lab_with(nodes=2)
    lab.set(needs_second_hop={"Move-ClusterVirtualMachineRole"}, offers_credssp=offers_credssp)
    async with controlled(lab, over_network=True, options={"endpoint": "", "delegation": delegation}) as console:
        task = await console.carry_out(command(console, LiveMigrate, to="N2"))
        assert lab.total("refused_logons") == 0
        return task, is_on("N2")(console)


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("delegation", "offers_credssp"), [("", True), pytest.param("credssp", False, marks=pytest.mark.thorough)]
)
async def test_a_refused_second_hop_names_the_remedy(delegation, offers_credssp):
    task, has_arrived = await migrate(delegation, offers_credssp)
    assert (task.phase, task.message.code, has_arrived) == (Phase.FAILED, "windows-refused-second-hop", False)
    assert [sentence(task.message).count(words) for words in ("second hop", "gMSA", "delegation")] == [1, 1, 1]
    assert "Access is denied" in "".join(original_texts(task.message))


@pytest.mark.thorough
async def test_with_credssp_the_machine_migrates():
    task, has_arrived = await migrate("credssp", offers_credssp=True)
    assert (task.phase, has_arrived) == (Phase.SUCCEEDED, True)


@pytest.mark.parametrize(
    ("options", "method"),
    [
        ({"authentication": "kerberos"}, ""),
        ({"delegation": "credssp"}, "credssp"),
        ({"delegation": "credssp", "transport": " HTTP"}, ""),
        ({"delegation": "credssp", "endpoint": "WsfcConsole"}, ""),
        ({"delegation": "kerberos"}, ""),
        ({"delegation": "kerberos", "authentication": "kerberos"}, "kerberos"),
    ],
)
async def test_delegation_is_used_only_if_it_was_chosen_and_suits_the_connection(options, method):
    async def password(name):
        return "secret"

    settings = parse_options(OPTIONS | options)
    logon = GuardedLogon(settings.nodes[0], settings, await Account(parse_options(OPTIONS), password).logons())
    assert (settings.delegation, logon.delegate) == (method, method == "kerberos")
