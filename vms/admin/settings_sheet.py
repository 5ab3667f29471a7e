"""Export and import of the settings of virtual machines as a CSV file, with a preview of old and new values."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any
from uuid import uuid4

from django import forms
from django.contrib.admin import ModelAdmin
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.utils.http import content_disposition_header
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.access import permissions, selectors
from clusters.access.permissions import Denied
from clusters.admin.result import RefusedObject, show_result, show_waiting
from clusters.domain.actions.command_risks import content_effects
from clusters.domain.commands import Command
from clusters.domain.requests.form_tokens import form_token
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.operations import batches
from clusters.operations.approvals import AwaitsApproval
from clusters.presenters.current_state import state_of
from clusters.presenters.sheets.sheets import csv_text
from clusters.presenters.words.sentences import sentence
from vms.forms.settings_sheet import SheetLine, decoded, read_lines, sheet


class FileForm(forms.Form):
    """The file, or its text after the preview."""

    file = forms.FileField(label=lazy("CSV file"), required=False)
    text = forms.CharField(widget=forms.HiddenInput, required=False, strip=False)


def export(request: HttpRequest) -> HttpResponse:
    """Return the settings of the machines of all clusters, or of the cluster or copy that the list is filtered by."""
    readable = _clusters(request)
    chosen = [cluster for cluster in readable if str(cluster.pk) == request.GET.get("cluster__id__exact")]
    separator = ";" if get_language() == "nl" else ","  # as Excel expects it
    text = "".join(csv_text(sheet(chosen or all_clusters(readable)), separator))
    headers = {"Content-Disposition": content_disposition_header(True, "virtual-machines.csv") or ""}
    return HttpResponse(text, content_type="text/csv; charset=utf-8", headers=headers)


def upload(page: "ModelAdmin[Any]", request: HttpRequest) -> HttpResponse:
    """Ask for the file, show what it changes, and request the changes after the confirmation."""
    form = FileForm(request.POST or None, request.FILES or None)
    lines = list[SheetLine]()
    if request.method == "POST" and form.is_valid():
        file = form.cleaned_data["file"]
        try:
            text = decoded(file.read()) if file else form.cleaned_data["text"]
            lines = read_lines(text, _clusters(request))
            if "agreed" in request.POST:
                chosen = [
                    line for line in lines if str(line.number) in request.POST.get("lines", str(line.number)).split(",")
                ]
                return _request(page, request, text, chosen) or redirect("admin:vms_virtualmachine_changelist")
            form = FileForm(initial={"text": text})
        except ValidationError as error:
            form.add_error("file", error)
    context = {
        **page.admin_site.each_context(request),
        "title": _("Import settings"),
        "opts": page.model._meta,
        "form": form,
        "lines": lines,
        "changing": [line for line in lines if line.is_change],
        "effects": _effects(lines),
        "refused": [line for line in lines if line.error],
        "token": uuid4().hex,
    }
    return TemplateResponse(request, "admin/settingssheet.html", context)


def _effects(lines: Sequence[SheetLine]) -> list[str]:
    """Return what the changes interrupt or destroy."""
    commands = defaultdict[Cluster, list[Command]](list)
    for line in lines:
        if line.cluster and line.command and line.is_change:
            commands[line.cluster].append(line.command)
    found = (content_effects(wanted, state_of(cluster)) for cluster, wanted in commands.items())
    return [sentence(effect) for effects in found for effect in effects]


def _request(
    page: "ModelAdmin[Any]", request: HttpRequest, text: str, lines: Sequence[SheetLine]
) -> HttpResponse | None:
    """Request an operation for each machine that changes, and show which were refused.

    A repeated request with the same token has no effect.
    """
    token = form_token(request.POST.get("token", ""))[:32]
    refused = dict[str, str]()
    waiting = 0
    tokens = {f"{token}-{line.number}": line for line in lines if line.command}
    for cluster in {line.cluster.pk: line.cluster for line in tokens.values() if line.cluster}.values():
        requests = [
            batches.CommandRequest(identity, line.command, line.refusal)
            for identity, line in tokens.items()
            if line.command and line.cluster == cluster
        ]
        try:
            found = batches.request_each(cluster, requests, request.user, _("CSV file"), token)
            refused |= {identity: sentence(operation.message) for identity, operation in found.items()}
        except AwaitsApproval as awaited:
            refused |= {identity: sentence(operation.message) for identity, operation in awaited.refused.items()}
            waiting += len(requests) - len(awaited.refused)
            show_waiting(page, request, awaited.approval)
        except Denied as denied:
            refused |= {wanted.token: sentence(denied.message) for wanted in requests}
    objects = [
        RefusedObject(line.name, line.cluster.name if line.cluster else "", why, can_repeat=line.command is not None)
        for line in lines
        if (why := refused.get(f"{token}-{line.number}") or line.error)
    ]
    left = [str(line.number) for identity, line in tokens.items() if identity in refused]
    again = {"text": text, "lines": ",".join(left), "agreed": "1", "token": uuid4().hex} if left else {}
    return show_result(page, request, _("Import settings"), len(tokens) - len(refused) - waiting, objects, again)


def _clusters(request: HttpRequest) -> list[Cluster]:
    return list(selectors.clusters(permissions.audience(request.user)).order_by("name", "pk"))
