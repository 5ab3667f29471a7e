"""The wizard that adds a cluster or changes its connection.

Each step has an address. The draft in the session holds the answers until the last step.
"""

from asgiref.sync import async_to_sync
from django.core.exceptions import ValidationError
from django.db import IntegrityError
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods

from clustermgr.connections.forms import wizard as forms
from clustermgr.connections.presenters import connection, findings, pacemaker_findings, windows_findings
from clustermgr.connections.services import drafts, pairs, registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.views import windows_connection
from clustermgr.connections.views.wizard_steps import (
    KIND,
    SECRET_FIELDS,
    TESTS,
    WizardStep,
    missing_step,
    render_step,
    step_after,
    step_url,
    steps,
)
from clusters.contract.access_checks import JUMP
from clusters.contract.backend import BackendError
from clusters.credentials.keyring import UnreadableSecret
from clusters.operations import services
from clusters.presenters.words.sentences import sentence
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import UserRequest
from clusters.views.superusers import superusers_only

superuser_view = superusers_only(
    lazy("Only superusers can add clusters and change their connection"),
    lazy("Contact the console's administrator. Anyone who can set the keys has full control of the cluster."),
)


@require_http_methods(["GET", "HEAD", "POST"])
@superuser_view
def kind(request: UserRequest) -> HttpResponse:
    """Show the first step, which starts a new draft."""
    if request.POST.get("backend") == "file":  # needs no draft
        return redirect("add-file")
    # A draft that changes an existing cluster must not become a new cluster.
    draft = drafts.current(request.session)
    if draft is None or draft.changes:
        draft = drafts.create(request.session)
    return _show_form(request, draft, KIND)


def _changes_connection(request: HttpRequest) -> bool:
    """Return whether this is a form for a stored connection, whose credentials could be sent to another host."""
    draft = drafts.current(request.session)
    if draft is None or not draft.changes:
        return False
    return any(page.form and step_url(page) == request.path for page in steps(draft))


# The outermost decorators, so that error reports never contain these values.
@sensitive_post_parameters(*SECRET_FIELDS)
@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
@superuser_view
@confirmed(when=_changes_connection)
def step(request: UserRequest, step: str) -> HttpResponse:
    """Show any later step, or the first one if there is no draft."""
    draft = drafts.current(request.session)
    if draft is None or not draft.backend:
        return redirect("add")
    at = next((page for page in steps(draft) if page.name == step), None)
    if at is None:
        raise Http404
    if missing := missing_step(draft, at):
        return redirect(step_url(missing))
    if draft.backend == forms.WINDOWS:
        draft = windows_connection.prepared(request, draft, at)
    if at.name == "host-keys":
        return _host_keys(request, draft, at)
    if at is TESTS:
        return (windows_connection.tests_step if draft.backend == forms.WINDOWS else _tests)(request, draft, at)
    return _show_form(request, draft, at)


def _show_form(request: UserRequest, draft: WizardDraft, at: WizardStep) -> HttpResponse:
    """Show the form of a step, or accept its answers."""
    assert at.form
    if request.method != "POST":
        return render_step(request, draft, at, at.form(draft))
    form = at.form(draft, request.POST, request.FILES)
    extra = {}
    try:
        if form.is_valid():
            changed = form.apply()
            if at == steps(changed)[-1]:
                return _finish(request, changed)
            drafts.save(request.session, changed)
            return redirect(step_url(at if form.stays else step_after(changed, at)))
    except (BackendError, UnreadableSecret) as problem:
        form.add_error(None, sentence(problem.message))
        extra["remedy"] = windows_findings.CHECKS.problem(problem.message)
    except ValidationError as error:
        form.add_error(None, error)
    # The name was free when the user entered it, some steps ago.
    except services.Refused as refused:
        form.add_error(None, sentence(refused.message))
    except IntegrityError:
        form.add_error(
            None,
            _("The name %(slug)s is already used by another cluster. Choose another name.") % {"slug": form.draft.slug},
        )
    return render_step(request, drafts.save(request.session, form.draft), at, form, 422, extra)


