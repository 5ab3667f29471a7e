"""Programs that keep requesting operations and causing failures through nginx, and remember what was accepted."""

import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import count, cycle
from random import Random
from typing import Any

from tests.alerts.delivery.receivers import Webhook
from tests.processes.callers import Caller
from tests.processes.waiting import wait_until

PROGRAMS = 4
PAUSE_SECONDS = 2.0  # of each program, between its requests
FAILING_SPEED = 10  # of the clocks of clusters whose nodes fail, so that their machines restart soon


@dataclass(frozen=True)
class Accepted:
    """A request that the console has accepted. `reason` is unique."""

    cluster: str
    action: str
    subject: str
    reason: str
    operation: str


class Workload:
    """Machines migrate and get checkpoints in the clusters `busy`. In `failing`, one node after the other fails."""

    def __init__(self, caller: Caller, busy: Sequence[str], failing: Sequence[str], alerts: Webhook) -> None:
        self.accepted: list[Accepted] = []
        self.failed_nodes: list[str] = []
        self._caller, self._busy, self._failing, self._alerts = caller, busy, failing, alerts
        self._numbers = count()
        self._has_ended = threading.Event()
        self._spares_nodes = self._has_failed = False
        self._programs: list[Future[None]] = []

    @contextmanager
    def running(self) -> Iterator[None]:
        """Work while the context lasts."""
        with ThreadPoolExecutor(PROGRAMS + len(self._failing)) as threads:
            shares = filter(None, (self._busy[place::PROGRAMS] for place in range(PROGRAMS)))
            self._programs += [threads.submit(self._operate, share) for share in shares]
            self._programs += [threads.submit(self._fail_nodes, slug) for slug in self._failing]
            try:
                yield
            except BaseException:
                self._has_failed = True
                raise
            finally:
                self.spare_nodes()
                self._has_ended.set()
        self.check()

    def spare_nodes(self) -> None:
        """Let no further node fail. Those that have failed are still repaired."""
        self._spares_nodes = True

    def check(self) -> None:
        """Raise what has ended a program."""
        for program in self._programs:
            if program.done():
                program.result()

    def alerts_about(self, node: str) -> list[dict[str, Any]]:
        """Return the alerts for people whose title names this node."""
        return [alert for alert in tuple(self._alerts.received) if node in alert["title"]]

    def _operate(self, slugs: Sequence[str]) -> None:
        chance = Random(slugs[0])
        machines = {slug: self._names(slug, "machines") for slug in slugs}
        nodes = {slug: self._names(slug, "nodes") for slug in slugs}
        for slug in cycle(slugs):
            if self._has_ended.wait(PAUSE_SECONDS):
                return
            machine, reason = chance.choice(machines[slug]), self._new_reason()
            if chance.random() < 0.5:
                self._request(slug, "create-checkpoint", machine, reason, label=reason)
            else:
                self._request(slug, "live-migrate", machine, reason, target=chance.choice(nodes[slug]))

    def _fail_nodes(self, slug: str) -> None:
        self._insist(slug, "set-clock", "", speed=str(FAILING_SPEED))
        for node in self._names(slug, "nodes"):
            if self._spares_nodes:
                return
            self._insist(slug, "break-power", node)
            self.failed_nodes.append(node)
            wait_until(self._has_alerts(node, 1), f"the failure of {node} is reported")
            (fault,) = self._caller.items(f"clusters/{slug}/faults")
            self._insist(slug, "heal", fault["id"])
            wait_until(self._has_alerts(node, 2), f"the return of {node} is reported")

    def _has_alerts(self, node: str, number: int) -> Callable[[], bool]:
        return lambda: self._has_failed or len(self.alerts_about(node)) >= number

    def _insist(self, slug: str, action: str, subject: str, **fields: str) -> None:
        reason = self._new_reason()
        wait_until(lambda: self._request(slug, action, subject, reason, **fields), f"{slug} accepts {action}")

    def _request(self, slug: str, action: str, subject: str, reason: str, **fields: str) -> bool:
        """Return whether the request was accepted. A machine may be busy, or on the target already."""
        body = {**({"objects": [subject]} if subject else {}), "reason": reason, **fields}
        answer = self._caller.api(f"clusters/{slug}/actions/{action}", body, key=reason)
        assert answer.status_code in (200, 202, 409), (action, answer.status_code, answer.text)
        operations = answer.json().get("operations", ())
        self.accepted += [Accepted(slug, action, subject, reason, operation["id"]) for operation in operations]
        return bool(operations)

    def _names(self, slug: str, kind: str) -> list[str]:
        return [item["name"] for item in self._caller.items(f"clusters/{slug}/{kind}")]

    def _new_reason(self) -> str:
        return f"request-{next(self._numbers)}"
