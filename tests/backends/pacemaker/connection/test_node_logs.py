"""The logs of Pacemaker nodes. The real scripts run on files of the test, locally and through OpenSSH."""

import asyncio
import gzip
import os
import time
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.node_logs import PacemakerLogs
from clusters.contract.backend import BackendError
from clusters.contract.ssh.errors import NotReached, ProgramCutOff
from clusters.contract.ssh.transport import Local
from tests.backends.pacemaker.openssh_server import needs_sshd, real_sshd

DAY = 24 * 60


def line(minutes_ago, text):
    at = (datetime.now(UTC) - timedelta(minutes=minutes_ago)).astimezone()
    month = "JanFebMarAprMayJunJulAugSepOctNovDec"[3 * at.month - 3 :][:3]
    return f"{month} {at:%d %H:%M:%S}.123 node1 pacemaker-based [63] info: {text}\n".encode()


def write(path, minutes_ago, *lines):
    path.write_bytes(gzip.compress(b"".join(lines)) if path.suffix == ".gz" else b"".join(lines))
    os.utime(path, (time.time() - 60 * minutes_ago,) * 2)


async def read(folder, minutes=2 * DAY, transport=None, services=("first",), node="node1", received=None):
    """Return the files, and the reason why they are not whole."""
    places = {service: (str(folder / "elsewhere" / "x.log"), str(folder / f"{service}.log")) for service in services}
    files = {}

    async def keep(part):
        files[part.name] = files.get(part.name, b"") + part.data

    try:
        await PacemakerLogs([transport or Local("node1")], places).read(node, minutes, received or keep)
    except BackendError as error:
        return files, error.message.code
    return files, ""


async def test_the_period_is_taken_from_rotated_and_present_files(tmp_path):
    wanted = [line(900, "begins"), b"  continues without a time \xff\n", line(600, "rotated"), line(1, "present")]
    write(tmp_path / "first.log.3.gz", 5 * DAY, line(5 * DAY, "old file"))
    write(tmp_path / "first.log.2.gz", 900, line(3 * DAY, "old line"), b"  belongs to it\n", *wanted[:2])
    write(tmp_path / "first.log-20260101", 600, wanted[2])
    write(tmp_path / "first.log", 1, wanted[3])
    assert await read(tmp_path) == ({"first.log": b"".join(wanted)}, "")


async def test_a_period_that_begins_in_the_year_before_has_its_lines(tmp_path, monkeypatch):
    install(tmp_path, monkeypatch, "date", 'case "$2" in tomorrow) echo 010200:30:00 ;; *) echo 123123:30:00 ;; esac')
    lines = [b"Dec 31 23:29:59 before\n", b"Dec 31 23:30:00 within\n", b"Jan  1 00:10:00 within\n"]
    write(tmp_path / "first.log", 0, *lines)
    write(tmp_path / "second.log", 0, lines[0], lines[2])
    files, _ = await read(tmp_path, 60, services=("first", "second"))
    assert files == {"first.log": b"".join(lines[1:]), "second.log": lines[2]}


def install(folder, monkeypatch, program, script):
    (folder / program).write_text(f"#!/bin/sh\n{script}\n")
    (folder / program).chmod(0o755)
    monkeypatch.setattr("clusters.contract.ssh.transport.ENVIRONMENT", ("env", f"PATH={folder}:/usr/bin:/bin"))


async def test_a_period_without_lines_is_an_empty_file_and_a_log_without_times_comes_whole(tmp_path):
    write(tmp_path / "first.log", 0, line(4 * DAY, "old"))
    write(tmp_path / "second.log", 0, b"no time\n")
    assert await read(tmp_path, services=("first", "second")) == ({"first.log": b"", "second.log": b"no time\n"}, "")


async def test_a_damaged_file_is_reported(tmp_path):
    write(tmp_path / "first.log", 0, line(0, "present"))
    (tmp_path / "first.log.1.gz").write_bytes(gzip.compress(line(5, "cut"))[:-12])
    assert (await read(tmp_path))[1] == "logs-read-failed"


async def test_a_missing_log_is_reported_and_the_other_is_sent(tmp_path):
    write(tmp_path / "second.log", 0, present := line(0, "present"))
    assert await read(tmp_path, services=("first", "second")) == ({"second.log": present}, "logs-files-missing")


async def test_the_journal_replaces_a_missing_file(tmp_path, monkeypatch):
    install(tmp_path, monkeypatch, "journalctl", 'echo "$@"')
    files, reason = await read(tmp_path, 15)
    assert not reason
    assert files["first-journal.log"].endswith(b"--unit=first --since=-15min\n")


async def test_a_node_without_an_address_is_reported(tmp_path):
    assert await read(tmp_path, node="remote1") == ({}, "logs-node-without-address")


async def test_a_cancellation_ends_a_local_program_whose_output_waits(tmp_path):
    write(tmp_path / "first.log", 0, line(0, "present") * 50_000)
    has_begun = asyncio.Event()

    async def never_ready(part):
        has_begun.set()
        await asyncio.Event().wait()

    reading = asyncio.create_task(read(tmp_path, received=never_ready))
    await has_begun.wait()
    reading.cancel()
    await asyncio.wait([reading], timeout=60)
    assert reading.cancelled()


@needs_sshd
@pytest.mark.thorough
async def test_a_log_comes_whole_over_ssh_and_a_lost_connection_is_reported(tmp_path):
    write(tmp_path / "first.log", 0, content := line(0, "present") * 200_000)
    async with real_sshd(tmp_path) as ssh:
        assert await read(tmp_path, transport=ssh) == ({"first.log": content}, "")

        async def disconnect(part):
            await ssh.close()

        assert (await read(tmp_path, transport=ssh, received=disconnect))[1] in (NotReached.code, ProgramCutOff.code)
