"""Defines the commands of the console in `console.py`: create clusters, commit changes, measure parts of the server."""

import resource
import threading
import time
from datetime import UTC, datetime
from http import HTTPStatus
from pathlib import Path
from statistics import median
from typing import Any

from channels.db import database_sync_to_async
from channels.generic.websocket import AsyncWebsocketConsumer
from channels.layers import get_channel_layer
from django.conf import settings
from django.contrib.auth import BACKEND_SESSION_KEY, HASH_SESSION_KEY, SESSION_KEY
from django.contrib.auth.models import User
from django.contrib.sessions.backends.db import SessionStore
from django.db import connection
from django.http import HttpRequest
from django.template.loader import render_to_string
from django.test import Client
from django.test.utils import CaptureQueriesContext

from benchmarks.support.readings import recorded
from benchmarks.support.screens import connected
from benchmarks.support.sizes import changed, cluster_of, without_migrations
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.samples import large
from clusters.access import permissions, selectors, session_keys, tokens
from clusters.access.permissions import Audience
from clusters.contract.backend import Observation
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.ledger import ledger, notify, positions, snapshots
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.pace import Pace
from clusters.live import page_views, updates
from clusters.live.frames import local_frames
from clusters.live.regions import EVERY_KIND, REGIONS, PageRegion, Region, View, by_name, presented
from clusters.models import Cluster, Ledger
from clusters.presenters.pages.cluster_row import present_row

GROUP = "plain"


def one_line(slug: str, audience: Audience) -> View:
    """Return the view of a page that has only the line of a cluster, and no tree."""
    [cluster] = (cluster.pk for cluster in selectors.outlines(audience) if cluster.slug == slug)
    return View((cluster,), (PageRegion("line", cluster),), None, "en", audience)


REGIONS.register_unique(
    by_name(Region("line", "clusters/start/_row.html", EVERY_KIND, presented("row", present_row)))
).install()
page_views.OWN_VIEWS.register_unique({"bench": one_line}).install()


class Plain(AsyncWebsocketConsumer):
    """A websocket as in the tutorial of Django Channels: a member of a group."""

    async def connect(self) -> None:
        await self.channel_layer.group_add(GROUP, self.channel_name)
        await self.accept()

    async def send_text(self, event: dict[str, Any]) -> None:
        await self.send(text_data=event["text"])


class Commands:
    """Each public method is a command."""

    def __init__(self) -> None:
        self.plain_socket = Plain.as_asgi()
        self._states: dict[int, State] = {}
        self._watched: dict[str, updates.Page] = {}

    async def load(self, slug: str, nodes: int, roles: int) -> dict[str, Any]:
        """Create a cluster of that size. Return how long its first commit took."""
        return await database_sync_to_async(self._load)(slug, nodes, roles)

    def _load(self, slug: str, nodes: int, roles: int) -> dict[str, Any]:
        cluster = Cluster.objects.create(slug=slug, name=slug, backend="simulator")
        Ledger.objects.create(cluster=cluster, epoch="bench")
        return {"cluster": cluster.pk, **self._commit(cluster.pk, cluster_of(nodes, roles))}

    async def commit(self, cluster: int, changes: int, first: int = 0, quiet: bool = False) -> dict[str, Any]:
        """Change so many roles, beginning with number `first`, in one commit, and notify the pages.

        `at` is the time at the end of the commit.
        """
        answer = await in_database_thread(self._change, cluster, changes, first)  # like controllers
        if not quiet:
            await notify.position_changed(cluster, answer["seq"])
        return answer

    def _change(self, cluster: int, changes: int, first: int = 0) -> dict[str, Any]:
        if cluster not in self._states:
            self._states[cluster] = snapshots.current(cluster).state
        return self._commit(cluster, changed(self._states[cluster], changes, first))

    def _commit(self, cluster: int, state: State) -> dict[str, Any]:
        began, worked = time.perf_counter(), time.thread_time()
        now = datetime.now(UTC)
        seq = ledger.commit(cluster, 0, Observation(now, state), (), now, Pace())
        self._states[cluster] = state
        cpu_ms = 1000 * (time.thread_time() - worked)
        return {"seq": seq, "ms": 1000 * (time.perf_counter() - began), "cpu_ms": cpu_ms, "at": time.time()}

    async def served(self, path: str, times: int) -> dict[str, Any]:
        """Return the median processor time of a page in Django, without the network, in milliseconds."""
        return {"ms": await database_sync_to_async(_served)(path, times)}

    async def watch(self, address: str, cluster: int) -> dict[str, Any]:
        """Open a page. Before, all roles end what they do, so that all clusters start in the same state."""
        return await database_sync_to_async(self._watch)(address, cluster)

    def _watch(self, address: str, cluster: int) -> dict[str, Any]:
        self._commit(cluster, without_migrations(self._states[cluster]))
        view = page_views.view_of(address, permissions.EVERYTHING, "en")
        assert view is not None
        at, token = positions.now(view.clusters), ""
        if view.page_list is not None:
            token = updates.render_list(Cluster.objects.get(pk=cluster), view.page_list)[1]
        self._watched[address] = updates.restore_page(view, at, token)
        return {}

    async def frame(self, address: str, cluster: int) -> dict[str, Any]:
        """Measure a commit of one change, and the update of an open page."""
        return await database_sync_to_async(self._frame)(address, cluster)

    def _frame(self, address: str, cluster: int) -> dict[str, Any]:
        commit, page = self._change(cluster, 1), self._watched[address]
        upto = positions.now(page.view.clusters)
        began = time.thread_time()
        outcome = updates.render_frame(page, upto)
        cpu_ms = 1000 * (time.thread_time() - began)
        assert isinstance(outcome, updates.Frame)
        self._watched[address] = outcome.page
        return {"commit_cpu_ms": commit["cpu_ms"], "cpu_ms": cpu_ms, "bytes": len(outcome.html)}

    async def idle(self, address: str) -> dict[str, Any]:
        """Measure the check of an open page whose cluster has not changed."""
        return await database_sync_to_async(self._idle)(address)

    def _idle(self, address: str) -> dict[str, Any]:
        page = self._watched[address]
        with CaptureQueriesContext(connection) as queries:
            began = time.perf_counter()
            assert updates.is_current(page, page.position)
            took = 1000 * (time.perf_counter() - began)
        return {"untouched_queries": len(queries), "untouched_ms": round(took, 3)}

    async def lose_node(self) -> dict[str, Any]:
        """Measure how long the simulator takes for the minute in which a node of the largest sample loses power."""
        return await database_sync_to_async(_lose_node)()

    async def read(self) -> dict[str, Any]:
        """Measure the readings of the largest sample."""
        return await database_sync_to_async(recorded)()

    async def group_send(self, cluster: int) -> dict[str, Any]:
        """Read and render a page part once, and send it to the group of plain websockets. `at` is the time before."""
        began = time.time()
        text = await database_sync_to_async(_fragment)(cluster)
        rendered = time.time()
        layer = get_channel_layer()
        assert layer is not None
        await layer.group_send(GROUP, {"type": "send_text", "text": text})
        return {"at": began, "rendering_s": rendered - began}

    async def session(self, user: str = "bench") -> dict[str, Any]:
        """Return the session cookie of an administrator."""
        return {"cookie": await database_sync_to_async(_session)(user)}

    async def screens(self, count: int, walls: int) -> dict[str, Any]:
        """Connect new screens to new walls. Return the address and the cookie of each screen."""
        return {"screens": await database_sync_to_async(connected)(count, walls)}

    async def tokens(self, count: int) -> dict[str, Any]:
        """Return new tokens of the administrator, after `session` has created that user."""
        return {"tokens": await database_sync_to_async(_tokens)(count)}

    async def used(self) -> dict[str, Any]:
        """Return the processor time so far, and the present memory and threads."""
        kilobytes = int(Path("/proc/self/statm").read_bytes().split()[1]) * resource.getpagesize() / 1024  # noqa: ASYNC240
        return {"ms": 1000 * time.process_time(), "memory_kb": kilobytes, "threads": threading.active_count()}

    async def counted(self) -> dict[str, Any]:
        """Return the number of renderings so far, and the memory in use."""
        kilobytes = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
        return {"rendered": local_frames().rendered, "memory_mb": kilobytes / 1024}


