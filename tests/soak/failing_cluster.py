"""A simulated cluster with a fast clock, random events, failures, and administrators who work on it."""

import time
import uuid
from http import HTTPStatus
from random import Random
from urllib.error import HTTPError

from tests.support.console_process import Console, Visitor

SLUG = "soak"
NODES, MACHINES = 16, 1000
SIZE = ("sample=sized", "profile=2025", f"nodes={NODES}", f"machines={MACHINES}")
SPEED = "100"
REPAIR_CHANCE = 0.3
MAX_WAIT_SECONDS = 120
ACTIONS = (
    ("node", "break-power"),
    ("node", "break-isolate"),
    ("node", "break-storage-path"),
    ("node", "break-flap"),
    ("node", "pause-drain"),
    ("node", "resume-fail-back"),
    ("disk", "break-volume"),
    ("cluster", "break-witness"),
    ("role", "break-guest-crash"),
    ("role", "break-guest-hang"),
    ("role", "live-migrate-best"),
    ("role", "stop-machine"),
    ("role", "start-role"),
)


class FailingCluster:
    """Create it before the server starts."""

    def __init__(self, console: Console, chance: Random) -> None:
        self._chance = chance
        console.manage("addcluster", SLUG, "--backend", "simulator", *(f"--option={option}" for option in SIZE))

    def set_speed(self, visitor: Visitor, speed: str) -> None:
        """Change the speed of its clock. With 0, nothing changes any more."""
        until = time.monotonic() + MAX_WAIT_SECONDS
        # Refused while another operation on the whole cluster, such as a repair, is in progress.
        while not self._request(visitor, "cluster", "set-clock", speed=speed):
            assert time.monotonic() < until, "the cluster does not change the speed of its clock"
            time.sleep(1)

    def change(self, visitor: Visitor) -> None:
        """Cause a failure, request something, or repair everything."""
        kind, action = self._chance.choice(ACTIONS)
        if self._chance.random() < REPAIR_CHANCE:
            kind, action = "cluster", "heal-all"
        self._request(visitor, kind, action, seconds="30")

    def fail(self, visitor: Visitor) -> None:
        """Cause a failure that is not repaired."""
        self._request(visitor, "node", "break-power")

    def _request(self, visitor: Visitor, kind: str, action: str, **answers: str) -> bool:
        """Return whether the action was accepted: the state of the cluster must allow it, and the database respond."""
        address = f"/clusters/{SLUG}/do/{action}?kind={kind}"
        try:
            visitor.confirm(address, key=self._key(kind), token=uuid.uuid4().hex, **answers)
        except HTTPError as refusal:
            refusal.close()
            if refusal.code == HTTPStatus.SERVICE_UNAVAILABLE:
                print(f"{action}: the database was busy", flush=True)
            elif refusal.code >= HTTPStatus.INTERNAL_SERVER_ERROR:
                raise
            return False
        return True

    def _key(self, kind: str) -> str:
        match kind:
            case "node":
                return f"{SLUG.upper()}-HV{self._chance.randint(1, NODES):02}"
            case "disk":
                return f"CSV{self._chance.randint(1, 4):02}"
            case "role":
                return f"VM-{self._chance.randint(1, MACHINES):04}"
        return "self"
