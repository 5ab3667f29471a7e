"""The open patching run of a cluster, for every page of the cluster, the start page and walls."""

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services.patching import run_of
from clusters.models import Cluster
from clusters.models.query_internals import Prepared
from clusters.presenters.current_state import cached_until_change, moment_of
from clusters.presenters.lists.facts import StateLink
from clusters.presenters.words.states import StateMark

_open_runs = Prepared(lambda cluster: PatchingRun.objects.filter(cluster=cluster, ended_at=None)[:1])


@cached_until_change
def open_run(cluster: Cluster) -> tuple[PatchingRun, Run] | None:
    """Return the run that is open now. How far a run was at an earlier moment is not stored."""
    rows = () if moment_of(cluster) else _open_runs(cluster.pk)
    return next(((row, run_of(row)) for row in rows), None)


@cached_until_change
def open_patching(cluster: Cluster) -> StateLink | None:
    """Return how far the open run of the cluster is, or that it waits for a person. None if there is no open run."""
    if moment_of(cluster):
        return _earlier_patching(cluster)
    if (found := open_run(cluster)) is None:
        return None
    row, run = found
    figures = {"done": sum(work.was_patched for work in run.nodes), "total": len(run.nodes)}
    if run.stopping:
        mark = StateMark("maint", "work", _("Patching %(done)s/%(total)s: stopping") % figures)
    elif run.is_held or run.mode_problem or any(work.waits_for_person for work in run.nodes):
        mark = StateMark("warn", "warn", _("Patching %(done)s/%(total)s: waiting for you") % figures)
    elif run.paused:
        mark = StateMark("maint", "work", _("Patching %(done)s/%(total)s: paused") % figures)
    else:
        mark = StateMark("drain", "work", _("Patching %(done)s/%(total)s") % figures)
    return StateLink(mark, reverse("patching-run", args=[cluster.slug, row.pk]))


def _earlier_patching(cluster: Cluster) -> StateLink | None:
    """Return the run that was open at the moment. How far it was is not stored."""
    moment = moment_of(cluster)
    assert moment
    was_open = Q(ended_at=None) | Q(ended_at__gte=moment.wall)
    rows = PatchingRun.objects.filter(was_open, cluster=cluster, requested_at__lt=moment.wall)
    number = rows.values_list("pk", flat=True).first()
    if number is None:
        return None
    return StateLink(StateMark("drain", "work", _("Patching")), reverse("patching-run", args=[cluster.slug, number]))
