"""Has real clusters confirm which of their files are unused, and stores the results."""

import asyncio
import logging
from collections.abc import Collection
from datetime import datetime

from clustermgr.housekeeping.domain import files
from clustermgr.housekeeping.domain.files import CheckedFiles
from clustermgr.housekeeping.models import FileCheck
from clusters.access import permissions, selectors
from clusters.contract.backend import Answer, Backend, BackendError, Question
from clusters.domain import codec
from clusters.domain.messages import say
from clusters.domain.values.traits import Trait
from clusters.domain.values.unused_files import UNUSED_FILES
from clusters.ledger.database.threads import in_database_thread
from clusters.ledger.log_names import log_name
from clusters.models import Cluster
from clusters.presenters.current_state import state_of

CHECK_SECONDS = 600

log = logging.getLogger(__name__)


def lists_files(cluster: Cluster) -> bool:
    """On Windows, only the endpoint's role for operators can list files."""
    return cluster.backend != "windows" or cluster.options.get("acts") is True


def last_checks(cluster_ids: Collection[int]) -> dict[int, CheckedFiles]:
    rows = FileCheck.objects.filter(cluster_id__in=cluster_ids).values_list("cluster_id", "result")
    return {cluster_id: codec.decode(result) for cluster_id, result in rows}


def due_checks(cluster_ids: Collection[int], now: datetime) -> dict[int, tuple[str, ...]]:
    """Return the files to examine, for those of the clusters whose check is due."""
    states = {one.pk: state_of(one) for one in _real_clusters(cluster_ids) if lists_files(one)}
    last = last_checks(states.keys())
    return {
        cluster_id: files.to_examine(state)
        for cluster_id, state in states.items()
        if files.has_volumes(state) and files.is_due(state, last.get(cluster_id), now)
    }


async def check_files(cluster_id: int, backend: Backend, paths: tuple[str, ...], now: datetime) -> None:
    """Store the answer of the cluster, or why there is none."""
    disks = await in_database_thread(_disks_digest, cluster_id)
    try:
        async with asyncio.timeout(CHECK_SECONDS):
            answer = await backend.ask(Question(UNUSED_FILES, files=paths))
    except BackendError as error:
        answer = Answer((error.message,))
    except TimeoutError:
        answer = Answer((say("no-answer-in-time", seconds=CHECK_SECONDS),))
    except Exception:
        # A fault in one backend must not keep the other clusters from their checks.
        log.exception("cluster %s: its files could not be checked", log_name(cluster_id))
        answer = Answer((say("backend-failed"),))
    await in_database_thread(_store, cluster_id, paths, disks, answer, now)


def _disks_digest(cluster_id: int) -> str:
    return next((files.disks_digest(state_of(one)) for one in _real_clusters([cluster_id])), "")


def _store(cluster_id: int, paths: tuple[str, ...], disks: str, answer: Answer, now: datetime) -> None:
    clusters = {cluster.pk: cluster for cluster in _real_clusters()}
    if clusters.pop(cluster_id, None):  # it may have been removed meanwhile
        elsewhere = files.named_elsewhere(answer.unused, map(state_of, clusters.values()))
        result = codec.encode(CheckedFiles(now, paths, answer.unused, answer.messages, elsewhere, disks))
        FileCheck.objects.update_or_create(cluster_id=cluster_id, defaults={"result": result})


def _real_clusters(among: Collection[int] | None = None) -> list[Cluster]:
    """Without `among`, this loads the states of all clusters, also those that other processes control."""
    clusters = (one for one in selectors.clusters(permissions.EVERYTHING) if among is None or one.pk in among)
    return [cluster for cluster in clusters if Trait.SIMULATED not in state_of(cluster).cluster.traits]
