"""The second and last step of the wizard for a cluster from a file."""

from django.conf import settings
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.http import require_http_methods, require_safe

from clustermgr.connections.views.adding import superuser_view
from clustermgr.connections.views.wizard_steps import KIND, WizardStep
from clustermgr.rehearsals.domain.setup_files import MAX_BYTES
from clustermgr.rehearsals.forms import FileForm
from clustermgr.rehearsals.services.setup_files import TOO_LARGE, add_from_file
from clusters.access.upload_tickets import give_ticket
from clusters.operations.services import Refused
from clusters.presenters.words.sentences import sentence
from clusters.views.frame import Crumb, UserRequest, themes

FILE = WizardStep("file", lazy("From a file"), None)


@require_http_methods(["GET", "HEAD", "POST"])
@superuser_view
def page(request: UserRequest) -> HttpResponse:
    """Ask for the file, or add its cluster (POST)."""
    form = FileForm(request.POST, request.FILES) if request.method == "POST" else FileForm()
    if form.is_valid():
        file = form.cleaned_data["file"]
        try:
            added = add_from_file(file.read(MAX_BYTES + 1), file.name, request.user, form.cleaned_data["name"])
            return redirect("cluster", added.slug)
        except Refused as refused:
            form.add_error("file", sentence(refused.message))
    title = _("Add cluster")
    first = reverse("add")
    address = reverse("add-file")
    context = {
        "crumbs": (Crumb(_("All clusters"), reverse("start")), Crumb(title)),
        "themes": themes(),
        "title": title,
        "step": FILE,
        "steps": [(KIND, first, True), (FILE, address, False)],
        "form": form,
        "back": first,
        "exit": reverse("start"),
        "address": address,
        "max_bytes": MAX_BYTES,
        "too_large": sentence(TOO_LARGE),
    }
    response = render(request, "rehearsals/copies/file.html", context, status=422 if form.errors else 200)
    give_ticket(response, address, MAX_BYTES)
    return response


@require_safe
@superuser_view
def script(request: UserRequest) -> HttpResponse:
    """Download the script that records a Windows cluster."""
    text = import_string(settings.BACKEND_RECORDER)().replace("\n", "\r\n")
    headers = {"Content-Disposition": 'attachment; filename="Export-ClusterRecording.ps1"'}
    return HttpResponse(text, "text/plain; charset=utf-8", headers=headers)
