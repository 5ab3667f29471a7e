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
from clusters.domain.actions.questions import LISTS, AnswerKind
from clusters.domain.keys import Key
from clusters.domain.requests.dialog_commands import depends_on_answers
from clusters.models import Cluster
from clusters.presenters.actions.conflicts import changed_meanwhile, resolve_conflicts, with_values
from clusters.presenters.actions.dialog import NODES_SEEN, Dialog, dialog, dialog_fields, left_out_text, nodes_digest
from clusters.presenters.actions.links import BEST, ONLY_APPLICABLE, action_title, action_url, opens_node_menu
from clusters.presenters.actions.move_kinds import KIND, alternatives
from clusters.presenters.actions.move_table import present_routes
from clusters.presenters.actions.node_menu import node_menu
from clusters.presenters.actions.refill import prefill, prefilled, preselected, refill, reordered
from clusters.presenters.confirmation.sources import Place
from clusters.presenters.current_state import state_of
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.answers import expected_answer
from clusters.views.acting import outcomes
from clusters.views.acting.action_menus import actions_of, selected_ids, total_if_too_many
from clusters.views.acting.posted_destinations import posted_destinations
from clusters.views.acting.sent_dialog import SentDialog
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page


@require_safe
@cluster_view
def menu(request: UserRequest, access: ClusterAccess, kind: str = "", key: str = "") -> HttpResponse:
    """Show the context menu of the objects. Unavailable actions are shown with the reason."""
    kind = kind or request.GET.get("kind", "")
    ids = [key, *request.GET.getlist("also")] if key else selected_ids(request, access.cluster, kind)
    submenu = request.GET.get("submenu", "")
    shown = actions_of(request, access, kind, ids, pane="pane" in request.GET, submenu=submenu)
    context = {"menu": shown, "cluster": access.cluster}
    return render(request, "clusters/actions/menu.html", context)


@require_safe
@cluster_view
def targets(request: UserRequest, access: ClusterAccess, action: str) -> HttpResponse:
    """Show the submenu of a move: all nodes, unavailable ones with the reason."""
    requested, keys = requested_action(request, access.cluster, action)
    nodes = node_menu(access.cluster, requested, keys[0], access.rights) if opens_node_menu(requested, keys) else None
    if nodes is None:
        raise Http404
    return render(request, "clusters/actions/targets.html", {"menu": nodes})


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_view
def perform(request: UserRequest, access: ClusterAccess, action: str) -> HttpResponse:
    """Show the dialog of an action (GET), or request the action (POST)."""
    requested, keys = requested_action(request, access.cluster, action)
    if request.method != "POST":
        return _new_dialog(request, access, requested, keys)
    if request.POST.get("only-show") == "routes" and requested.sends.moves_role:
        return _routes(request, access, requested, keys)
    if request.POST.get("only-show") == "assessment":
        return _assessment(request, access, requested, keys)
    chosen = alternatives(requested).get(request.POST.get(KIND, ""), requested)
    if "only-show" in request.POST and depends_on_answers(requested):
        return _dialog_again(request, access, requested, keys, "")
    # The form may be sent before the dialog of the newly chosen kind has arrived.
    if chosen is not requested or "only-show" in request.POST:
        return _dialog_of_kind(request, access, chosen, keys)
    access.require_action(requested.name, keys)
    if {"up", "down"} & request.POST.keys():
        return _dialog_again(request, access, requested, keys, "")
    return _request_action(request, access, requested, keys)