def _fragment(cluster: int) -> str:
    found = Cluster.objects.get(pk=cluster)
    return render_to_string("clusters/start/_row.html", {"cluster": found, "row": present_row(found)})


def _served(path: str, times: int) -> float:
    client = Client(headers={"host": "127.0.0.1"})
    client.force_login(User.objects.get(username="bench"))
    took = []
    for _ in range(times + 1):
        began = time.thread_time()
        answer = client.get(path)
        took.append(1000 * (time.thread_time() - began))
        assert answer.status_code == HTTPStatus.OK, answer.status_code
    return round(median(took[1:]), 1)


def _lose_node() -> dict[str, Any]:
    began = time.perf_counter()
    engine = large(datetime(2026, 1, 5, 8, tzinfo=UTC))
    built = time.perf_counter() - began
    node = engine.facts.nodes()[0]
    hit = sum(role.owner == node.id for role in engine.facts.all(Role))
    engine.run_until(engine.now + 1000)
    engine.state()
    began = time.perf_counter()
    engine.submit("loss", InjectFault(Fault(FaultType.POWER, node.id)))
    engine.run_until(engine.now + 60_000)
    took = time.perf_counter() - began
    nodes, roles = len(engine.facts.nodes()), len(engine.facts.all(Role))
    return {
        "nodes": nodes, "roles": roles, "roles_on_it": hit, "build_s": round(built, 2),
        "minute_of_cluster_time_s": round(took, 2), "state_ms": _timed_state(engine),
    }  # fmt: skip


def _timed_state(engine: Engine) -> float:
    began = time.perf_counter()
    engine.state()
    return round(1000 * (time.perf_counter() - began), 1)


def _tokens(count: int) -> list[str]:
    owner, now = User.objects.get(username="bench"), datetime.now(UTC)
    return [tokens.create(owner, f"script {number}", ["read"], now)[1] for number in range(count)]


def _session(name: str) -> str:
    user, _ = User.objects.get_or_create(username=name, is_superuser=True)
    store = SessionStore()
    store[SESSION_KEY], store[HASH_SESSION_KEY] = str(user.pk), user.get_session_auth_hash()
    store[BACKEND_SESSION_KEY] = "django.contrib.auth.backends.ModelBackend"
    request = HttpRequest()
    request.session = store
    session_keys.remember_rights(None, request, user)  # otherwise the first page replaces the key
    store.create()
    return f"{settings.SESSION_COOKIE_NAME}={store.session_key}"
