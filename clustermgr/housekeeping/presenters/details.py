"""The details of the selected finding: its facts, what its action does, and its buttons."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.housekeeping.domain.findings import ACTIONS, FindingKind
from clustermgr.housekeeping.presenters.lines import FindingLine, present_line
from clustermgr.housekeeping.services import keeping
from clustermgr.housekeeping.services.survey import Found
from clustermgr.housekeeping.words import ACTION_LABELS, ADVICE
from clusters.access.permissions import Audience
from clusters.domain.actions import registry
from clusters.domain.items import Disk, Role
from clusters.domain.keys import Key
from clusters.presenters.actions import links
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.facts import Fact
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import values
from clusters.presenters.words.sentences import sentence
from vms.domain.actions import checkpoint_rules
from vms.domain.commands import DeleteCheckpoint
from vms.domain.items import StoredFile, VirtualMachine
from vms.words.backups import CHECKPOINT_TYPES


@dataclass(frozen=True, slots=True)
class FindingDetails:
    """`refusal` says why the user may neither use the action nor keep the finding. `memory` is entered in Settings."""

    line: FindingLine
    facts: tuple[Fact, ...]
    advice: str
    machine_href: str
    action: str
    action_href: str
    memory: str
    keep_href: str
    refusal: str


def present_finding(found: Found, audience: Audience) -> FindingDetails:
    waste = found.waste
    slug = found.cluster.slug
    state = state_of(found.cluster)
    vm = state.find(VirtualMachine, waste.role)
    warnings = checkpoint_rules.warnings(state, DeleteCheckpoint(waste.role, waste.checkpoint))
    has_action = vm is not None and waste.kind in ACTIONS
    return FindingDetails(
        line=present_line(found),
        facts=tuple(_facts(found, vm)),
        advice=" ".join((*map(sentence, warnings), str(ADVICE[waste.kind]))),
        machine_href=page_url("role", slug, waste.role) if vm else "",
        action=str(ACTION_LABELS[ACTIONS[waste.kind]]) if has_action else "",
        action_href=_action_url(found) if has_action else "",
        # Dynamic memory has three values, and a person has to choose which of them changes.
        memory=values.gigabytes(waste.suggested_mb) if waste.suggested_mb and vm and not vm.memory_max_mb else "",
        keep_href=page_url("housekeeping-keep", slug, waste.id),
        refusal=sentence(keeping.refusal(audience, found)),
    )


def _facts(found: Found, vm: VirtualMachine | None) -> Iterator[Fact]:
    waste = found.waste
    if file := state_of(found.cluster).find(StoredFile, waste.path):
        yield from _volumes(found, [file.volume])
    if vm and (checkpoint := next((one for one in vm.checkpoints if one.id == waste.checkpoint), None)):
        yield Fact(_("Created"), at=checkpoint.created_at)
        if checkpoint.type in CHECKPOINT_TYPES:
            yield Fact(_("Type"), str(CHECKPOINT_TYPES[checkpoint.type]))
        yield from _volumes(found, (disk.volume for disk in vm.disks))
    if waste.suggested_mb:
        yield Fact(_("Suggested memory"), values.exact_memory(waste.suggested_mb))


def _volumes(found: Found, ids: Iterable[str]) -> Iterator[Fact]:
    for volume_id in dict.fromkeys(ids):
        if disk := state_of(found.cluster).find(Disk, volume_id):
            href = f"{reverse('storage', args=[found.cluster.slug])}?{urlencode({'sel': disk.id})}"
            yield Fact(_("Volume"), disk.name, href, hint=_free_space(disk))


def _free_space(disk: Disk) -> str:
    if not disk.capacity_mb or disk.used_mb is None:
        return ""
    free_mb = disk.capacity_mb - disk.used_mb
    return _("%(size)s free") % {"size": values.size(free_mb) if free_mb > 0 else values.free_memory(0)}


def _action_url(found: Found) -> str:
    waste = found.waste
    slug = found.cluster.slug
    keys = [Key(Role.kind, waste.role)]
    if waste.kind is FindingKind.OLD_CHECKPOINT:
        dialog = reverse("checkpoint", args=[slug, "delete", waste.role])
        return f"{dialog}?{urlencode({'checkpoint': waste.checkpoint})}"
    if waste.kind is FindingKind.IDLE:
        return links.action_url(registry.ACTIONS[ACTIONS[waste.kind]], slug, keys)
    return f"{links.properties_url(slug, keys)}&setting=memory"