def _finish(request: UserRequest, draft: WizardDraft) -> HttpResponseRedirect:
    """Store the cluster. Raises UnreadableSecret, IntegrityError, Refused."""
    plan = draft.to_registration()
    changed = draft.cluster()
    if changed:
        registration.change(changed, plan.options, plan.keys, request.user)
        drafts.delete(request.session)
        return redirect("connection", changed.slug)
    added = pairs.add(plan, request.user)[0]
    drafts.delete(request.session)
    opens_self_test = draft.backend == forms.WINDOWS and "self_test" in request.POST
    return redirect("connection-self-test" if opens_self_test else "cluster", added.slug)


def _host_keys(request: UserRequest, draft: WizardDraft, at: WizardStep) -> HttpResponse:
    """Read the host keys and confirm them. Behind a jump host, this needs the confirmed key of the jump host."""
    error = ""
    status = 200
    if request.method == "POST" and "confirm" in request.POST:
        waiting = draft.hosts_to_confirm()
        # Split at the last space, because names may contain spaces, but fingerprints do not.
        confirmed = dict(pair.rsplit(" ", 1) for pair in request.POST.getlist("key") if " " in pair)
        draft = drafts.save(request.session, draft.with_confirmed(confirmed))
        if not draft.hosts_to_confirm():
            return redirect(step_url(step_after(draft, at)))
        # Some keys were confirmed. Show the others again; those behind a jump host can be read only now.
        if draft.hosts_to_confirm() != waiting:
            return redirect(step_url(at))
        text = _("Host key not confirmed yet: %(names)s.")
        error = text % {"names": connection.host_names(waiting)}
        status = 422
    elif request.method == "POST":
        draft, error = _read_host_keys(request, draft)
    context = {"hosts": _ssh_hosts(draft), "error": error, "step": at, "ready": not draft.unconfirmed()}
    context["unreachable"] = connection.host_names(draft.unreachable_nodes())
    if request.htmx:
        return render(request, "connections/_hostkeys.html", context)
    return render_step(request, draft, at, status=status, extra=context)


def _read_host_keys(request: UserRequest, draft: WizardDraft) -> tuple[WizardDraft, str]:
    try:
        secrets = registration.secrets(draft.keys(), draft.cluster())
        seen = async_to_sync(registration.host_keys)(draft.backend, draft.options, secrets)
    except (BackendError, UnreadableSecret) as problem:
        return draft, sentence(problem.message)
    return drafts.save(request.session, draft.with_host_keys(seen)), ""


def _ssh_hosts(draft: WizardDraft) -> tuple[connection.Host, ...]:
    """Return all hosts that need a host key, or only the jump host until its key is confirmed."""
    names = tuple(name for name, node in draft.nodes().items() if "host" in node)
    if draft.options.get("jump"):
        names = (JUMP,) if JUMP in draft.unconfirmed() else (JUMP, *names)
    return connection.hosts(draft.options, draft.shown, draft.unseen, names)


def _tests(request: UserRequest, draft: WizardDraft, at: WizardStep) -> HttpResponse:
    """Run the tests (POST), or show their results. Nodes that the tests found can be added to the draft."""
    error = ""
    if "add" in request.POST and (missing := forms.missing_nodes(draft)):
        drafts.save(request.session, draft.with_nodes({**draft.nodes(), **missing}))
        return redirect("add-step", "host-keys")
    if request.method == "POST":
        try:
            secrets = registration.secrets(draft.keys(), draft.cluster())
            results = async_to_sync(registration.tests)(draft.backend, draft.options, secrets)
            draft = drafts.save(request.session, draft.with_findings(results))
        except (BackendError, UnreadableSecret) as problem:
            error = sentence(problem.message)
    results = draft.findings()
    context = pacemaker_findings.CHECKS.page_context(results) | {"error": error, "passed": registration.passed(results)}
    context |= {"run": step_url(at), "next": step_url(step_after(draft, at))}
    context["left_out"] = ", ".join(forms.missing_nodes(draft))
    if request.htmx:
        return render(request, findings.TEMPLATE, context)
    return render_step(request, draft, at, extra=context)
