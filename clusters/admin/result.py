"""The result of a request for many objects: how many were requested, which were refused, and why."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.contrib import messages
from django.contrib.admin import ModelAdmin
from django.forms import Form
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils.translation import gettext as _

from clusters.domain.messages import say
from clusters.models import Approval
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class RefusedObject:
    """An object, and why it was refused. `can_repeat` says whether another attempt can help."""

    name: str
    cluster: str
    reason: str
    can_repeat: bool = True


def show_waiting(page: "ModelAdmin[Any]", request: HttpRequest, approval: Approval) -> None:
    """Say that the objects of one cluster wait for a second person."""
    text = sentence(say("approval-required", id=approval.key))
    page.message_user(request, f"{approval.cluster_name}: {text}", messages.WARNING)


def show_result(
    page: "ModelAdmin[Any]",
    request: HttpRequest,
    title: str,
    requested: int,
    refused: Sequence[RefusedObject],
    again: Mapping[str, object],
    questions: Form | None = None,
) -> HttpResponse | None:
    """Return a page with the refused objects, or None if there are none: the list then shows the message.

    `again` and the answered `questions` are the fields that request the refused objects again.
    """
    text = _("%(act)s: %(asked)s requested, %(refused)s refused.")
    text %= {"act": title, "asked": requested, "refused": len(refused)}
    page.message_user(request, text, messages.WARNING if refused else messages.SUCCESS)
    if not refused:
        return None
    again_count = sum(operation.can_repeat for operation in refused)
    context = {
        **page.admin_site.each_context(request),
        "title": title,
        "opts": page.model._meta,
        "refused": refused,
        "again": again,
        "again_count": again_count,
        "questions": questions,
    }
    return TemplateResponse(request, "admin/result.html", context)
