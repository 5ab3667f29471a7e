"""Pages to edit clusters, and the list of their latest self-tests."""

from collections.abc import Sequence
from typing import Any

from django.contrib import admin, messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.forms import ModelForm
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections import models
from clustermgr.connections.presenters.connection import removal_refusal
from clustermgr.connections.services.registration import RESERVED, count_unfinished, name_in_use
from clustermgr.connections.services.windows import passwords
from clusters.admin.names import model_names
from clusters.admin.readonly import BySuperusers, ReadOnly, Scoped, SeenBySuperusers
from clusters.domain.actions.definition import Risk
from clusters.domain.messages import say
from clusters.domain.protections import cluster_refusal
from clusters.forms.host_addresses import parse_name
from clusters.ledger import lease, ledger, notify
from clusters.models import Cluster, Grant
from clusters.operations import approvals, connections, services
from clusters.presenters.current_state import state_of
from clusters.presenters.words.sentences import sentence

TEXTS = (
    model_names(models.SelfTestRun, lazy("self-test"), lazy("self-tests")),
    model_names(models.ActionTestRun, lazy("action test"), lazy("action tests")),
)


class GrantInline(BySuperusers, admin.TabularInline[Any, Any]):
    """The permissions on a cluster."""

    model = Grant
    extra = 1
    autocomplete_fields = ("user",)


class ClusterForm(ModelForm[Cluster]):
    def clean_name(self) -> str:
        """Normalize the name. Raises ValidationError for a new name that another cluster has."""
        name = parse_name(self.cleaned_data["name"])
        if "name" in self.changed_data and (reason := name_in_use(name, self.instance)):
            raise ValidationError(sentence(reason))
        return name

    def clean_slug(self) -> str:
        """Refuse names that the console uses in its own addresses. Raises ValidationError."""
        slug = str(self.cleaned_data["slug"])
        if slug in RESERVED:
            raise ValidationError(_("The console itself uses this name. Choose another name."))
        return slug

    def clean(self) -> dict[str, Any]:
        """Check the options of the backend. Raises ValidationError."""
        cleaned: dict[str, Any] = super().clean() or {}
        if not self.errors and not isinstance(cleaned["options"], dict):
            raise ValidationError({"options": _('Enter names with values in braces, such as {"user": "root"}.')})
        if not self.errors:
            values = {name: cleaned[name] for name in ("name", "backend", "options", "time_zone")}
            try:
                connections.validate_options(Cluster(pk=self.instance.pk, slug=self.instance.slug, **values))
            except ValueError as error:
                text = _("These options are not valid for the backend %(backend)s: %(trouble)s.")
                raise ValidationError(text % {"backend": values["backend"], "trouble": error}) from error
        # Another backend replaces all objects.
        is_replaced = self.instance.pk and "backend" in self.changed_data
        if is_replaced and (refusal := cluster_refusal(state_of(self.instance))):
            raise ValidationError({"backend": sentence(refusal)})
        return cleaned


@admin.register(Cluster)
class ClusterAdmin(BySuperusers, Scoped):
    """Clusters. Removing a real cluster does not affect it; removing a simulated one deletes it."""

    cluster_path = "pk"
    list_display = ("name", "slug", "backend", "profile", "time_zone", "enabled")
    list_filter = ("backend", "enabled")
    search_fields = ("name", "slug", "description")
    inlines = (GrantInline,)
    form = ClusterForm

    def get_readonly_fields(self, request: HttpRequest, obj: Cluster | None = None) -> tuple[str, ...]:
        """Keep the name in addresses, because links and the encryption of credentials depend on it."""
        return ("slug",) if obj else ()

    def get_prepopulated_fields(self, request: HttpRequest, obj: Cluster | None = None) -> dict[str, Sequence[str]]:
        return {} if obj else {"slug": ("name",)}

    def save_model(self, request: HttpRequest, obj: Cluster, form: ModelForm[Any], change: bool) -> None:
        """Create the ledger of a new cluster. After a change of the connection, make the controller connect again."""
        with transaction.atomic():
            before = Cluster.objects.get(pk=obj.pk).options if change else {}
            super().save_model(request, obj, form, change)
            if not change:
                ledger.create(obj)
            # The controller, in any process, still has a connection with the old options.
            elif {"backend", "options", "time_zone"} & set(form.changed_data):
                lease.revoke(obj.pk)
                if passwords.delete_if_redirected(obj, before):
                    self.message_user(request, sentence(say("password-deleted")), messages.WARNING)

    def get_deleted_objects(
        self, objs: Any, request: HttpRequest
    ) -> tuple[list[Any], dict[str, int], set[str], list[str]]:
        """Return only the names of the clusters, because each may have a million rows.

        Clusters with unfinished operations are protected, because the console's settings would remain in them.
        """
        names = [str(cluster) for cluster in objs]
        now = timezone.now()
        busy = [(str(cluster), removal_refusal(count_unfinished(cluster, now), cluster.enabled)) for cluster in objs]
        busy += [(str(cluster), sentence(cluster_refusal(state_of(cluster)))) for cluster in objs]
        approved = (cluster for cluster in objs if approvals.is_needed(cluster, Risk.DESTROYS))
        busy += [(str(cluster), sentence(say("approval-for-removal"))) for cluster in approved]
        protected = [f"{name}: {reason}" for name, reason in busy if reason]
        return list(names), {str(Cluster._meta.verbose_name_plural): len(names)}, set(), protected

    def delete_model(self, request: HttpRequest, obj: Cluster) -> None:
        """Remove the cluster through the service, which also stops its controller."""
        services.remove_cluster(obj)

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> None:
        # One by one, because Django's deletion would not lock the ledger, and could collide with a commit.
        for cluster in queryset:
            services.remove_cluster(cluster)

    def save_related(self, request: HttpRequest, form: ModelForm[Any], formsets: Any, change: bool) -> None:
        """Make open pages check their permissions."""
        super().save_related(request, form, formsets, change)
        transaction.on_commit(lambda: notify.permissions_changed_from_thread(form.instance.pk))


@admin.register(models.SelfTestRun, models.ActionTestRun)
class SelfTestRunAdmin(ReadOnly, SeenBySuperusers):
    """The results are on their own page. Like the Connection page, only superusers can see them."""

    list_display = ("cluster", "requested_by_name", "requested_at", "ended_at")
    list_filter = ("cluster",)
    fields = list_display
    readonly_fields = fields
