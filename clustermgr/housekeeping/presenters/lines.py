"""One line of the page Housekeeping."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.housekeeping.domain.findings import ACTIONS, FindingKind
from clustermgr.housekeeping.services import keeping
from clustermgr.housekeeping.services.survey import Found
from clustermgr.housekeeping.words import ACTION_LABELS, KINDS, KindText
from clusters.access.permissions import Audience
from clusters.domain.actions import registry
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.presenters.actions import links
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import state_of
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.items import VirtualMachine


@dataclass(frozen=True, slots=True)
class FindingLine:
    """`refusal` says why the user may neither use the action nor keep the finding. `memory` is entered in Settings."""

    found: Found
    kind: KindText
    href: str
    evidence: str
    caution: str
    frees: str
    action: str
    action_href: str
    memory: str
    keep_href: str
    refusal: str


def present_line(found: Found, audience: Audience) -> FindingLine:
    waste = found.waste
    slug = found.cluster.slug
    vm = state_of(found.cluster).find(VirtualMachine, waste.role)
    return FindingLine(
        found=found,
        kind=KINDS[waste.kind],
        href=page_address("role", slug, waste.role) if vm else "",
        evidence=sentence(waste.evidence),
        caution=caution_of(found),
        frees=amount_text(waste.kind, waste.frees_mb),
        action=str(ACTION_LABELS[ACTIONS[waste.kind]]) if vm else "",
        action_href=_action_address(found) if vm else "",
        # Dynamic memory has three values, and a person has to choose which of them changes.
        memory=values.gigabytes(waste.suggested_mb) if waste.suggested_mb and vm and not vm.memory_max_mb else "",
        keep_href=page_address("housekeeping-keep", slug, waste.id),
        refusal=sentence(keeping.refusal(audience, found)),
    )


def caution_of(found: Found) -> str:
    return sentence(found.waste.caution, names_of(state_of(found.cluster))) if found.waste.caution else ""


def amount_text(kind: FindingKind, megabytes: int | None) -> str:
    """Return what findings of this kind would free."""
    if not megabytes:
        return values.size(megabytes)
    text = _("up to %(size)s disk") if kind.is_about_disks else _("%(size)s memory")
    return text % {"size": values.size(megabytes)}


def _action_address(found: Found) -> str:
    waste = found.waste
    slug = found.cluster.slug
    keys = [Key(Role.kind, waste.role)]
    if waste.kind is FindingKind.OLD_CHECKPOINT:
        dialog = reverse("checkpoint", args=[slug, "delete", waste.role])
        return f"{dialog}?{urlencode({'checkpoint': waste.checkpoint})}"
    if waste.kind is FindingKind.IDLE:
        return links.address(registry.ACTIONS[ACTIONS[waste.kind]], slug, keys)
    return f"{links.properties_address(slug, keys)}&setting=memory"