def _new_dialog(request: UserRequest, access: ClusterAccess, action: Action, keys: Sequence[Key]) -> HttpResponse:
    if request.GET.get(NODES_SEEN) == nodes_digest(access.state):
        return HttpResponse(status=204)
    linked = {one.name: request.GET.getlist(one.name) for one in action.questions if one.name in request.GET}
    answers = _preselected_answers(access, action, keys, linked)
    shown = assessed_dialog(request, access, action, keys, answers, target=request.GET.get("target", ""))
    if ONLY_APPLICABLE in request.GET:
        shown = replace(shown, left_out=left_out_text(access.state, _selected_keys(request, access.cluster), keys))
    if linked:
        shown = prefill(shown, linked)
        shown = replace(shown, has_target="target" in linked and shown.risk <= Risk.REVERSIBLE)
    shown = with_values(shown, action, access.state, keys, request.GET)
    matching = total_if_too_many(request, access.cluster, keys[0].kind)
    context = {"dialog": shown, "cluster": access.cluster, "total_matching": matching}
    return render(request, "clusters/actions/_dialog.html", context)


def _preselected_answers(
    access: ClusterAccess, action: Action, keys: Sequence[Key], linked: Mapping[str, Sequence[str]]
) -> Mapping[str, str] | None:
    """Return the answers with which a dialog opens, or None if its risk does not depend on them."""
    if not depends_on_answers(action):
        return None
    entry = registry.check_action(action, access.state, keys, access.rights)
    posted = preselected(prefilled(dialog_fields(entry, access.state, keys, access.cluster.time_zone), linked))
    posted.setlist("key", [key.id for key in keys])
    return answers_of(action, posted)


def assessed_dialog(
    request: UserRequest,
    access: ClusterAccess,
    action: Action,
    keys: Sequence[Key],
    answers: Mapping[str, str] | None,
    target: str = "",
) -> Dialog:
    """Return a new dialog that asks for all that these answers need."""
    shown = dialog(access.cluster, action, keys, access.rights, token=uuid4().hex, answers=answers, target=target)
    return _with_password(request, shown)


def _assessment(request: UserRequest, access: ClusterAccess, action: Action, keys: Sequence[Key]) -> HttpResponse:
    """Show the effects of the answers that are entered now, and what has to be confirmed for them."""
    answers = answers_of(action, resolve_conflicts(action, request.POST))
    shown = replace(assessed_dialog(request, access, action, keys, answers), reason=request.POST.get("reason", ""))
    has_other_consent = request.POST.get("consent") != shown.consent_digest
    context = {"dialog": shown, "cluster": access.cluster, "has_other_consent": has_other_consent}
    return render(request, "clusters/actions/_assessment.html", context)


def _dialog_of_kind(request: UserRequest, access: ClusterAccess, action: Action, keys: Sequence[Key]) -> HttpResponse:
    """Show the dialog of another kind of move, with the same node and reason. A name must be typed again."""
    entered = {name: request.POST.getlist(name) for name in ("target", "reason")}
    shown = refill(assessed_dialog(request, access, action, keys, None, request.POST.get("target", "")), entered)
    context = {"dialog": shown, "cluster": access.cluster, "has_switched": bool(shown.kinds)}
    return render(request, "clusters/actions/_dialog.html", context)


def _routes(request: UserRequest, access: ClusterAccess, action: Action, keys: Sequence[Key]) -> HttpResponse:
    """Show where each role goes with the node that is selected now. The answer contains no impact."""
    state = state_with_age(access.cluster)
    entry = registry.check_action(action, state, keys, access.rights)
    routes = present_routes(entry, state, request.POST.get("target", ""), posted_destinations(request.POST) or {})
    return render(request, "clusters/actions/_routes.html", {"routes": routes.each, "warnings": routes.warnings})


def _with_password(request: UserRequest, shown: Dialog) -> Dialog:
    return replace(shown, needs_password=bool(shown.name_to_type) and signin.is_password_entry_old(request))


