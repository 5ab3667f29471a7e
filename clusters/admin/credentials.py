"""Shows stored credentials with their public parts. No page shows the secret."""

from django.contrib import admin
from django.utils.translation import gettext_lazy as lazy

from clusters import models
from clusters.admin.names import model_names
from clusters.admin.readonly import ReadOnly, SeenBySuperusers
from clusters.presenters.words.fields import FIELDS

TEXTS = (
    FIELDS.register(
        {
            "public": lazy("public key"),
            "fingerprint": lazy("fingerprint"),
            "created_at": lazy("set at"),
            "refused_at": lazy("refused at"),
            "key_id": lazy("encrypted with key"),
        }
    ),
    model_names(models.Credential, lazy("credential"), lazy("credentials")),
)


@admin.register(models.Credential)
class CredentialAdmin(ReadOnly, SeenBySuperusers):
    """Credentials, which the Connection page and `addcluster` set. Like that page, only superusers can see them."""

    list_display = ("name", "cluster", "kind", "fingerprint", "created_at", "refused_at")
    list_filter = ("kind", "cluster")
    search_fields = ("name", "fingerprint")
    fields = ("cluster", "name", "kind", "public", "fingerprint", "key_id", "created_at", "refused_at")
    readonly_fields = fields
