"""The websocket of a screen: it carries the VNC protocol between the browser and the host of the machine.

Binary messages are VNC. Text messages are for the page: who else is looking, or why there is no screen. Both directions
wait for a slow reader, so that nothing collects in the memory of the console.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from functools import partial
from json import dumps
from typing import Any
from urllib.parse import parse_qs

from channels.db import database_sync_to_async
from django.conf import settings
from django.utils import translation

from clusters.access import permissions, selectors
from clusters.contract.backend import BackendError, Stream
from clusters.domain.actions import permits
from clusters.domain.actions.definition import Tier
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.live import page_limit
from clusters.live.consumers import FAILED, FORBIDDEN, TOO_MANY_PAGES
from clusters.live.visitors import Scope, acting_user
from clusters.models import Cluster
from clusters.operations import connections, services
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.items import VirtualMachine
from vms.models import ScreenTicket
from vms.screens import tickets

log = logging.getLogger(__name__)

Receive = Callable[[], Awaitable[Mapping[str, Any]]]
Send = Callable[[dict[str, Any]], Awaitable[None]]

CHECK_SECONDS = 3.0
"""After this time at most, a screen closes when its user loses the permission or signs out."""
ENDED = 1000  # as a close code: the page may connect again
RECORDED_AS = "open-screen"

_in_thread = partial(database_sync_to_async, thread_sensitive=False)


async def screen_socket(scope: Scope, receive: Receive, send: Send) -> None:
    """Serve one screen until the browser, the machine or the console closes it."""
    await receive()  # websocket.connect
    await send({"type": "websocket.accept"})
    try:
        with page_limit.open_page(scope["user"].pk):
            code = await _serve(scope, receive, send)
    except page_limit.TooManyPages:
        code = TOO_MANY_PAGES
    except Exception:
        log.exception("the screen of a virtual machine failed")
        code = FAILED
    if code is not None:
        await send({"type": "websocket.close", "code": code})


async def _serve(scope: Scope, receive: Receive, send: Send) -> int | None:
    """Return the close code, or None if the browser has closed the websocket."""
    query = {name: values[0] for name, values in parse_qs(scope["query_string"].decode("ascii", "replace")).items()}
    entered = await _in_thread(_enter)(scope, query)
    if entered is None:
        return FORBIDDEN
    cluster, used, state = entered
    try:
        async with connections.shared_backend(cluster) as backend:
            stream = await backend.open_screen(used.role, state)
            try:
                machine = Key(VirtualMachine.kind, used.role)
                await _in_thread(services.record)(cluster, machine, RECORDED_AS, scope["user"])
                return await _transfer(scope, receive, send, stream, used)
            finally:
                stream.close()
    except BackendError as error:
        await _send_text(send, {"reason": _reason(error.message, state, query.get("lang", ""))})
        return ENDED
    finally:
        await _in_thread(used.delete)()


def _enter(scope: Scope, query: Mapping[str, str]) -> tuple[Cluster, ScreenTicket, State] | None:
    """Check ticket and permission. Return the cluster, the used ticket and the last state of the cluster."""
    user = acting_user(scope)
    if user is None:
        return None
    audience = permissions.audience(user)
    try:
        cluster = selectors.cluster(audience, query.get("cluster", ""))
    except Cluster.DoesNotExist:
        return None
    session = scope["session"].session_key or ""
    used = tickets.use(query.get("ticket", ""), session, cluster, query.get("role", ""))
    return (cluster, used, state_of(cluster)) if used and _may_see(audience, used) else None


def _may_see(audience: permissions.Audience, used: ScreenTicket) -> bool:
    """Return whether the screen is permitted now: a machine can lose its tag, or leave its node, while it is open."""
    rights = audience.rights(used.cluster_id)
    if isinstance(rights, Tier):
        return rights >= Tier.OPERATOR
    cluster = Cluster.objects.filter(pk=used.cluster_id).first()
    return cluster is not None and not permits.refusal(
        rights, permits.SCREEN, state_of(cluster), Key("role", used.role)
    )


async def _transfer(scope: Scope, receive: Receive, send: Send, stream: Stream, used: ScreenTicket) -> int | None:
    """Transfer data in both directions until one side or the permission ends."""
    directions = (_to_machine(receive, stream), _to_browser(send, stream), _check(scope, send, used))
    tasks = [asyncio.ensure_future(direction) for direction in directions]
    try:
        done, _pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        return next(iter(done)).result()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)


async def _to_machine(receive: Receive, stream: Stream) -> None:
    while (message := await receive())["type"] != "websocket.disconnect":
        if data := message.get("bytes"):
            await stream.write(data)


async def _to_browser(send: Send, stream: Stream) -> int:
    while data := await stream.read():
        await send({"type": "websocket.send", "bytes": data})
    return ENDED


async def _check(scope: Scope, send: Send, used: ScreenTicket) -> int:
    """Send the names of the other viewers when they change. Return when the user may no longer see the screen."""
    shown: list[str] = []
    while (viewers := await _in_thread(_viewers)(scope, used)) is not None:
        if viewers != shown:
            # A browser that does not read must not delay the next check: it could still send keys.
            with suppress(TimeoutError):
                async with asyncio.timeout(CHECK_SECONDS):
                    await _send_text(send, {"viewers": viewers})
            shown = viewers
        await asyncio.sleep(CHECK_SECONDS)
    return FORBIDDEN


def _viewers(scope: Scope, used: ScreenTicket) -> list[str] | None:
    """Return the names of the other viewers, or None if the user may no longer see the screen."""
    user = acting_user(scope)
    if user is None or not _may_see(permissions.audience(user), used):
        return None
    if not Cluster.objects.filter(pk=used.cluster_id, enabled=True).exists():
        return None
    tickets.renew(used)
    return tickets.other_viewers(used)


def _reason(message: Message, state: State, language: str) -> str:
    with translation.override(language if language in dict(settings.LANGUAGES) else settings.LANGUAGE_CODE):
        return sentence(message, names_of(state))


async def _send_text(send: Send, content: Mapping[str, object]) -> None:
    await send({"type": "websocket.send", "text": dumps(content)})
