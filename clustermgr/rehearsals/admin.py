"""Lists the runs of the ready-made rehearsals, their schedules, and accepted losses. They are changed on their page."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.rehearsals import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers, show


class RehearsalAdmin(ReadOnly, SeenBySuperusers):
    """Other users see the same on the page of each cluster."""


TEXTS = (
    model_names(models.DrillRun, lazy("run of rehearsals"), lazy("runs of rehearsals")),
    model_names(models.NightlyDrill, lazy("nightly rehearsal"), lazy("nightly rehearsals")),
    model_names(models.Recording, lazy("recorded rehearsal"), lazy("recorded rehearsals")),
    model_names(models.AcceptedLoss, lazy("accepted loss"), lazy("accepted losses")),
)

for _model, _columns in (
    (models.DrillRun, "cluster requested_by_name requested_at ended_at"),
    (models.NightlyDrill, "cluster hour"),
    (models.AcceptedLoss, "cluster key reason accepted_by_name accepted_at"),
):
    show(_model, RehearsalAdmin, _columns, "cluster", fields=_columns.split(), readonly_fields=_columns.split())

show(models.Recording, ReadOnly, "name cluster started_at job", "cluster", exclude=models.Recording.LARGE_FIELDS)
