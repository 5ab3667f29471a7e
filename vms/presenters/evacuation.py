"""What the plan for the evacuation of a volume shows."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions import registry
from clusters.domain.actions.permits import Rights
from clusters.domain.items import Disk, key_of
from clusters.domain.operations import OPEN
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.details.places import selected
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain import sizing
from vms.domain.commands import EvacuateVolume
from vms.domain.storage_plans import StorageMove, evacuation_plan, outside_moves
from vms.domain.volume_users import evacuation_warnings
from vms.presenters.storage_move import size_text


@dataclass(frozen=True, slots=True)
class MoveLine:
    """One machine: the present and the maximum size of its disks, and their new volume or the reason why they stay."""

    name: str
    size: str
    maximum: str
    target: str
    reason: str


@dataclass(frozen=True, slots=True)
class EvacuationPlan:
    """`choices` are the volumes that can receive all disks; the first one lets the console choose."""

    answer: str
    refusal: str
    is_running: bool
    warnings: tuple[str, ...]
    lines: tuple[MoveLine, ...]
    meters: tuple[Meter, ...]
    choices: tuple[tuple[str, str], ...]
    chosen: str
    back: str


def present_evacuation(cluster: Cluster, disk: Disk, target: str, rights: Rights) -> EvacuationPlan:
    """Return the plan; during an evacuation, the rest of that one. An unknown target counts as none."""
    state = state_of(cluster)
    names = names_of(state)
    running = _running_evacuation(cluster, disk)
    target = running.command.get("target", "") if running else target
    volumes = [volume for volume in sizing.shared_volumes(state) if volume.id != disk.id]
    target = target if target in {volume.id for volume in volumes} else ""
    moves = (*evacuation_plan(state, disk.id, target), *outside_moves(state, disk.id))
    has_unread = any(move.target and not move.size.is_read for move in moves)
    lines = []
    for move in sorted(moves, key=lambda move: bool(move.target)):  # those that stay come first
        goes_to = _("depends on the sizes") if has_unread and not target else names.get(move.target, move.target)
        maximum = values.exact_size(move.size.maximum_mb) if move.size.maximum_mb else _("unknown")
        lines.append(MoveLine(move.machine.name, size_text(move.size), maximum, goes_to, sentence(move.refusal, names)))
    warnings = tuple(sentence(warning, names) for warning in evacuation_warnings(state, disk.id))
    offered = registry.check_action(registry.ACTIONS["evacuate-volume"], state, [key_of(disk)], rights)
    best = ("", _("For each machine the volume with most free space"))
    return EvacuationPlan(
        answer=_("The volume is being evacuated.") if running else _answer(moves, has_warnings=bool(warnings)),
        refusal="" if running else sentence(offered.refusal, names),
        is_running=running is not None,
        warnings=warnings,
        lines=tuple(lines),
        meters=tuple(_meter(volume, moves, may_get_more=has_unread and not target) for volume in volumes),
        choices=(best, *((volume.id, volume.name) for volume in volumes)),
        chosen=target,
        back=selected("storage", cluster.slug, disk.id),
    )


def _running_evacuation(cluster: Cluster, disk: Disk) -> Operation | None:
    evacuations = Operation.objects.filter(cluster=cluster, action=EvacuateVolume.name, status__in=OPEN)
    return evacuations.filter(subject=disk.id).first()


def _answer(moves: Sequence[StorageMove], *, has_warnings: bool) -> str:
    if not moves:
        return _("No virtual machine moves.") if has_warnings else _("No virtual machine has disks on this volume.")
    sentences = []
    if count := sum(not move.target for move in moves):
        text = ngettext("%(count)s virtual machine stays.", "%(count)s virtual machines stay.", count)
        sentences.append(text % {"count": count})
    if count := sum(bool(move.target) and not move.size.is_read for move in moves):
        text = ngettext(
            "Unknown whether the disks fit: the size of %(count)s virtual machine has not been read yet.",
            "Unknown whether the disks fit: the sizes of %(count)s virtual machines have not been read yet.",
            count,
        )
        sentences.append(text % {"count": count})
    text = ngettext("%(count)s virtual machine moves.", "All %(count)s virtual machines move.", len(moves))
    return " ".join(sentences) or text % {"count": len(moves)}


def _meter(volume: Disk, moves: Sequence[StorageMove], *, may_get_more: bool) -> Meter:
    """With `may_get_more`, it is still open which machines the volume gets."""
    if volume.space is None:
        return Meter(volume.name, _("unknown"), 0)
    space = volume.space
    arriving = [] if may_get_more else [move.size for move in moves if move.target == volume.id]
    after_mb = space.used_mb + sum(size.used_mb for size in arriving)
    is_exact = not may_get_more and all(size.is_exact for size in arriving)
    text = _("%(free)s free") if is_exact else _("at most %(free)s free")
    used = percent(space.used_mb, space.all_mb)
    added = max(0, percent(after_mb, space.all_mb) - used)
    free_mb = max(0, space.all_mb - after_mb)
    return Meter(volume.name, text % {"free": values.size(free_mb) if free_mb else values.free_memory(0)}, used, added)
