"""The server runs the workers that the apps name."""

import asyncio
import re

import pytest

from clustermgr.server import workers
from tests.support.source_code import PRODUCT, ROOT


def test_every_worker_is_named_by_an_extension():
    sources = [path.read_text(encoding="utf-8") for package in PRODUCT for path in (ROOT / package).rglob("*.py")]
    written = re.findall(r"^class (\w+Worker|Supervisor)\b", "\n".join(sources), re.MULTILINE)
    assert {type(create()).__name__ for create in workers.WORKERS} == set(written)


async def test_a_worker_that_fails_ends_the_others(monkeypatch):
    ended = []

    class Waiting:
        async def run(self):
            try:
                await asyncio.Event().wait()
            finally:
                ended.append(self)

    class Failing:
        async def run(self):
            raise ConnectionError

    monkeypatch.setattr(workers, "WORKERS", (Waiting, Waiting, Failing))
    with pytest.raises(ExceptionGroup):
        await asyncio.create_task(workers.run_workers())
    assert len(ended) == 2
