"""Actions on many objects of a list: questions, a preview, then one operation for each object in a common batch.

The same rules as on the console's pages apply (`clusters.domain.actions.registry`).
"""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Any
from uuid import uuid4

from django.contrib import messages
from django.contrib.admin import ModelAdmin, helpers
from django.core.exceptions import PermissionDenied
from django.db.models import BigIntegerField, QuerySet
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils.functional import Promise
from django.utils.translation import gettext as _

from clusters.access.permissions import Denied
from clusters.admin.bulkform import PREFIX, Consent, Questions, is_about_one_cluster
from clusters.admin.preview import Preview, PreviewLine, preview
from clusters.admin.result import RefusedObject, show_result, show_waiting
from clusters.audit.origin import note_refusal
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import content_effects
from clusters.domain.actions.conditions import GONE
from clusters.domain.actions.definition import Action
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.requests.form_tokens import form_token
from clusters.domain.text.amounts import is_between
from clusters.domain.values.tables import Table
from clusters.ledger import snapshots
from clusters.models import Observed, Operation
from clusters.operations import batches
from clusters.operations.approvals import AwaitsApproval
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

MAX_OBJECTS = 1000
"""The limit for one action. The ids are sent in one field, so Django's limit for fields does not apply."""

BULK_LABELS: Table[str, Promise] = Table()
"""By action: its label here, if it changes less than its dialog in the console does."""

AdminActions = dict[str, Any]
"""The result of Django's `ModelAdmin.get_actions`."""


def action_named(name: str) -> Action:
    """Return the action with this name."""
    return registry.ACTIONS[name]


def admin_actions(actions: Iterable[Action]) -> AdminActions:
    """Return the actions in the format of Django's administration."""
    return {action.name: (partial(_perform, action), action.name, _label(action)) for action in actions}


def _label(action: Action) -> str:
    return str(BULK_LABELS.get(action.name) or action_label(action.name))


def _perform(
    action: Action, page: "ModelAdmin[Any]", request: HttpRequest, chosen: QuerySet[Any]
) -> HttpResponse | None:
    """Show the questions, then the preview, and after its confirmation request the operations."""
    sent = request.POST if "token" in request.POST else None
    rows = _rows(page, request, chosen)
    if error := _selection_error(action, rows):
        page.message_user(request, error, messages.ERROR)
        return None
    keys = [Key("role", row.key) for row in rows]
    questions = Questions(action, snapshots.current(rows[0].cluster_id).state, keys, sent)
    answers: dict[str, str] | None = {}
    if action.questions:
        answers = questions.answers() if sent is not None and questions.is_valid() else None
    shown = preview(request, action, rows, answers)
    agreed = "agreed" in request.POST and answers is not None
    consent = Consent(action, len(shown.changing), sent if agreed else None)
    # The preview was computed again, so that objects that refuse the action by now are left out.
    if agreed and answers is not None and shown.changing and consent.is_valid():
        return _request(page, request, action, shown, questions, answers, consent.cleaned_data["reason"])
    if agreed:
        for line in shown.refused:
            note_refusal(line.refusal or say("needs-operator"), is_about_rights=not line.refusal)
    return _page(page, request, action, shown, questions, answers, None if answers is None else consent)


def _rows(page: "ModelAdmin[Any]", request: HttpRequest, chosen: QuerySet[Any]) -> list[Observed]:
    """Return the selected rows, or those of the previous page: at most one more than allowed."""
    if "token" in request.POST:
        # The page's queryset contains only clusters that the user may read.
        sent = request.POST.get("rows", "").split(",")
        ids = [int(pk) for pk in sent if is_between(pk, 1, BigIntegerField.MAX_BIGINT)]
        chosen = page.get_queryset(request).filter(pk__in=ids)
    return list(chosen.select_related("cluster").order_by("cluster", "name")[: MAX_OBJECTS + 1])


def _selection_error(action: Action, rows: Sequence[Observed]) -> str:
    """Return why the action is not possible for this selection, or ""."""
    if len(rows) > MAX_OBJECTS:
        return _("Select at most %(count)s objects.") % {"count": MAX_OBJECTS}
    if is_about_one_cluster(action) and len({row.cluster_id for row in rows}) > 1:
        return _("Select objects of one cluster only.")
    return "" if rows else sentence(GONE)