def _request_action(request: UserRequest, access: ClusterAccess, action: Action, keys: Sequence[Key]) -> HttpResponse:
    """Request the action for each object. If nothing can be requested, show the dialog again with the reason."""
    posted = resolve_conflicts(action, request.POST)
    if changed_meanwhile(action, access.state, keys, posted):
        error = _("Somebody else has changed this setting since you opened the dialog. Choose which value to keep.")
        return _dialog_again(request, access, action, keys, error)
    answers = answers_of(action, posted)
    try:
        sent = SentDialog(request, access, action_for_selection(action, keys, answers), keys, answers)
        question = sent.missing_confirmation()
        if question.text:
            return _dialog_again(request, access, action, keys, question.text, question.limits)
        count, refused = sent.request_operations()
    except ValueError as wrong:
        return _dialog_again(request, access, action, keys, expected_answer(action, wrong))
    label = action_label(action.name)
    if not refused:
        return outcomes.all_requested(label)
    operations = [operation for _key, operation in refused]
    if len(refused) == count:
        return _dialog_again(request, access, action, keys, outcomes.reasons_text(access.cluster, operations))
    dialog_href = action_url(action, access.cluster.slug, list(dict(refused)), page="do")
    return outcomes.partly_refused(
        request,
        access.cluster,
        action=label,
        requested=count - len(refused),
        refused=operations,
        dialog_href=dialog_href,
    )


@require_safe
@cluster_page
def plan(request: UserRequest, access: ClusterAccess, action: str) -> HttpResponse:
    """Show the page with the forecast of a drain, role by role. Menus open it as a page of its own."""
    requested, keys = requested_action(request, access.cluster, action)
    if requested.name != "pause-drain":  # the button that says "Start draining" would carry out the other action
        raise Http404
    node = access.names.get(keys[0].id, keys[0].id)
    page = Crumb(_("Nodes"), reverse("nodes", args=[access.cluster.slug]))
    shown = dialog(access.cluster, requested, keys, access.rights, token=uuid4().hex, place=Place.DRAIN)
    context = {"node": node, "dialog": shown}
    return render_page(
        request, access, "clusters/actions/plan.html", (page, Crumb(action_title(requested, node))), context
    )


def requested_action(request: UserRequest, cluster: Cluster, name: str) -> tuple[Action, list[Key]]:
    """Return the action and the objects of the request. Raises Http404."""
    action = registry.ACTIONS.get(name)
    keys = _selected_keys(request, cluster)
    if action is None or not keys or keys[0].kind not in action.kinds:
        raise Http404
    if ONLY_APPLICABLE in request.GET:
        keys = registry.applicable(action, state_of(cluster), keys)
    if not keys:
        raise Http404
    return action, keys


def _selected_keys(request: UserRequest, cluster: Cluster) -> list[Key]:
    kind = request.GET.get("kind", "")
    return [Key(kind, identity) for identity in selected_ids(request, cluster, kind)]


def action_for_selection(action: Action, keys: Sequence[Key], answers: Mapping[str, str]) -> Action:
    """Return the action that moves to the best possible node, if several objects are to move without a target."""
    has_target = len(keys) == 1 or "target" in answers
    return action if has_target else registry.ACTIONS.get(action.name + BEST, action)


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
        elif question.answer is AnswerKind.FLAG and not question.choices:
            answers[question.name] = "on" if posted.get(question.name) == "on" else "off"
        elif (entered := str(posted.get(question.name, "")).strip()) or (
            is_single and question.clears and question.name in posted
        ):
            answers[question.name] = entered
    return answers


def _dialog_again(
    request: UserRequest,
    access: ClusterAccess,
    action: Action,
    keys: Sequence[Key],
    error: str,
    limits: tuple[str, ...] = (),
) -> HttpResponse:
    """Show the dialog again with the error and everything that the user entered."""
    posted = resolve_conflicts(action, request.POST)
    token = request.POST.get("token", "") or uuid4().hex
    answers = answers_of(action, posted)
    shown = dialog(
        access.cluster,
        action,
        keys,
        access.rights,
        token=token,
        error=error,
        answers=answers,
        target=answers.get("target", ""),
    )
    entered = reordered(dict(posted.lists())) if {"up", "down"} & posted.keys() else dict(posted.lists())
    shown = with_values(refill(shown, entered), action, access.state, keys, posted)
    shown = replace(_with_password(request, shown), limits=limits)
    return render(request, "clusters/actions/_dialog.html", {"dialog": shown, "cluster": access.cluster}, status=422)
