"""One installation for all tests: three processes, of which the first counts as running on another computer.

`PROCESSES_BROWSERS` and `PROCESSES_CLUSTERS` make it smaller.
"""

import os
import resource
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from math import ceil

import pytest

from tests.alerts.delivery.receivers import Webhook
from tests.processes.callers import Caller
from tests.processes.installation import OTHER_COMPUTER, Installation, installation
from tests.processes.services import missing_programs
from tests.processes.waiting import wait_for_none

BROWSERS = int(os.environ.get("PROCESSES_BROWSERS", "1000"))
CLUSTERS = [f"c{number:02}" for number in range(int(os.environ.get("PROCESSES_CLUSTERS", "50")))]
GUARDED = "guarded"  # one more cluster, which requires a second person
PAGES_PER_PERSON = 10
TEAMS = [CLUSTERS[first : first + 5] for first in range(0, len(CLUSTERS), 5)]
PEOPLE = [TEAMS[number % len(TEAMS)] if number % 11 else [] for number in range(ceil(BROWSERS / PAGES_PER_PERSON))]
"""The clusters that each person operates. Those without a team are administrators, who see all clusters."""
PASSWORD = "a password of the test"


@dataclass(frozen=True)
class Company:
    """The installation and its users. `alerts` receives the messages for people, `events` the signed ones."""

    site: Installation
    script: Caller
    sessions: list[str]
    alerts: Webhook
    events: Webhook


@pytest.fixture(scope="package")
def company(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Company]:
    if missing := missing_programs():
        pytest.skip(f"not installed: {', '.join(missing)}")
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    with ExitStack() as stack:
        alerts, events = stack.enter_context(Webhook()), stack.enter_context(Webhook())
        stack.callback(alerts.shutdown)
        stack.callback(events.shutdown)
        site = stack.enter_context(installation(tmp_path_factory.mktemp("installation"), OTHER_COMPUTER, {}, {}))
        made = site.call(
            "tests.processes.population.populate", CLUSTERS, GUARDED, PEOPLE, PASSWORD, alerts.url, events.url
        )
        site.start()
        script = Caller(site, made["token"])
        wait_for_none(lambda: [one["id"] for one in script.items("clusters") if one["stale"]], "all are observed")
        yield Company(site, script, made["sessions"], alerts, events)
