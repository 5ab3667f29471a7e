"""The administration pages for bulk edits. Importing `lists` and `recent` registers theirs."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.bulk.admin import lists, recent
from clustermgr.bulk.models import BulkEdit
from clusters.admin.names import model_names

__all__ = ("lists", "recent")

TEXTS = (model_names(BulkEdit, lazy("bulk edit"), lazy("bulk edits")),)
