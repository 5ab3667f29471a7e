"""Functions that are called in a process of their own."""

import asyncio
import os
import threading
from itertools import count

import pytest

from clustermgr.rehearsals.services import low_priority
from clustermgr.rehearsals.services.low_priority import ProcessFailed, call_with_low_priority, report_progress


def report_and_wait():
    print("text that must not mix with the values")
    report_progress((os.getpid(), os.nice(0)))
    threading.Event().wait()


@pytest.mark.thorough
def test_process_has_low_priority_and_ends_with_its_caller():
    async def cancel_after_first_report():
        reports = asyncio.Queue()
        call = asyncio.create_task(
            call_with_low_priority(report_and_wait, timeout_s=300, on_progress=reports.put_nowait)
        )
        report = await asyncio.wait_for(reports.get(), 300)
        call.cancel()
        await asyncio.wait([call])
        return report

    number, priority = asyncio.run(cancel_after_first_report())
    assert priority == min(19, os.nice(0) + 10)
    with pytest.raises(ProcessLookupError):
        os.kill(number, 0)


def send_endless_result(path):
    pipe = low_priority._to_caller[0]
    pipe.write((2**40).to_bytes(low_priority.LENGTH_BYTES))
    for number in count():
        pipe.write(bytes(2**20))
        if number == 1:
            path.touch()


@pytest.mark.thorough
def test_caller_can_be_cancelled_while_a_large_result_arrives(tmp_path):
    async def cancel_during_result(path):
        call = asyncio.create_task(call_with_low_priority(send_endless_result, path, timeout_s=300))
        while not path.exists() and not call.done():
            await asyncio.wait([call], timeout=0.005)
        call.cancel()
        await asyncio.wait([call], timeout=120)
        return call.cancelled()

    assert asyncio.run(cancel_during_result(tmp_path / "sending"))


@pytest.mark.slow
def test_exception_reaches_the_caller():
    with pytest.raises(ProcessFailed, match="invalid literal"):
        asyncio.run(call_with_low_priority(int, "no number", timeout_s=300))
