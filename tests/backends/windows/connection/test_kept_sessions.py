"""Sessions stay open between calls, and no call suffers from that."""

import asyncio
import threading
from contextlib import asynccontextmanager
from weakref import WeakSet

import pytest

from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.sender import Sender
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.remoting import keeping, session, worker
from clustermgr.backends.windows.remoting import pool as pools
from clustermgr.backends.windows.remoting.errors import CallRefused
from clustermgr.backends.windows.rights import KnownRights, Rights
from tests.backends.windows.connecting import StoredPassword, until
from tests.winlab.lab import READER, USER

pytestmark = pytest.mark.slow


@pytest.fixture
def lab(winlab, monkeypatch):
    monkeypatch.setattr(keeping, "BRIEF_SECONDS", 0)
    return winlab("2022", nodes=2)


@asynccontextmanager
async def reading(lab, stored=None, keep_s=600, **options):
    """Provide a function that reads the load of a node."""
    account = (stored or StoredPassword(lab.password)).account(lab.options(**options))
    pool = pools.SessionPool(account, 60, keep_s)
    try:
        yield lambda node="N1", part=Part.LOAD: pool.read(account.settings.address(node), Read(part, node), 60)
    finally:
        await pool.close()
    await until(lambda: not lab.total("sessions"))


async def test_each_node_receives_the_module_once_and_an_idle_session_has_no_thread(lab, monkeypatch):
    monkeypatch.setattr(pools, "WAIT_SECONDS", 60)
    monkeypatch.setattr(worker, "LINGER_SECONDS", 0)
    others = set(threading.enumerate())
    async with reading(lab, endpoint="") as read:
        await asyncio.gather(*map(read, lab.nodes))
        characters = lab.total("script_characters")
        await until(lambda: not any(one.name.startswith("windows") for one in set(threading.enumerate()) - others))
        await asyncio.gather(*map(read, [*lab.nodes] * 3))
        assert lab.total("script_characters") == characters > 0
        assert lab.total("opened_sessions") == lab.total("logons") == 2


@pytest.mark.parametrize(("user", "rights"), [(USER, Rights.FULL_ACCESS), (READER, Rights.READ_ACCESS)])
async def test_the_regular_test_of_rights_sends_no_script(lab, user, rights):
    account = StoredPassword(lab.password).account(lab.options(endpoint="", user=user))
    known = KnownRights(account, lambda: None)
    known.refresh(account.settings.nodes[0])
    await known.wait(60)
    assert (known.rights, lab.total("script_characters")) == (rights, 0)


async def test_a_deferred_module_is_sent_when_a_call_needs_it(lab):
    account = StoredPassword(lab.password).account(lab.options(endpoint=""))
    async with session.short_session(account.settings.nodes[0], account, defers_module=True) as opened:
        assert "end" in await opened.read(Read(Part.LOAD))


async def test_a_read_that_hangs_holds_up_no_other(lab, monkeypatch):
    monkeypatch.setattr(pools, "WAIT_SECONDS", 0.01)
    lab.set(hanging={"volumes"})
    async with reading(lab) as read:
        hanging = asyncio.create_task(read(part=Part.STORAGE))
        await until(lambda: lab.nodes["N1"].calls)
        assert "end" in await read()
        assert not hanging.done()
        lab.set(hanging=())
        await hanging
        await until(lambda: lab.total("sessions") == 1)


async def test_an_idle_session_gives_signs_of_life(lab, monkeypatch):
    monkeypatch.setattr(session, "IDLE_SECONDS", 0.05)
    async with reading(lab) as read:
        await read()
        await until(lambda: list(lab.nodes["N1"].calls).count([session.SIGN_OF_LIFE]) > 1)
        assert lab.total("opened_sessions") == 1


async def test_a_session_without_use_ends(lab):
    async with reading(lab, keep_s=0.05) as read:
        await read()
        assert await until(lambda: not lab.total("sessions"))


async def test_the_clusters_of_a_process_leave_files_for_its_pages(lab, monkeypatch):
    monkeypatch.setattr(pools.SessionPool, "_idle_in_process", WeakSet())
    monkeypatch.setattr(pools, "max_kept_sessions", lambda: 1)
    async with reading(lab) as first:
        await first("N1")
        account = StoredPassword(lab.password).account(lab.options())
        await pools.SessionPool(account, 60).read(account.settings.address("N2"), Read(Part.LOAD), 60)
        await until(lambda: not lab.nodes["N2"].sessions)
        assert len(lab.nodes["N1"].sessions) == 1


async def test_a_session_that_lacks_a_right_is_renewed(lab, monkeypatch):
    monkeypatch.setattr(keeping, "RENEW_DENIED_SECONDS", 0)
    async with reading(lab) as read:
        lab.set(denied={"cluster"})
        with pytest.raises(CallRefused):
            await read(part=Part.CLUSTER)
        assert "problems" in await read(part=Part.STORAGE)
        lab.set(denied=())
        await read()
        await read()
        assert lab.total("opened_sessions") == 3


@pytest.mark.thorough_variants
@pytest.mark.parametrize("transport", ["https", "http"])
async def test_kept_sessions_never_send_a_replaced_password(lab, monkeypatch, transport):
    monkeypatch.setattr(pools, "PASSWORD_SECONDS", 0)
    stored = StoredPassword(lab.password)
    async with reading(lab, stored, transport=transport) as read:
        await read()
        lab.password = "The new one"
        stored.save(lab.password)
        lab.nodes["N1"].lose_sessions()
        lab.nodes["N1"].drop_connections()
        assert "end" in await read()
    assert lab.total("refused_logons") == 0


@pytest.mark.thorough_variants
@pytest.mark.parametrize("transport", ["https", "http"])
async def test_a_command_is_not_sent_into_a_dead_session(lab, monkeypatch, transport):
    monkeypatch.setattr(pools, "CERTAIN_SECONDS", 0)
    account = StoredPassword(lab.password).account(lab.options(transport=transport))
    node = lab.nodes["N1"]
    call = Call((("Get-Command", {"Name": "Get-WsfcSnapshot"}),), node=node.id, once=True)
    sender = Sender(account, 60, list, str)

    async def send():
        return await sender.send(call, lab.engine.facts, lambda is_sent: asyncio.sleep(0))

    await send()
    await send()
    assert node.opened_sessions == 1
    for loss in (node.lose_sessions, node.drop_connections):
        loss()
        assert await send()
    assert list(node.calls).count(list(call.steps)) == 4
    await sender.close()
