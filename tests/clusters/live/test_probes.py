"""A page asks whether the console is back before it connects again. The answer needs neither Django nor a database."""

import pytest
from channels.testing import HttpCommunicator

from clustermgr.asgi import application
from clustermgr.server.middleware.probes import AnsweredProbes
from tests.clusters.live.socket_messages import PATIENCE_SECONDS


async def test_the_answer_is_empty_and_is_not_cached() -> None:
    answer = await HttpCommunicator(application, "HEAD", "/live/").get_response(PATIENCE_SECONDS)
    assert (answer["status"], answer["body"], answer["headers"]) == (204, b"", [(b"cache-control", b"no-store")])


@pytest.mark.parametrize(("method", "path"), [("GET", "/live/"), ("HEAD", "/"), ("HEAD", "/live/more")])
async def test_all_other_requests_are_passed_on(method: str, path: str) -> None:
    passed = []

    async def inner(scope, receive, send) -> None:
        passed.append((scope["method"], scope["path"]))

    await AnsweredProbes(inner)({"method": method, "path": path}, None, None)
    assert passed == [(method, path)]
