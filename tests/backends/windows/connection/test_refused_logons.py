"""Nodes that refuse the right password, over real connections."""

import asyncio
from functools import partial
from types import SimpleNamespace

import pytest

from clustermgr.backends.windows import refusing_nodes
from clustermgr.backends.windows.acting.endings import Failed, Unread
from clustermgr.backends.windows.observing.timing import Timing
from clustermgr.backends.windows.procedures.nodes.shutdowns import _wait_for_logon
from clustermgr.backends.windows.remoting.errors import Lost
from clustermgr.backends.windows.remoting.session import short_session
from clustermgr.maintenance.domain.patching.steps import REFUSES_LOGONS
from clusters.contract.backend import LOGON_SOURCE
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.times import refused_logons
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting import controlled_lab
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.patched_lab import PatchedLab
from tests.backends.windows.connecting import StoredPassword
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow


def errors(observation):
    return {source.name: source.error for source in observation.sources if source.error}


def shorten_pauses(monkeypatch, seconds):
    monkeypatch.setattr(refused_logons, "NODE_PAUSE_SECONDS", seconds)
    monkeypatch.setattr(refusing_nodes, "CHECK_SECONDS", seconds)


async def log_on(account):
    async with short_session(account.settings.nodes[0], account):
        pass


@pytest.mark.thorough
async def test_a_node_that_refuses_is_named_and_tried_again(monkeypatch):
    shorten_pauses(monkeypatch, 0.2)
    lab = Lab.sized(nodes=2, machines=1)
    lab.nodes["N1"].refuses_logons = True
    async with controlled(lab, over_network=True, retry_s=0.2) as console:
        await console.until(lambda: lab.total("refused_logons") >= 3)
        assert errors(console.observations[-1]).keys() == {LOGON_SOURCE}
        text = sentence(errors(console.observations[-1])[LOGON_SOURCE])
        assert all(cause in text for cause in ("N1 refused", "restart", "trust", "NTLM", "token filter"))
        lab.nodes["N1"].refuses_logons = False
        await console.until(lambda: not errors(console.observations[-1]))


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("boot_s", "how"),
    [(0.5, "restarts"), (0.5, "runs_command"), pytest.param(60, "restarts", marks=pytest.mark.timeout(1200))],
)
async def test_a_patching_run_ends_although_each_node_refuses_after_its_restart(monkeypatch, boot_s, how):
    shorten_pauses(monkeypatch, refused_logons.NODE_PAUSE_SECONDS * boot_s / 60)
    monkeypatch.setattr(controlled_lab, "TICK_SECONDS", max(0.04, boot_s / 60))
    monkeypatch.setattr(controlled_lab, "PATIENCE_SECONDS", controlled_lab.PATIENCE_SECONDS + 2 * boot_s)
    lab, second = Lab.sized(nodes=4, machines=2), Lab.sized(nodes=1, machines=1, name="OTHER")
    second.password = lab.password
    account = partial(StoredPassword(lab.password).account, shared={})
    timing = {"retry_s": max(0.2, boot_s / 60), "longest_check_s": max(0.1, boot_s / 20), "patience_s": 2}
    # Windows does not announce that a node reaches its volumes again.
    timing["intervals_s"] = {part: s * max(boot_s, 5) / 60 for part, s in Timing().intervals_s.items()}
    async with (
        controlled(lab, over_network=True, account=account, **timing) as console,
        controlled(second, over_network=True, account=account) as other,
    ):
        lab.set(refuses_after_boot_s=boot_s)
        patching = PatchedLab(console, lab.nodes, **{how: True})
        for name, node in lab.nodes.items():
            await patching.until(lambda name=name, node=node: node.refused_logons or patching.work(name).was_patched)
            await asyncio.gather(log_on(account(second.options())), other.read_everything())
            assert not other.error
            await patching.until(lambda name=name: patching.work(name).was_patched or patching.work(name).needs_person)
            assert patching.work(name).was_patched, patching.work(name)
    assert patching.run.has_ended
    assert all(node.refused_logons for node in lab.nodes.values())
    assert not any(map(errors, other.observations))


@pytest.mark.parametrize("code", ["windows-logon-refused", "windows-password-refused"])
async def test_a_restart_fails_if_the_node_keeps_refusing(code):
    async def query(call):
        raise Unread(say(code, user="console", name="N1"))

    run = SimpleNamespace(query=query, pause=asyncio.sleep, timing=Timing(join_s=0.1, longest_check_s=0.01))
    with pytest.raises(Failed) as failed:
        await _wait_for_logon(run, Node("N1", "N1"))
    assert failed.value.message.code == REFUSES_LOGONS
    assert all(part in sentence(failed.value.message) for part in ("N1 has restarted", "refused the"))


async def test_a_quota_of_the_endpoint_is_named(winlab):
    lab = winlab(nodes=1)
    lab.set(quota_fault=0x803381E5)
    with pytest.raises(Lost) as lost:
        await log_on(StoredPassword(lab.password).account(lab.options()))
    assert "MaxConcurrentUsers" in sentence(lost.value.message)
    assert r"Plugin\WsfcConsole\Quotas" in sentence(lost.value.message)
