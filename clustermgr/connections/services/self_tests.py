"""Requests self-tests, runs them, and reads their stored results."""

import asyncio
import gzip
from collections.abc import Mapping
from datetime import datetime
from functools import partial
from typing import cast

from django.conf import settings
from django.db import transaction
from django.utils.module_loading import import_string

from clustermgr.connections.models import SelfTestRun
from clusters.access.permissions import User
from clusters.contract.backend import Refused
from clusters.contract.self_tests import Progress, SelfTest, SelfTestReport, SelfTestSection
from clusters.credentials import of_clusters as credentials
from clusters.domain import codec
from clusters.domain.messages import NOTHING, Message, say
from clusters.models import Cluster


def has_self_test(cluster: Cluster) -> bool:
    return cluster.backend in _self_tests()


async def run(cluster: Cluster, progress: Progress, listen_s: float) -> SelfTestReport:
    """Run the self-test with the stored connection, without storing its result. Raises Refused."""
    if not await asyncio.to_thread(has_self_test, cluster):  # the first call loads the backends
        raise Refused(say("self-test-unavailable"))
    secrets = credentials.secrets_of(cluster)
    mark_refused = partial(credentials.amark_refused, cluster)
    return await _self_tests()[cluster.backend](cluster.options, secrets, mark_refused, progress, listen_s)


def request(cluster: Cluster, user: User, now: datetime) -> None:
    """Replace the last results by a new test, which begins within seconds. A test in progress continues."""
    with transaction.atomic():
        SelfTestRun.objects.filter(cluster=cluster, ended_at__isnull=False).only("pk").delete()
        defaults = {"requested_by_name": user.get_username(), "requested_at": now}
        SelfTestRun.objects.get_or_create(cluster=cluster, defaults=defaults)


def cancel(cluster: Cluster) -> None:
    """Delete a test that has not ended. The process that runs it then stops it."""
    SelfTestRun.objects.filter(cluster=cluster, ended_at=None).delete()


def latest(cluster: Cluster) -> SelfTestRun | None:
    return SelfTestRun.objects.filter(cluster=cluster).defer("recording").first()


def results(row: SelfTestRun) -> tuple[tuple[SelfTestSection, ...], Message]:
    """Return the results of a test, and why there are none."""
    try:
        return codec.decode_as(tuple[SelfTestSection, ...], row.sections), codec.decode(
            row.error
        ) if row.error else NOTHING
    except KeyError, TypeError, ValueError:
        return (), say("self-test-unreadable")


def recording(row: SelfTestRun) -> bytes:
    """Return the file; it is empty if the test has not written one."""
    return gzip.decompress(bytes(row.recording))


def file_name(at: datetime) -> str:
    """Return the name of a recording. Like the file, it does not contain the name of the cluster."""
    return f"self-test-{at:%Y%m%d-%H%M%S}.json"


def _self_tests() -> Mapping[str, SelfTest]:
    return cast(Mapping[str, SelfTest], import_string(settings.BACKEND_SELF_TESTS))
