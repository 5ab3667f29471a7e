"""Stores the latest download of each cluster, so that every process can show and cancel it. No log is stored."""

import json
from dataclasses import asdict, replace
from datetime import datetime, timedelta
from functools import partial
from uuid import uuid4

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet

from clustermgr.maintenance.domain.log_downloads import MAX_MINUTES, RECORDED_AS, DownloadStage, LogDownload, NodeLogs
from clusters.access import permissions
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, from_parameter, say, to_parameter
from clusters.domain.operations import Status
from clusters.domain.times import pauses
from clusters.ledger import ledger, notify
from clusters.ledger.endings import end_operations
from clusters.models import Blob, Cluster, Operation
from clusters.operations import services
from clusters.operations.services import Refused
from clusters.presenters.current_state import state_of

NAME = "log-download"
CANCELLATIONS = frozenset({"logs-cancelled", "logs-browser-gone", "cancelled-by-user"})
SEEN_FOR = timedelta(seconds=30)
"""A download whose process has not stored its progress for so long has ended with that process."""


def begin(cluster: Cluster, minutes: int, user: User, now: datetime) -> LogDownload:
    """Record a download of the last minutes. A cluster has one at a time. Raises Denied and Refused."""
    permissions.require_operator(user, cluster)
    if not 1 <= minutes <= MAX_MINUTES:
        raise Refused(say("logs-period-invalid", most=MAX_MINUTES))
    names = sorted((node.name for node in state_of(cluster).all(Node)), key=str.casefold)
    if not names:
        raise Refused(say("logs-no-nodes"))
    download = LogDownload(uuid4().hex, minutes, user.pk, user.get_username(), now, tuple(map(NodeLogs, names)))
    with transaction.atomic():
        number = ledger.next_seq(cluster.pk)  # first, because its lock also covers the next lines
        if (other := _locked(cluster, now)) and not other.has_ended:
            raise Refused(say("logs-in-progress", user=other.user_name))
        _end_operation(cluster, other, number, now)
        services.record(cluster, CLUSTER, RECORDED_AS, user, has_ended=False)
        _store(cluster, download, now)
    return download


def latest(cluster: Cluster, now: datetime) -> LogDownload | None:
    return _download_in(Blob.objects.filter(cluster=cluster, name=NAME).first(), now)


def cancel(cluster: Cluster, token: str, user: User, now: datetime) -> None:
    """End the download if it is in progress. Its process notices that within seconds. Raises Denied."""
    permissions.require_operator(user, cluster)
    with transaction.atomic():
        if (download := _locked(cluster, now)) and download.token == token and not download.has_ended:
            _store(cluster, replace(download, failure=say("logs-cancelled", user=user.get_username())), now)
            record(AuditEvent.CANCEL_REQUESTED, user, cluster.name, cluster, action=RECORDED_AS)
    _end_operation_if_over(cluster, now)


def report(cluster: Cluster, download: LogDownload, now: datetime) -> Message:
    """Store the progress or the end. Return why the download must not continue, or NOTHING."""
    with transaction.atomic():
        stored = _locked(cluster, now)
        if stored is None or stored.token != download.token:
            return say("logs-console-stopped")
        failure = NOTHING if download.is_sent else stored.failure or download.failure or _refusal(cluster, download)
        _store(cluster, replace(download, failure=failure), now)
    if failure or download.is_sent:
        _end_operation_if_over(cluster, now)
    return failure


def end_abandoned(now: datetime) -> None:
    """End the operations of all downloads that are over, but whose process could not say so."""
    for cluster in Cluster.objects.filter(Exists(_running(OuterRef("pk")))):
        _end_operation_if_over(cluster, now)


def _end_operation_if_over(cluster: Cluster, now: datetime) -> None:
    if (download := latest(cluster, now)) and not download.has_ended:
        return
    # In a transaction of its own, because each must lock the ledger first, and progress needs no new number.
    with transaction.atomic():
        number = ledger.next_seq(cluster.pk)
        if (download := _locked(cluster, now)) is None or download.has_ended:
            _end_operation(cluster, download, number, now)


def _end_operation(cluster: Cluster, ended: LogDownload | None, number: int, now: datetime) -> None:
    failure = ended.failure if ended else say("logs-console-stopped")
    if failure.code in CANCELLATIONS:
        status = Status.CANCELLED
    elif failure:
        status = Status.FAILED
    else:
        status = Status.SUCCEEDED
    message = codec.encode(failure) if failure else {}
    end_operations(_running(cluster.pk), status=status, message=message, ended_at=now, seq=number)
    transaction.on_commit(partial(notify.position_changed_from_thread, cluster.pk, number))


def _running(cluster_id: int | OuterRef) -> QuerySet[Operation]:
    return Operation.objects.filter(cluster_id=cluster_id, status=Status.RUNNING, action=RECORDED_AS)


def _refusal(cluster: Cluster, download: LogDownload) -> Message:
    if _running(cluster.pk).filter(cancel_requested=True).exists():
        return say("cancelled-by-user")
    user = User.objects.filter(pk=download.user_id).first()
    is_enabled = Cluster.objects.filter(pk=cluster.pk, enabled=True).exists()
    is_allowed = user and is_enabled and not permissions.refusal(user, cluster)
    return NOTHING if is_allowed else say("logs-permission-ended", user=download.user_name)


def _locked(cluster: Cluster, now: datetime) -> LogDownload | None:
    return _download_in(Blob.objects.select_for_update().filter(cluster=cluster, name=NAME).first(), now)


def _store(cluster: Cluster, download: LogDownload, now: datetime) -> None:
    nodes = [(logs.node, logs.stage, logs.sent, logs.size, to_parameter([logs.reason])) for logs in download.nodes]
    texts = {"began_at": download.began_at.isoformat(), "failure": to_parameter([download.failure]), "nodes": nodes}
    body = json.dumps(asdict(download) | texts).encode()
    Blob.objects.update_or_create(cluster=cluster, name=NAME, defaults={"at": now, "body": body})


def _download_in(blob: Blob | None, now: datetime) -> LogDownload | None:
    if blob is None:
        return None
    try:
        values = json.loads(bytes(blob.body))
        nodes = tuple(
            NodeLogs(node, DownloadStage(stage), sent, size, from_parameter(reason)[0])
            for node, stage, sent, size, reason in values["nodes"]
        )
        began_at = datetime.fromisoformat(values["began_at"])
        failure = from_parameter(values["failure"])[0]
        download = LogDownload(**values | {"began_at": began_at, "failure": failure, "nodes": nodes})
    except KeyError, TypeError, ValueError:  # another version of the console has stored it
        return None
    is_abandoned = not download.has_ended and pauses.is_over(SEEN_FOR, blob.at, now)
    return replace(download, failure=say("logs-console-stopped")) if is_abandoned else download
