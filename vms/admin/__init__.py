"""The administration pages of virtual machines, with actions for several machines."""

from functools import partial

from django.contrib import admin
from django.http import HttpRequest
from django.urls import URLPattern, path
from django.utils.translation import gettext_lazy as lazy

from clusters.admin.bulk import BULK_LABELS, AdminActions, action_named, admin_actions
from clusters.admin.bulk_cards import BulkList
from clusters.admin.names import model_names
from clusters.admin.observed import ObservedAdmin, show
from clusters.admin.readonly import ReadOnly
from clusters.presenters.words.fields import FIELDS
from vms.admin import settings_sheet
from vms.models import (
    AnswerFile,
    GuestService,
    HostOffer,
    KeptTags,
    LastFailoverTest,
    ScreenTicket,
    StoredFile,
    UnclusteredMachine,
    UnconnectedClone,
    VirtualMachine,
)

MACHINE_ACTIONS = (
    "configure-machine", "set-machine", "set-offline-action", "set-priority",
    "set-preferred-owners", "live-migrate-best", "live-migrate",
    "quick-migrate-best", "quick-migrate", "move-machine-best", "move-machine", "stop-machine", "start-role",
)  # fmt: skip


@admin.register(VirtualMachine)
class VirtualMachineAdmin(BulkList, ObservedAdmin):
    """Machines are changed with actions. What was observed cannot be edited."""

    bulk_title = lazy("Select machines to change")
    bulk_text = lazy("Memory, processors, offline action, priority and owners. Also migrate, start and take offline.")
    bulk_button = lazy("Select machines")
    shortcuts = ((lazy("By offline action"), "offline_action"),)
    tools = (
        (lazy("Export settings (CSV)"), "admin:vms_settings_export"),
        (lazy("Import settings (CSV)"), "admin:vms_settings_import"),
    )
    change_list_template = "admin/machines.html"
    list_display = tuple("name cluster power owner offline_action memory_mb cpus heartbeat disk seq gone".split())
    list_filter = ("power", "offline_action", "heartbeat", "migration", "owner", "cluster", "gone")
    # Not by disk: an action for all results would include machines with another name.
    search_fields = ("name", "key", "uuid")

    def get_actions(self, request: HttpRequest) -> AdminActions:
        """Return the actions by name."""
        return admin_actions([action_named(name) for name in MACHINE_ACTIONS])

    def get_urls(self) -> list[URLPattern]:
        """Add the pages for the settings as a CSV file."""
        view = self.admin_site.admin_view
        return [
            path("export/", view(settings_sheet.export), name="vms_settings_export"),
            path("import/", view(partial(settings_sheet.upload, self)), name="vms_settings_import"),
            *super().get_urls(),
        ]


@admin.register(ScreenTicket)
class ScreenTicketAdmin(ReadOnly):
    """Who is looking at a screen now. The operations show who did so before."""

    list_display = ("user", "cluster", "role", "is_used", "valid_until")
    list_filter = ("cluster",)
    fields = list_display
    readonly_fields = fields


@admin.register(KeptTags)
class KeptTagsAdmin(ReadOnly):
    list_display = ("uuid", "cluster", "tags")
    list_filter = ("cluster",)
    search_fields = ("uuid",)


@admin.register(LastFailoverTest)
class LastFailoverTestAdmin(ReadOnly):
    list_display = ("role", "cluster", "ended_at", "result")
    list_filter = ("cluster",)


@admin.register(AnswerFile)
class AnswerFileAdmin(ReadOnly):
    list_display = ("computer_name", "cluster", "created_at", "running_since")
    list_filter = ("cluster",)


show(GuestService, "guest_cluster state owner restarts failovers", "state guest_cluster")
show(StoredFile, "type volume size_mb guest_os cloud_init", "type volume")
show(UnclusteredMachine, "node config", "node")
show(HostOffer, "switches firmware machine_types", "")
show(UnconnectedClone, "original", "")
TEXTS = (
    model_names(VirtualMachine, lazy("virtual machine"), lazy("virtual machines"), except_fields=["blackout_ms"]),
    model_names(GuestService, lazy("service in a guest"), lazy("services in guests")),
    model_names(StoredFile, lazy("disk image or medium"), lazy("disk images and media")),
    model_names(
        UnclusteredMachine, lazy("virtual machine outside the cluster"), lazy("virtual machines outside the cluster")
    ),
    model_names(HostOffer, lazy("host equipment"), lazy("equipment of hosts")),
    model_names(UnconnectedClone, lazy("clone that was never connected"), lazy("clones that were never connected")),
    model_names(AnswerFile, lazy("answer file"), lazy("answer files")),
    model_names(KeptTags, lazy("tags that the console keeps"), lazy("tags that the console keeps")),
    model_names(LastFailoverTest, lazy("last test failover"), lazy("last test failovers")),
    model_names(ScreenTicket, lazy("ticket for a screen"), lazy("tickets for screens")),
    BULK_LABELS.plus({"configure-machine": lazy("Notes and tags")}),
    FIELDS.plus({"running_since": lazy("running since"), "missing_since": lazy("missing since")}),
    FIELDS.plus({"original": lazy("original")}),
    FIELDS.plus({"was_inserted": lazy("medium was inserted")}),
    FIELDS.plus({"is_used": lazy("used"), "valid_until": lazy("valid until")}),
    FIELDS.plus({"reported_id": lazy("id of the cluster"), "result": lazy("result")}),
)
