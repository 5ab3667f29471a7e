"""Files that come in parts: they are whole or reported, and nothing stays on the node."""

import asyncio
import base64
import gzip
import json
from pathlib import Path

import pytest

from clustermgr.backends.windows.remoting import file_parts
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, Unexpected
from clustermgr.backends.windows.remoting.file_parts import PART_BYTES, receive_files
from tests.backends.windows.connecting import StoredPassword, until
from tests.backends.windows.connection.test_sessions import options, table
from tests.backends.windows.lab.plain_client import PASSWORD, USER
from tests.winlab.report_files import log_of
from tests.winlab.server.server import Server

STEP = ("Get-WsfcClusterLog", {"Minutes": 60})
END = table("end")


def part(name, size, data):
    return table("report", ["Name", "Size", "Data"], [[name, size, base64.b64encode(gzip.compress(data)).decode()]])


async def files_from(given, password, received=None):
    account, files = StoredPassword(password).account(given), {}

    async def keep(part):
        assert part.offset == len(files.get(part.name, b""))
        files[part.name] = files.get(part.name, b"") + part.data

    await receive_files(account.settings.nodes[0], account, STEP, received or keep)
    return files


async def files_of(outputs):
    with Server(lambda steps: outputs, {USER: PASSWORD}) as server:
        return await files_from(options(server, transport="http"), PASSWORD)


async def test_the_answer_of_the_real_module_is_read():
    tables = json.loads((Path(__file__).parents[1] / "rows" / "cluster-log.json").read_text())
    files = await files_of(list(map(json.dumps, tables)))
    assert {name: len(content) for name, content in files.items()} == {"N1_cluster.log": 69}


async def test_several_files_are_put_together():
    outputs = [part("a", 3, b"12"), part("a", 3, b"3"), part("b", 3, b"456"), END]
    assert await files_of(outputs) == {"a": b"123", "b": b"456"}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    "outputs",
    [
        [part("a", 3, b"12"), END],
        [part("a", 3, b"12"), part("b", 1, b"1"), END],
        [part("a", 1, b"12"), END],
        [part("a", 2, b"12")],
        [part("a", None, b"12"), END],
        [part("a", 2 * PART_BYTES, bytes(2 * PART_BYTES)), END],
        [table("report", ["Name", "Size", "Data"], [["a", 2, "AAAA"]]), END],
        [table("problems", ["Message"], [["The disk is full."]]), END],
    ],
    ids=["cut", "cut before the next", "too long", "no end", "no size", "large part", "damaged", "problem"],
)
async def test_an_answer_that_is_not_whole_fails(outputs):
    with pytest.raises(Unexpected):
        await files_of(outputs)


@pytest.mark.slow
async def test_a_log_of_the_lab_arrives_whole(winlab):
    lab = winlab(nodes=2, machines=1)
    node = lab.nodes["N1"]
    node.log_bytes = 2 * PART_BYTES
    assert await files_from(lab.options(), lab.password) == {f"{node.full_name}_cluster.log": log_of(node, 60)}
    await until(lambda: not node.sessions and not node.temporary_folders)


@pytest.mark.slow
async def test_a_cancellation_stops_the_function_on_the_node(winlab):
    lab = winlab(nodes=2, machines=1)
    node, parts = lab.nodes["N1"], []
    node.hanging = {"report"}

    async def never_ready(part):
        parts.append(part)
        await asyncio.Event().wait()

    receiving = asyncio.create_task(files_from(lab.options(), lab.password, never_ready))
    await until(lambda: parts and node.temporary_folders)
    receiving.cancel()
    await asyncio.gather(receiving, return_exceptions=True)
    await until(lambda: not node.sessions and not node.temporary_folders)


@pytest.mark.slow
async def test_an_account_that_may_only_read_gets_no_files(winlab):
    lab = winlab(nodes=2, machines=1)
    with pytest.raises(CallRefused):
        await files_from(lab.options(user=next(iter(lab.readers))), lab.password)


@pytest.mark.slow
async def test_a_node_that_hangs_after_a_part_is_given_up(winlab, monkeypatch):
    monkeypatch.setattr(file_parts, "PAUSE_SECONDS", 0)
    lab = winlab(nodes=2, machines=1)
    node, parts = lab.nodes["N1"], asyncio.Queue()
    node.hanging = {"report"}
    with pytest.raises(Lost, match="windows-no-response"):
        await files_from(lab.options(), lab.password, parts.put)
    assert parts.qsize() == 1
    await until(lambda: not node.sessions and not node.temporary_folders)
