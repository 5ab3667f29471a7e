"""The methods of delegation with their risks, and which one a Windows cluster uses."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.contract.access_checks import Options
from clusters.contract.delegation import CREDSSP, delegation_of, delegation_refusal
from clusters.contract.member_checks import KERBEROS
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class DelegationChoice:
    """`obstacle` says why the connection cannot use this method."""

    value: str
    title: str
    description: str
    obstacle: str


def second_hop_warning(options: Options) -> str:
    """Return what live migrations may still need, or "" with delegation. The options do not name a gMSA."""
    if delegation_of(options):
        return ""
    if options.get("endpoint"):
        return _("Live migration may need a second hop to other servers. For that, the JEA endpoint must have a gMSA.")
    return _(
        "Live migration may need a second hop to other servers. If Windows refuses it, change the delegation on the "
        "Connection page."
    )


def choices(options: Options) -> list[DelegationChoice]:
    kerberos = _(
        "Each node receives a ticket of the account, which is valid in the whole domain for some hours. The account "
        "must not be marked as sensitive, or be in Protected Users."
    )
    credssp = _(
        "Each node receives the password itself. First run Enable-WSManCredSSP -Role Server on every node. The "
        "console logs on without delegation to nodes where this is missing."
    )
    return [
        DelegationChoice(method, title, description, sentence(delegation_refusal(options, method)))
        for method, title, description in ((KERBEROS, "Kerberos", kerberos), (CREDSSP, "CredSSP", credssp))
    ]


def status(options: Options) -> str:
    chosen = next((choice for choice in choices(options) if choice.value == options.get("delegation")), None)
    if chosen is None:
        return _("Off")
    unused = _("%(method)s, but not in use. %(reason)s") % {"method": chosen.title, "reason": chosen.obstacle}
    return unused if chosen.obstacle else chosen.title
