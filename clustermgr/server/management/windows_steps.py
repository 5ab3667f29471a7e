"""The steps of the wizard for a Windows cluster, on the command line of `addcluster`."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from clustermgr.connections.forms import windows_probes
from clustermgr.connections.forms.wizard import WINDOWS
from clustermgr.connections.presenters import windows_connection, windows_findings
from clustermgr.connections.presenters.findings import Problem
from clustermgr.connections.services import registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.registration import Registration
from clustermgr.connections.services.windows import entries, logons, members, passwords
from clustermgr.server.management import windows_options
from clusters.contract.backend import BackendError, Refused
from clusters.credentials import keyring
from clusters.credentials.of_clusters import PASSWORD
from clusters.domain.messages import Message
from clusters.forms.host_addresses import parse_name


class WindowsSteps:
    """Prints through the command. The public methods raise CommandError."""

    def __init__(self, command: BaseCommand, typed: Mapping[str, Any]) -> None:
        self._out = command.stdout
        self._err = command.stderr
        self._typed = typed

    def plan(self) -> Registration:
        """Connect, find the members, test them, and return what to store."""
        try:
            return self._tested_draft().to_registration()
        except ValidationError as error:
            raise CommandError(" ".join(error.messages)) from error
        except (BackendError, keyring.UnreadableSecret) as error:
            raise CommandError(_explained(error.message)) from error

    def test(self, draft: WizardDraft) -> None:
        """Run the tests and print their results."""
        try:
            findings = windows_probes.with_findings(draft).findings()
        except BackendError as error:
            raise CommandError(_explained(error.message)) from error
        for result in windows_findings.CHECKS.results(findings):
            self._out.write(f"{result.word:12} {result.title}{': ' if result.figure else ''}{result.figure}")
            for problem in (*result.problems, *result.more):
                self._out.write(f"{'':12} {_text(problem)}")
        if not registration.passed(findings) and (self._typed["check"] or not self._typed["unseen"]):
            raise CommandError(_("Some tests failed. Fix the cause, then test again."))

    def _tested_draft(self) -> WizardDraft:
        places = windows_options.places(self._typed)
        if not places or self._typed["user"] == "root" or not all(name for name, _place in places[1:]):
            raise CommandError(
                _("A Windows cluster needs --user, and --node with one address. Further nodes have the form NAME=HOST.")
            )
        draft = WizardDraft(uuid4().hex, WINDOWS, self._typed["slug"], parse_name(self._typed["name"]))
        draft = members.with_first_node(draft, places[0][1], windows_options.transport(self._typed), None)
        draft = self._confirmed(draft.with_options(**windows_options.access(self._typed)), may_wait=False)
        error = members.first_error(draft)
        if error and (self._typed["check"] or not self._typed["unseen"]):
            raise Refused(error)
        draft = self._with_password(draft)
        if error:
            return self._unseen(draft, places, error)
        draft = windows_probes.with_members(draft)
        found = members.membership(draft)
        assert found
        self._out.write(_("Found: %(cluster)s.") % {"cluster": windows_connection.description(found)})
        draft = self._confirmed(_with_named(draft, places), may_wait=self._typed["unseen"])
        self.test(draft)
        if refusal := passwords.password_error(draft):
            raise Refused(refusal)
        return replace(draft, name=draft.name or found.name or draft.slug)

    def _with_password(self, draft: WizardDraft) -> WizardDraft:
        account = draft.options["user"]
        password = windows_options.password(self._typed["password_file"], account)
        if self._typed["retry_password"]:
            passwords.adopt_stored_refusal(draft, password)
            logons.allow_again(account, password, logons.refusal(account, password))
        return draft.with_key(PASSWORD, password)

    def _confirmed(self, draft: WizardDraft, may_wait: bool) -> WizardDraft:
        """Return the draft with the certificates that the user compared. Print the others."""
        compared = {entries.parse_thumbprint(text) for text in self._typed["thumbprint"]}
        draft = members.with_confirmed(windows_probes.with_contacts(draft), compared)
        waiting = members.unconfirmed(draft)
        for name, certificate in waiting.items():
            issued = _("Issued to %(subject)s by %(issuer)s.") % {
                "subject": certificate.subject,
                "issuer": certificate.issuer,
            }
            self._err.write(f"{name} {certificate.thumbprint.upper()} {issued}")
        if waiting and not may_wait:
            text = _(
                "No trusted authority has signed these certificates. Use --authority, or compare the thumbprints with "
                "those that winrm enumerate winrm/config/listener shows on the nodes. If they match, add: %(words)s"
            )
            words = " ".join(f"--thumbprint {certificate.thumbprint.upper()}" for certificate in waiting.values())
            raise CommandError(text % {"words": words})
        return draft

    def _unseen(self, draft: WizardDraft, places: list[tuple[str, entries.Place]], error: Message) -> WizardDraft:
        """Return the draft of a cluster that does not respond now. The user has to name its nodes."""
        self._err.write(_explained(error))
        if not places[0][0]:
            raise CommandError(_("To add a cluster that does not respond, name each node: --node NAME=HOST."))
        if refusal := passwords.password_error(draft):
            raise Refused(refusal)
        nodes = {name: place.options(members.transport(draft), members.port(draft)) for name, place in places}
        return replace(draft.with_options(nodes=nodes), name=draft.name or draft.slug)


def _with_named(draft: WizardDraft, places: list[tuple[str, entries.Place]]) -> WizardDraft:
    """Return the draft with the addresses that the user gave to members."""
    names = {member.name.casefold(): member.name for member in members.all_members(draft)}
    nodes = draft.nodes()
    for name, place in places[0 if places[0][0] else 1 :]:
        if name.casefold() not in names:
            text = _("The cluster has no node %(node)s. Its nodes are: %(nodes)s.")
            raise CommandError(text % {"node": name, "nodes": ", ".join(names.values())})
        nodes[names[name.casefold()]] = place.options(members.transport(draft), members.port(draft))
    return members.with_addresses(draft, nodes)


def _explained(message: Message) -> str:
    """Return cause and remedy, with the option that helps."""
    hints = {
        "password-refused-before": _("After you have corrected the account, add --retry-password."),
        "check-https-missing": _("To use HTTP with encrypted messages instead, add --http."),
    }
    return "\n".join(filter(None, (_text(windows_findings.CHECKS.problem(message)), hints.get(message.code))))


def _text(problem: Problem) -> str:
    advice = _("Run this command in PowerShell on %(node)s, as an administrator:") % {"node": problem.node}
    return f"{problem.text} {advice} {problem.command}" if problem.command else problem.text
