"""Lists what tells a role from an earlier one with the same name."""

from django.utils.translation import gettext_lazy as lazy

from clusters import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers, show


class IdentityAdmin(ReadOnly, SeenBySuperusers):
    """Only the controller of the cluster writes these rows."""


TEXTS = (
    model_names(models.UnconfirmedRole, lazy("missing or unread role"), lazy("missing or unread roles")),
    model_names(models.EndedRole, lazy("deleted role"), lazy("deleted roles")),
)

for _model, _columns in ((models.UnconfirmedRole, "cluster role seq"), (models.EndedRole, "cluster role seq at")):
    show(_model, IdentityAdmin, _columns, "cluster", fields=_columns.split(), readonly_fields=_columns.split())
