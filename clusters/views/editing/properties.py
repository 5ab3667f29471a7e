"""The form "Properties": changes all settings of the selected objects together."""

from collections.abc import Sequence
from uuid import uuid4

from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from clusters.domain.actions import registry
from clusters.domain.actions.changes import change, merge
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.requests.form_tokens import form_token
from clusters.operations import batches
from clusters.operations.batches import CommandRequest
from clusters.presenters.actions import raised_risks
from clusters.presenters.actions.conflicts import resolve_conflicts
from clusters.presenters.actions.links import WITH_PROPERTIES, properties_address
from clusters.presenters.actions.properties import present_properties
from clusters.presenters.actions.property_parts import PropertyPart, changed_answers, has_conflict, parts
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.answers import expected_answer
from clusters.presenters.words.sentences import sentence
from clusters.views.acting import outcomes
from clusters.views.acting.action_menus import selected_ids
from clusters.views.frame import UserRequest, cluster_view
from clusters.views.visit import Visit


class Invalid(ValueError):
    """The answer to the question `name` is missing or invalid. The text says what is expected."""

    def __init__(self, text: str, name: str) -> None:
        super().__init__(text)
        self.name = name


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def properties(request: UserRequest, visit: Visit) -> HttpResponse:
    """Show the form (GET), or request what was changed (POST)."""
    kind = request.GET.get("kind", "")
    keys = [Key(kind, identity) for identity in selected_ids(request, visit.cluster, kind)]
    if kind not in WITH_PROPERTIES or not keys:
        raise Http404
    if request.method != "POST":
        return _show(request, visit, keys, QueryDict())
    if not visit.has_actions:
        visit.require_operator()
    return _apply(request, visit, keys)


def _show(
    request: UserRequest, visit: Visit, keys: Sequence[Key], posted: QueryDict, error: str = "", wrong: str = ""
) -> HttpResponse:
    """Show the form. `wrong` is the question that the error is about, if it is about one."""
    token = form_token(posted.get("token", ""))[:40] or uuid4().hex
    shown = present_properties(visit.cluster, keys, visit.rights, token, posted, error, wrong)
    context = {"properties": shown, "cluster": visit.cluster}
    return render(request, "clusters/properties/form.html", context, status=422 if error else 200)


def _apply(request: UserRequest, visit: Visit, keys: Sequence[Key]) -> HttpResponse:
    """Request the changes. What was refused is shown with its reason; the rest is done nevertheless."""
    found = parts(visit.state, keys)
    posted: QueryDict = request.POST
    for part in found:
        posted = resolve_conflicts(part.action, posted)
    if any(has_conflict(visit.state, part, posted) for part in found):
        error = _("Somebody else has changed this setting since you opened the dialog. Choose which value to keep.")
        return _show(request, visit, keys, posted, error)
    token = form_token(posted.get("token", ""))[:40] or uuid4().hex
    try:
        requests = _requests(visit, found, posted, token)
    except Invalid as invalid:
        return _show(request, visit, keys, posted, str(invalid), invalid.name)
    if not requests:
        return HttpResponse(status=204)  # the user has kept all stored values
    raised = raised_risks.of_commands([one.command for one in requests if not one.refusal], visit.state)
    if raised.is_unread(posted):
        posted = posted.copy()
        posted[raised_risks.READ] = raised.digest
        effects = (sentence(effect, visit.names) for effect in raised.effects)
        return _show(request, visit, keys, posted, " ".join((*effects, _("To accept this, apply the changes again."))))
    batch = token if len(requests) > 1 else ""
    refused = list(batches.request_each(visit.cluster, requests, visit.user, posted.get("reason", ""), batch).values())
    if not refused:
        return outcomes.all_requested(_("Properties"))
    if len(refused) == len(requests):
        return _show(request, visit, keys, posted, outcomes.reasons_text(visit.cluster, refused))
    labels = dict.fromkeys(operation_label(operation.action, operation.command) for operation in refused)
    subjects = {Key(operation.subject_kind, operation.subject) for operation in refused}
    requested = len({wanted.command.subject for wanted in requests} - subjects)
    href = properties_address(visit.cluster.slug, keys)
    return outcomes.partly_refused(request, visit.cluster, ", ".join(labels), requested, refused, href)


def _requests(visit: Visit, found: Sequence[PropertyPart], posted: QueryDict, token: str) -> list[CommandRequest]:
    """Return a request for each command that the changes need. Raises Invalid."""
    commands = list[Command]()
    reasons = dict[tuple[str, Key], Message]()
    for part in found:
        if not (answers := changed_answers(part, posted)):
            continue
        refusals = dict(registry.check_action(part.action, visit.state, part.keys, visit.rights).refuses)
        for key in part.keys:
            try:
                command = change(part.action, key, answers)
            except ValueError as wrong:
                raise Invalid(expected_answer(part.action, wrong), getattr(wrong, "name", "")) from wrong
            commands.append(command)
            if key in refusals:
                reasons[command.name, command.subject] = refusals[key]
    return [
        CommandRequest(f"{token}-{number}", command, reasons.get((command.name, command.subject), NOTHING))
        for number, command in enumerate(merge(commands))
    ]
