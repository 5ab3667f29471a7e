"""The parts of the wizard and of the Connection page that only Windows clusters have."""

from contextlib import suppress
from dataclasses import replace

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _

from clustermgr.connections.forms import windows_probes
from clustermgr.connections.presenters import windows_connection, windows_findings
from clustermgr.connections.presenters.findings import TEMPLATE
from clustermgr.connections.services import drafts, former_nodes, registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows import authorities, entries, members
from clustermgr.connections.views.wizard_steps import (
    CERTIFICATE,
    MEMBERS,
    WizardStep,
    render_step,
    step_after,
    step_url,
)
from clusters.contract.backend import BackendError
from clusters.contract.member_checks import ENDPOINT_SOURCE, HTTPS, Member, Membership
from clusters.domain import addresses, codec
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.words.sentences import sentence
from clusters.views.frame import UserRequest


def draft_of(cluster: Cluster) -> WizardDraft:
    """Return a draft with the stored connection, and with the members that the console has seen."""
    seen = tuple(Member(node.name, node.state) for node in state_of(cluster).nodes())
    return replace(_draft_of_members(cluster), membership=codec.encode(Membership(cluster.name, seen)))


def _draft_of_members(cluster: Cluster) -> WizardDraft:
    """Leave out the nodes that have left: their tests would fail, and advise starting their Cluster service."""
    draft = drafts.of_cluster(cluster)
    left = addresses.former_nodes((node.name for node in state_of(cluster).nodes()), draft.nodes())
    return replace(draft, options=former_nodes.without_addresses(draft.options, left)) if left else draft


def prepared(request: UserRequest, draft: WizardDraft, at: WizardStep) -> WizardDraft:
    """Return the draft with the responses of its nodes, if this step shows them."""
    if at in (CERTIFICATE, MEMBERS) and not draft.contacts:
        with suppress(BackendError):  # invalid stored options: the form reports them when it is sent
            return drafts.save(request.session, windows_probes.with_contacts(draft))
    return draft


def tests_step(request: UserRequest, draft: WizardDraft, at: WizardStep) -> HttpResponse:
    """Run the tests (POST), or show their results."""
    error = ""
    if request.method == "POST":
        draft, error = _tested(draft)
        drafts.save(request.session, draft)
    context = {**_results(draft, error), "run": step_url(at), "next": step_url(step_after(draft, at))}
    return render(request, TEMPLATE, context) if request.htmx else render_step(request, draft, at, extra=context)


def test_results(cluster: Cluster) -> dict[str, object]:
    """Test the stored connection, and return the context of the list of results."""
    return _results(*_tested(_draft_of_members(cluster)))


def details(cluster: Cluster) -> dict[str, object]:
    """Return the settings and the members for the Connection page."""
    draft = draft_of(cluster)
    nodes = {name.casefold(): node for name, node in draft.nodes().items()}
    listed = [(member.name, nodes.get(member.name.casefold())) for member in members.all_members(draft)]
    facts = windows_connection.settings(cluster.options)
    if authority := authorities.authority_names(str(cluster.options.get("authority") or "")):
        facts.append((_("Trusted authority"), authority))
    return {
        "facts": facts,
        "old_endpoint": sentence(cluster.sources.filter(name=ENDPOINT_SOURCE).values_list("error", flat=True).first()),
        "needed_rights": windows_connection.needed_rights(cluster.options),
        "members": [
            (
                name,
                entries.format_place({"host": name, **node}),
                *windows_connection.confirmed_certificate(node, cluster.options),
            )
            for name, node in listed
            if node is not None
        ],
        "changes": (
            ("access", _("Change account or password")),
            ("members", _("Addresses and certificates") if members.transport(draft) == HTTPS else _("Addresses")),
            ("protocol", _("Change protocol")),
        ),
    }


def _tested(draft: WizardDraft) -> tuple[WizardDraft, str]:
    try:
        return windows_probes.with_findings(draft), ""
    except BackendError as problem:
        return draft.with_findings({}), sentence(problem.message)


def _results(draft: WizardDraft, error: str) -> dict[str, object]:
    findings = draft.findings()
    return windows_findings.CHECKS.page_context(findings) | {"passed": registration.passed(findings), "error": error}
