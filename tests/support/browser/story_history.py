"""Adds the demo cluster Amsterdam with more than a day of history, in which BUILD-01 was limited to its node.

It runs in an installation: `manage.py shell -c "from tests.support.browser.story_history import add; add(WEBHOOK)"`.
"""

from datetime import timedelta
from unittest.mock import patch

from django.utils import timezone

from clustermgr.backends.simulator.machines import samples
from clustermgr.server import first_hour
from clusters.domain.commands import SetResource
from clusters.domain.items import Role
from clusters.operations import services
from tests.alerts.delivery.conftest import add_address

MACHINE, REASON = "BUILD-01", "Licence is tied to this server"
STEP = timedelta(hours=2)
NODE = samples.amsterdam(timezone.now()).state().find(Role, MACHINE).owner


def add(webhook):
    """Add the administrator's address for alerts, and the cluster."""
    add_address("Service desk", "webhook", webhook)
    began = timezone.now().replace(microsecond=0) - timedelta(hours=26)
    options = {"sample": "amsterdam", "began": began.isoformat(), "AutoBalancerMode": 0}
    cluster = services.add_cluster(
        "story", "AMS-STORY", "simulator", options, profile="2025", time_zone="Europe/Amsterdam"
    )
    limit = first_hour.Request(timedelta(hours=16), SetResource(f"{MACHINE}.vm", (("possible_owners", NODE),)), REASON)
    requests = {"amsterdam": (limit,)}
    with patch.multiple(first_hour, REQUESTS=requests, IDLE_STEP=STEP, REQUESTER="operator"):
        first_hour.simulate({cluster: first_hour.acquire_lease(cluster)}, began, first_hour.HOUR)
