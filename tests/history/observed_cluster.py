"""A simulated cluster with a controller and incidents, on a wall clock that the test advances."""

from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from html.parser import HTMLParser
from typing import Any

import pytest
from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.backends.simulator.backend import Saved, Simulator
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.times.moments import whole_second, with_moment
from clusters.incidents.evaluator import Evaluator
from clusters.ledger import lease
from clusters.models import Ledger
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.simulation import storm


class NoStore:
    """The simulation is not stored, because no process takes over."""

    async def load(self) -> Saved:
        return Saved()

    async def save(self, checkpoint: bytes, at: datetime) -> None:
        """Store nothing."""

    async def record_arrivals(self, at: datetime, requests: Any) -> None:
        """Store nothing."""


class ObservedCluster:
    """`error` is raised by each observation while it is set."""

    def __init__(self, engine: Engine, monkeypatch: pytest.MonkeyPatch, slug: str = "lab") -> None:
        self.engine, self.wall = engine, timezone.now()
        self.error: Exception | None = None
        monkeypatch.setattr(timezone, "now", lambda: self.wall)
        self.user = User.objects.create_superuser(f"admin-{slug}")
        self.client = Client()
        self.client.force_login(self.user)
        self.cluster = services.add_cluster(slug, slug.upper(), "simulator")
        self.path = f"/clusters/{slug}/"
        began = self.wall
        backend = Simulator(
            lambda: engine, VIRTUAL_MACHINES, NoStore(), lambda: (self.wall - began).total_seconds(), max_step_s=3600
        )
        observe = backend.observe

        async def observe_or_fail(cursor: str) -> Observation:
            if self.error:
                raise self.error
            backend._thread_work = None  # it belongs to the event loop of the previous step
            return replace(await observe(cursor), sources=(Source(MAIN_SOURCE, self.wall),))

        monkeypatch.setattr(backend, "observe", observe_or_fail)
        term = lease.acquire(self.cluster.pk, "test", self.wall)
        assert term is not None
        self.controller = Controller(self.cluster.pk, backend, term, "", lambda: self.wall)
        self.evaluator = Evaluator(self.cluster.pk, term)
        self.advance(0)

    @property
    def at(self) -> datetime:
        """The moment that the clock of the cluster shows."""
        return whole_second(self.engine.moment())

    def advance(self, seconds: int) -> None:
        """Let the time pass, and observe the cluster once."""
        self.wall += timedelta(seconds=seconds)
        async_to_sync(self.controller.step)()
        self.evaluator.evaluate(Ledger.objects.get(cluster=self.cluster), {}, self.wall)

    def request(self, line: str) -> None:
        """Request the commands of a line of a scenario, a second later."""
        self.wall += timedelta(seconds=1)
        for command in storm.commands(self.engine, line):
            with suppress(services.Refused, services.Busy):
                services.request(self.cluster, command, self.user)
        self.advance(0)

    def page(self, address: str, at: datetime | None = None, status: int = 200) -> str:
        """Return a page of the cluster."""
        response = self.client.get(with_moment(self.path + address, at))
        assert response.status_code == status, f"{address}: {texts(response.content.decode(), ('main',))[:3]}"
        return response.content.decode()


class _Texts(HTMLParser):
    def __init__(self, ids: tuple[str, ...], without: tuple[str, ...]) -> None:
        super().__init__()
        self.ids, self.without = ids, without
        self.open: list[bool | None] = []  # for each open element: True if it is wanted, False if it is left out
        self.found: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag not in ("meta", "link", "input", "br", "img", "hr", "col"):
            values = dict(attrs)
            names = {tag, *values, *(values.get("class") or "").split()}
            self.open.append(False if names & set(self.without) else values.get("id") in self.ids or None)
            self.handle_data(" ".join(name for name in names if name.startswith("tone-")))

    def handle_endtag(self, tag: str) -> None:
        self.open.pop()

    def handle_data(self, data: str) -> None:
        if data.strip() and True in self.open and False not in self.open:
            self.found.append(" ".join(data.split()))


def texts(html: str, ids: tuple[str, ...], without: tuple[str, ...] = ()) -> list[str]:
    """Return the texts and colours in the elements with these ids, without some tags, attributes and classes."""
    parser = _Texts(ids, without)
    parser.feed(html)
    return parser.found
