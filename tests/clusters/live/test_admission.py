"""Many pages that connect together are served a few at a time."""

import asyncio
from collections import defaultdict
from unittest.mock import AsyncMock

from clustermgr.server.middleware import admission


async def settle() -> None:
    for _ in range(5):
        await asyncio.sleep(0)


async def test_the_newest_page_gets_each_place_that_becomes_free(monkeypatch) -> None:
    monkeypatch.setattr(admission, "MAX_CONNECTING", 2)
    served, may_answer = [], defaultdict(asyncio.Event)

    async def serve(scope, receive, send) -> None:
        served.append(scope["number"])
        await send({"type": "websocket.accept"})
        await may_answer[scope["number"]].wait()
        await send({"type": "websocket.send"})
        await asyncio.Event().wait()

    door = admission.FewAtATime(serve)
    pages = [asyncio.create_task(door({"path": "/live/", "number": n}, None, AsyncMock())) for n in range(6)]
    await settle()
    assert served == [0, 1]
    pages[5].cancel()  # a browser gives up while it waits
    may_answer[0].set()
    await settle()
    assert served == [0, 1, 4]
    pages[1].cancel()  # and another one before its first message
    await settle()
    assert served == [0, 1, 4, 3]
    for page in pages:
        page.cancel()
    await asyncio.gather(*pages, return_exceptions=True)
    assert (door._connecting, door._waiting) == (0, [])


async def test_a_page_that_waits_long_is_accepted_once_and_told_so(monkeypatch):
    monkeypatch.setattr(admission, "MAX_CONNECTING", 1)
    monkeypatch.setattr(admission, "TELL_SECONDS", 0)
    may_answer, sent = asyncio.Event(), []

    async def serve(scope, receive, send):
        await send({"type": "websocket.accept"})
        await may_answer.wait()
        await send({"type": "websocket.send", "text": "position"})

    async def note(message):
        sent.append(message.get("text", "accepted"))

    door, scope = admission.FewAtATime(serve), {"path": "/live/"}
    pages = [asyncio.create_task(door(scope, None, send)) for send in (AsyncMock(), note)]
    await settle()
    await settle()
    assert sent[:3] == ["accepted", "waiting", "waiting"]
    may_answer.set()
    await asyncio.gather(*pages)
    await settle()
    assert (sent.count("accepted"), sent[-1]) == (1, "position")