def _page(
    page: "ModelAdmin[Any]",
    request: HttpRequest,
    action: Action,
    shown: Preview,
    questions: Questions,
    answers: dict[str, str] | None,
    consent: Consent | None,
) -> HttpResponse:
    """Render the questions or, after they are answered, the preview with the confirmation."""
    context = {
        **page.admin_site.each_context(request),
        "title": _label(action),
        "confirmation": _confirmation(page, len(shown.changing)),
        "opts": page.model._meta,
        "action": action.name,
        "checkbox": helpers.ACTION_CHECKBOX_NAME,
        "first": shown.lines[0].row.pk,
        "rows": ",".join(str(line.row.pk) for line in shown.lines),
        "token": request.POST.get("token") or uuid4().hex,
        "shown": shown,
        "effects": _effects(action, shown.changing, answers),
        "questions": questions,
        "consent": consent,
    }
    return TemplateResponse(request, "admin/bulk.html", context)


def _confirmation(page: "ModelAdmin[Any]", count: int) -> str:
    options = page.model._meta
    objects = options.verbose_name if count == 1 else options.verbose_name_plural
    return _("Apply to %(count)s %(objects)s") % {"count": count, "objects": objects}


def _effects(action: Action, changing: Sequence[PreviewLine], answers: dict[str, str] | None) -> list[str]:
    """Return the consequences of the action, each once."""
    effects: dict[str, None] = {}
    for cluster_id in {line.row.cluster_id for line in changing}:
        state = snapshots.current(cluster_id).state
        keys = [line.key for line in changing if line.row.cluster_id == cluster_id]
        commands = [] if answers is None else [registry.command(action, key, answers) for key in keys]
        consequences = (*content_effects(commands, state), *registry.consequences(action, state, keys))
        effects |= dict.fromkeys(sentence(consequence, names_of(state)) for consequence in consequences)
    return list(effects)


def _request(
    page: "ModelAdmin[Any]",
    request: HttpRequest,
    action: Action,
    shown: Preview,
    questions: Questions,
    answers: dict[str, str],
    reason: str,
) -> HttpResponse | None:
    """Request an operation for each object that changes, and show which were refused.

    A repeated request with the same token has no effect.
    """
    token = form_token(request.POST["token"])[:32]
    refused = dict[str, Operation]()
    changing = {line.row.pk for line in shown.changing}
    waiting = 0
    tokens = {f"{token}-{line.row.pk}": line for line in shown.lines if line.refusal or line.row.pk in changing}
    for cluster in {line.row.cluster_id: line.row.cluster for line in tokens.values()}.values():
        requests = [
            batches.CommandRequest(identity, registry.command(action, line.key, answers), line.refusal)
            for identity, line in tokens.items()
            if line.row.cluster_id == cluster.pk
        ]
        try:
            refused |= batches.request_each(cluster, requests, request.user, reason, token)
        except Denied as denied:
            raise PermissionDenied(sentence(denied.message)) from denied
        except AwaitsApproval as awaited:
            refused |= awaited.refused
            waiting += len(requests) - len(awaited.refused)
            show_waiting(page, request, awaited.approval)
    left = {tokens[identity].row.pk: sentence(operation.message) for identity, operation in refused.items()}
    denied_lines = {line.row.pk: line.reason for line in shown.refused if not line.refusal}
    objects = [
        RefusedObject(line.row.name, line.row.cluster.name, why, line.row.pk in left)
        for line in shown.lines
        if (why := left.get(line.row.pk) or denied_lines.get(line.row.pk))
    ]
    again = {
        "action": action.name,
        helpers.ACTION_CHECKBOX_NAME: next(iter(left), ""),
        "rows": ",".join(map(str, left)),
        "token": uuid4().hex,
        "agreed": "1",
        f"{PREFIX}-reason": reason,
    }
    title = _label(action)
    return show_result(
        page, request, title, len(tokens) - len(left) - waiting, objects, again if left else {}, questions
    )
