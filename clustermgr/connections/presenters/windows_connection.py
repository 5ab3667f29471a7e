"""The connection to a Windows cluster: its settings, and its members with their addresses and certificates."""

from collections.abc import Mapping
from dataclasses import dataclass
from textwrap import wrap
from typing import Any

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from clustermgr.connections.presenters import delegation
from clustermgr.connections.presenters.findings import Problem, tally
from clustermgr.connections.presenters.windows_findings import CHECKS
from clusters.contract.access_checks import AccessFinding
from clusters.contract.member_checks import HTTP, KERBEROS, Certificate, Member, Membership, NodeContact
from clusters.domain.items import ClusterInfo
from clusters.domain.states import NodeState
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import version_of_build, windows_version
from clusters.presenters.words import states
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.sentences import sentence_with_original
from clusters.presenters.words.states import StateMark

Facts = list[tuple[str, str]]


@dataclass(frozen=True, slots=True)
class MemberRow:
    """A member in the wizard. `is_gap`: the console cannot connect to it. `certificate` has to be confirmed."""

    member: Member
    state: StateMark
    connection: StateMark
    is_gap: bool = False
    problem: Problem | None = None
    certificate: Certificate | None = None
    is_changed: bool = False

    @property
    def thumbprint(self) -> str:
        return grouped(self.certificate.thumbprint) if self.certificate else ""


def member_row(member: Member, node: Mapping[str, Any] | None, contact: NodeContact | None) -> MemberRow:
    """Return a member with what it responded. `node` has its options, or is None if it has no address."""
    state = states.mark(states.NODE, member.state)
    if node is None or contact is None:
        return MemberRow(member, state, StateMark("warn", "warn", _("No address")), is_gap=True)
    if contact.error and member.state is NodeState.DOWN and not contact.certificate:
        return MemberRow(member, state, StateMark("queued", "calm", _("Test it when it is up")))
    if contact.error:
        word = _("Name not known here") if contact.error.code == "windows-name-unknown" else _("No connection")
        return MemberRow(member, state, StateMark("warn", "warn", word), True, CHECKS.problem(contact.error))
    certificate = contact.certificate
    confirmed = node.get("fingerprint", "")
    if certificate is None or certificate.is_trusted(confirmed):
        return MemberRow(member, state, StateMark("good", "good", _("Responds")))
    changed = StateMark("crit", "crit", _("Certificate changed"))
    new = StateMark("warn", "warn", _("Not confirmed"))
    return MemberRow(member, state, changed if confirmed else new, certificate=certificate, is_changed=bool(confirmed))


def grouped(digest: str) -> str:
    """Return a thumbprint in groups that are easy to compare."""
    return " ".join(wrap(digest.upper(), 4))


def confirmed_certificate(node: Mapping[str, Any], options: Mapping[str, Any]) -> tuple[str, str]:
    """Return caption and value: the thumbprint if the wizard has stored it, otherwise the SHA-256."""
    fingerprint, thumbprints = node.get("fingerprint", ""), options.get("thumbprints")
    if isinstance(thumbprints, Mapping) and thumbprints.get(fingerprint):
        return _("Thumbprint"), grouped(str(thumbprints[fingerprint]))
    return "SHA-256", grouped(fingerprint)


def settings(options: Mapping[str, Any]) -> Facts:
    """Return how the console logs on."""
    endpoint = options.get("endpoint")
    return [
        (_("Account"), str(options.get("user", ""))),
        (_("Authentication"), "Kerberos" if options.get("authentication") == KERBEROS else "NTLM"),
        (_("Protocol"), _("HTTP with encrypted messages") if options.get("transport") == HTTP else "HTTPS"),
        (_("JEA endpoint"), str(endpoint) if endpoint else _("Without installation")),
        (_("Delegation"), delegation.status(options)),
    ]


def needed_rights(options: Mapping[str, Any]) -> str:
    """Return which rights the account needs for actions, and what they amount to."""
    if options.get("endpoint"):
        return _(
            "For actions, the console's account needs the operator's role of the JEA endpoint. The account is then as "
            "good as an administrator of the cluster and of all its virtual machines. The same applies to anyone who "
            "takes control of this console."
        )
    return _(
        "For actions, the console's account needs full access to the cluster. The account is then as good as an "
        "administrator of every node. The same applies to anyone who takes control of this console."
    )


def summary(
    options: Mapping[str, Any], found: Membership | None, tested: Mapping[str, tuple[AccessFinding, ...]]
) -> Facts:
    """Return what the last step of the wizard shows."""
    cluster = [(_("Cluster"), description(found))] if found and found.answered_by else []
    nodes = (_("Nodes"), ", ".join(options.get("nodes", ())))
    tests = (_("Tests"), tally(CHECKS.results(tested)))
    return [*cluster, nodes, *settings(options), *_rights(tested), tests]


def _rights(tested: Mapping[str, tuple[AccessFinding, ...]]) -> Facts:
    found = (finding for findings in tested.values() for finding in findings if finding.check == "check-role")
    texts = dict.fromkeys(capfirst(sentence_with_original(finding.message)) for finding in found if finding.message)
    return [(_("Rights for actions"), "; ".join(texts))] if texts else []


def description(found: Membership) -> str:
    """Return name, version and size of a cluster."""
    version = windows_version(ClusterInfo("", "", version_of_build(found.build)[0], traits=(Trait.WINDOWS,)))
    size = (count_text("nodes", len(found.members)), count_text("roles", found.roles))
    return ", ".join(filter(None, (found.name, version.label if version else "", *size)))
