"""Lists the kept findings and the checks of files. Findings are kept on the page Housekeeping."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.housekeeping import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers, show


class HousekeepingAdmin(ReadOnly, SeenBySuperusers):
    """Other users see their part on the page Housekeeping."""


TEXTS = (
    model_names(models.KeptFinding, lazy("kept finding"), lazy("kept findings")),
    model_names(models.FileCheck, lazy("check for unused files"), lazy("checks for unused files")),
)

show(models.KeptFinding, HousekeepingAdmin, "name cluster kind reason until", "cluster")
show(models.FileCheck, HousekeepingAdmin, "cluster", "cluster")
