"""Menus and dialogs of actions, and the requests that they send.

Only a POST changes anything. It contains a token, so that a repeated request is carried out once.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from uuid import uuid4

from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from clusters.access import signin
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.node_stops import requested_together
from clusters.domain.actions.questions import LISTS, AnswerKind
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.requests.form_tokens import form_token
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Cluster, Operation
from clusters.operations import batches, inquiries
from clusters.presenters.actions import raised_risks
from clusters.presenters.actions.conflicts import changed_meanwhile, resolve_conflicts, with_values
from clusters.presenters.actions.dialog import NODES_SEEN, Dialog, confirming_text, dialog, nodes_digest
from clusters.presenters.actions.links import BEST, action_title, address, opens_node_menu
from clusters.presenters.actions.move_kinds import KIND, alternatives
from clusters.presenters.actions.node_menu import node_menu
from clusters.presenters.actions.refill import prefill, refill, reordered
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.answers import expected_answer
from clusters.views.acting import outcomes
from clusters.views.acting.action_menus import actions_of, selected_ids, total_if_too_many
from clusters.views.acting.confirmation import password_error
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from clusters.views.visit import Visit


@require_safe
@cluster_view
def menu(request: UserRequest, visit: Visit, kind: str = "", key: str = "") -> HttpResponse:
    """Show the context menu of the objects. Unavailable actions are shown with the reason."""
    kind = kind or request.GET.get("kind", "")
    ids = [key, *request.GET.getlist("also")] if key else selected_ids(request, visit.cluster, kind)
    submenu = request.GET.get("submenu", "")
    shown = actions_of(request, visit, kind, ids, pane="pane" in request.GET, submenu=submenu)
    context = {"menu": shown, "cluster": visit.cluster}
    return render(request, "clusters/actions/menu.html", context)


@require_safe
@cluster_view
def targets(request: UserRequest, visit: Visit, action: str) -> HttpResponse:
    """Show the submenu of a move: all nodes, unavailable ones with the reason."""
    requested, keys = requested_action(request, visit.cluster, action)
    nodes = node_menu(visit.cluster, requested, keys[0], visit.rights) if opens_node_menu(requested, keys) else None
    if nodes is None:
        raise Http404
    return render(request, "clusters/actions/targets.html", {"menu": nodes})


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def perform(request: UserRequest, visit: Visit, action: str) -> HttpResponse:
    """Show the dialog of an action (GET), or request the action (POST)."""
    requested, keys = requested_action(request, visit.cluster, action)
    if request.method != "POST":
        return _new_dialog(request, visit, requested, keys)
    chosen = alternatives(requested).get(request.POST.get(KIND, ""), requested)
    # The form may be sent before the dialog of the newly chosen kind has arrived.
    if chosen is not requested or "only-show" in request.POST:
        return _dialog_of_kind(request, visit, chosen, keys)
    visit.require_action(requested.name, keys)
    if {"up", "down"} & request.POST.keys():
        return _dialog_again(request, visit, requested, keys, "")
    return _request_action(request, visit, requested, keys)


def _new_dialog(request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key]) -> HttpResponse:
    if request.GET.get(NODES_SEEN) == nodes_digest(visit.state):
        return HttpResponse(status=204)
    shown = dialog(visit.cluster, action, keys, visit.rights, uuid4().hex)
    names = [question.name for question in action.questions if question.name in request.GET]
    if names:
        shown = prefill(shown, {name: request.GET.getlist(name) for name in names})
        shown = replace(shown, has_target="target" in names and shown.risk <= Risk.REVERSIBLE)
    shown = with_values(shown, action, visit.state, keys, request.GET)
    shown = _with_password(request, shown)
    matching = total_if_too_many(request, visit.cluster, keys[0].kind)
    context = {"dialog": shown, "cluster": visit.cluster, "total_matching": matching}
    return render(request, "clusters/actions/_dialog.html", context)


def _dialog_of_kind(request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key]) -> HttpResponse:
    """Show the dialog of another kind of move, with the same node and reason. A name must be typed again."""
    entered = {name: request.POST.getlist(name) for name in ("target", "reason")}
    shown = _with_password(request, refill(dialog(visit.cluster, action, keys, visit.rights, uuid4().hex), entered))
    context = {"dialog": shown, "cluster": visit.cluster, "has_switched": True}
    return render(request, "clusters/actions/_dialog.html", context)


def _with_password(request: UserRequest, shown: Dialog) -> Dialog:
    return replace(shown, needs_password=bool(shown.name_to_type) and signin.is_password_entry_old(request))


def _missing_input(request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key]) -> str:
    """Return what the user has to read, choose or confirm before the action can be requested, or ""."""
    # Before asking for the password, because a new forecast has to be read and confirmed first.
    if _is_forecast_outdated(request, visit.cluster):
        return _("The cluster has changed since this forecast. Check the new forecast, then confirm.")
    if changed_meanwhile(action, visit.state, keys, resolve_conflicts(action, request.POST)):
        return _("Somebody else has changed this setting since you opened the dialog. Choose which value to keep.")
    return _missing_confirmation(request, visit, action, keys)


def _request_action(request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key]) -> HttpResponse:
    """Request the action for each object. If nothing can be requested, show the dialog again with the reason."""
    if error := _missing_input(request, visit, action, keys):
        return _dialog_again(request, visit, action, keys, error)
    try:
        answers = answers_of(action, resolve_conflicts(action, request.POST))
        count, refused = _request_operations(request, visit, action_for_selection(action, keys, answers), keys, answers)
    except ValueError as wrong:
        return _dialog_again(request, visit, action, keys, expected_answer(action, wrong))
    label = action_label(action.name)
    if not refused:
        return outcomes.all_requested(label)
    operations = [operation for _key, operation in refused]
    if len(refused) == count:
        return _dialog_again(request, visit, action, keys, outcomes.reasons_text(visit.cluster, operations))
    dialog_href = address(action, visit.cluster.slug, list(dict(refused)), page="do")
    return outcomes.partly_refused(request, visit.cluster, label, count - len(refused), operations, dialog_href)


@require_safe
@cluster_page
def plan(request: UserRequest, visit: Visit, action: str) -> HttpResponse:
    """Show the page with the forecast of a drain, role by role. Menus open it as a page of its own."""
    requested, keys = requested_action(request, visit.cluster, action)
    if requested.name != "pause-drain":  # the button that says "Start draining" would carry out the other action
        raise Http404
    node = visit.names.get(keys[0].id, keys[0].id)
    page = Crumb(_("Nodes"), reverse("nodes", args=[visit.cluster.slug]))
    context = {"node": node, "dialog": dialog(visit.cluster, requested, keys, visit.rights, uuid4().hex)}
    return render_page(
        request, visit, "clusters/actions/plan.html", (page, Crumb(action_title(requested, node))), context
    )


def _is_forecast_outdated(request: UserRequest, cluster: Cluster) -> bool:
    """Return whether the cluster has changed since the forecast that the user read. Not for a repeated request."""
    if Operation.objects.filter(cluster=cluster, token=f"{request.POST.get('token', '')}-0").exists():
        return False
    return inquiries.is_forecast_outdated(cluster, request.POST.get("foretold", ""))


def requested_action(request: UserRequest, cluster: Cluster, name: str) -> tuple[Action, list[Key]]:
    """Return the action and the objects of the request. Raises Http404."""
    action = registry.ACTIONS.get(name)
    kind = request.GET.get("kind", "")
    ids = selected_ids(request, cluster, kind)
    if action is None or not ids or kind not in action.kinds:
        raise Http404
    return action, [Key(kind, identity) for identity in ids]


def action_for_selection(action: Action, keys: Sequence[Key], answers: Mapping[str, str]) -> Action:
    """Return the action that moves to the best possible node, if several objects are to move without a target."""
    has_target = len(keys) == 1 or "target" in answers
    return action if has_target else registry.ACTIONS.get(action.name + BEST, action)


def _missing_confirmation(request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key]) -> str:
    """Return what is missing for an action that destroys something or does more than its dialog said, or "".

    Those that destroy need the typed name of the object and, if the sign-in is not recent, the password.
    """
    answers = answers_of(action, resolve_conflicts(action, request.POST))
    raised = raised_risks.of_action(action, visit.state, keys, answers)
    destroys = max(action.risk, raised.risk) is Risk.DESTROYS
    # A forecast has shown which roles the answers interrupt.
    is_unseen = "typed" not in request.POST if destroys else raised.weakens or not action.has_forecast
    if is_unseen and raised.is_unread(request.POST):
        return _("Nothing has been changed yet. Read the effects below, then confirm.")
    # The name first, because each check of the password counts as an attempt.
    if destroys and request.POST.get("typed", "").strip() != confirming_text(visit.cluster, visit.state, keys):
        return _("Type the name exactly as shown.")
    return password_error(request) if destroys and signin.is_password_entry_old(request) else ""


def answers_of(action: Action, posted: QueryDict) -> Mapping[str, str]:
    """Return the answers by the names of their questions.

    A cleared check box is an answer, too, and so is an empty field if the question allows to remove its value.
    """
    answers = {}
    # For several objects with different values, the field is empty from the start and changes nothing.
    is_single = len(posted.getlist("key")) <= 1
    for question in action.questions:
        if question.answer in LISTS:
            answers[question.name] = ",".join(posted.getlist(question.name))
        # Browsers do not send cleared check boxes.
        elif question.answer is AnswerKind.FLAG:
            answers[question.name] = "on" if posted.get(question.name) == "on" else "off"
        elif (entered := str(posted.get(question.name, "")).strip()) or (
            is_single and question.clears and question.name in posted
        ):
            answers[question.name] = entered
    return answers


def _request_operations(
    request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key], answers: Mapping[str, str]
) -> tuple[int, list[tuple[Key, Operation]]]:
    """Request the action for each object. Return the number of commands, and the refused ones. Raises ValueError."""
    # The column also holds the number that is added below. Pages create tokens of 32 characters.
    token = form_token(request.POST.get("token", ""))[:40] or uuid4().hex
    # The permission is checked for each command. This checks whether the cluster allows the action for each object.
    reasons = dict(registry.check_action(action, visit.state, keys, action.tier).refuses)
    # The chosen node may have failed since the dialog was opened.
    target = visit.state.find(Node, answers.get("target", ""))
    gone = node_refusal(target) if target and target.state not in IN_SERVICE else NOTHING
    wanted = [(key, command) for key in dict.fromkeys(keys) for command in registry.series(action, key, answers)]
    possible = [command for key, command in wanted if key not in reasons]
    of_all = gone or registry.against_series(action, visit.state, possible)
    joined = iter(requested_together(visit.state, possible))
    wanted = [(key, command if key in reasons else next(joined)) for key, command in wanted]
    requests = [
        (key, batches.CommandRequest(f"{token}-{number}", command, reasons.get(key, of_all)))
        for number, (key, command) in enumerate(wanted)
    ]
    why = request.POST.get("reason", "")
    batch = token if len(requests) > 1 else ""
    refused = batches.request_each(visit.cluster, [one for _key, one in requests], visit.user, why, batch)
    return len(requests), [(key, refused[one.token]) for key, one in requests if one.token in refused]


def _dialog_again(request: UserRequest, visit: Visit, action: Action, keys: Sequence[Key], error: str) -> HttpResponse:
    """Show the dialog again with the error and everything that the user entered."""
    posted = resolve_conflicts(action, request.POST)
    token = request.POST.get("token", "") or uuid4().hex
    shown = dialog(visit.cluster, action, keys, visit.rights, token, error, answers_of(action, posted))
    entered = reordered(dict(posted.lists())) if {"up", "down"} & posted.keys() else dict(posted.lists())
    shown = with_values(refill(shown, entered), action, visit.state, keys, posted)
    shown = _with_password(request, shown)
    return render(request, "clusters/actions/_dialog.html", {"dialog": shown, "cluster": visit.cluster}, status=422)
