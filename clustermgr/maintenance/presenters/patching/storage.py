"""What the page of a run says about pools and mirrors: the repair, and disks that stay in maintenance mode."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.maintenance.domain.patching import repairs
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.storage_mode import ModePhase
from clusters.domain.messages import NOTHING, Message
from clusters.domain.pools.copies import why_drives_unknown
from clusters.domain.pools.mirrors import why_mirrors_need
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.pools.settling import settling
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.pools.repairs import RepairLine, present_repair
from clusters.presenters.words.durations import duration
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class StorageBanner:
    """The content of `maintenance/patching/storage.html`."""

    mark: StateMark
    text: str
    pool_href: str
    jobs: tuple[RepairLine, ...] = ()
    asks_at: datetime | None = None

    @property
    def ends_at(self) -> datetime | None:
        """None until the estimate of every job is steady."""
        ends = [job.ends_at for job in self.jobs]
        return max(filter(None, ends), default=None) if all(ends) else None


def storage_banner(cluster: Cluster, run: Run, state: State, names: Names) -> StorageBanner | None:
    """Return None unless the run waits for the storage."""
    href = reverse("pools", args=[cluster.slug]) if has_direct_storage(state) else ""
    if run.mode_problem:
        mark = StateMark("warn", "warn", _("Storage maintenance mode has not ended"))
        return StorageBanner(mark, sentence(run.mode_problem, names), href)
    if run.storage_wait_since is None:
        return None
    storage = settling(state)
    why = sentence((storage.why or why_drives_unknown(state)) if href else _awaited_mirror(run, state), names)
    jobs = tuple(present_repair(cluster, job) for job in sorted(storage.jobs, key=lambda job: job.name))
    if run.is_held:
        return StorageBanner(StateMark("warn", "warn", _("The storage is not ready")), why, href, jobs) if why else None
    if repairs.waiting_node(run) is None:
        return None
    if storage.is_unknown:
        word = _("Waiting for the state of the pool")
    else:
        word = _("Waiting for repair") if jobs else _("The storage is not ready")
    asks_at = run.storage_wait_since + timedelta(hours=repairs.MAX_REPAIR_HOURS)
    text = f"{why} {_what_follows(run, names)}".strip()
    return StorageBanner(StateMark("queued", "work", word), text, href, jobs, asks_at)


def _awaited_mirror(run: Run, state: State) -> Message:
    reasons = (why_mirrors_need(state, work.node) for work in run.nodes if work.stage is PatchingStage.WAITING)
    return next(filter(None, reasons), NOTHING)


def _what_follows(run: Run, names: Names) -> str:
    stages = [PatchingStage.STORAGE_MAINTENANCE]
    if not run.stopping:
        stages.append(PatchingStage.WAITING)
    node = next((work.node for stage in stages for work in run.nodes if work.stage is stage), None)
    if node is None:
        return _("The run ends when all volumes are healthy.")
    text = _("The run continues with %(node)s when all volumes are healthy.")
    return "" if run.paused else text % {"node": names.get(node, node)}


def repair_of(work: NodeWork) -> tuple[datetime | None, str]:
    """Return when the wait for the node's repair began, and how long it took if the run saw its end."""
    began = next((step.at for step in reversed(work.reached) if step.stage is PatchingStage.REPAIRING), None)
    return began, duration(work.settled_at - began) if began and work.settled_at else ""


def left_in_mode(run: Run, names: Names) -> Iterator[str]:
    """Yield what is still to do about disks whose maintenance mode the run has not ended."""
    for work in run.nodes:
        if work.storage_mode.phase is ModePhase.LEFT:
            text = (
                _("Resume %(node)s soon. Until then, its disks are in storage maintenance mode.")
                if work.storage_mode.is_by_drain
                else _("End storage maintenance mode in the menu of %(node)s. Until then, the volumes stay degraded.")
            )
            yield text % {"node": names.get(work.node, work.node)}
