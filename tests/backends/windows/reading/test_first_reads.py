"""The first reads of nodes take turns."""

import asyncio

from clustermgr.backends.windows.observing import first_reads
from clustermgr.backends.windows.observing.first_reads import MAX_READS, first_read_turn


async def test_few_reads_run_together(monkeypatch):
    monkeypatch.setattr(first_reads, "TURN_SECONDS", 600)
    running, counts = set(), []

    async def read(number):
        async with first_read_turn():
            running.add(number)
            await asyncio.sleep(0)
            counts.append(len(running))
            running.remove(number)

    await asyncio.gather(*map(read, range(3 * MAX_READS)))
    assert max(counts) == MAX_READS


async def test_reads_that_hang_let_the_others_begin(monkeypatch):
    monkeypatch.setattr(first_reads, "TURN_SECONDS", 0.001)
    all_begun = asyncio.Barrier(3 * MAX_READS)

    async def read():
        async with first_read_turn():
            return await all_begun.wait()

    assert len(set(await asyncio.gather(*(read() for _ in range(all_begun.parties))))) == all_begun.parties
