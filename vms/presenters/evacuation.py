"""What the plan for the evacuation of a volume shows."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.values.utilization import Utilization
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain import sizing
from vms.domain.storage_plans import evacuation_plan, outside_moves
from vms.domain.volume_users import evacuation_warnings


@dataclass(frozen=True, slots=True)
class MoveLine:
    """One machine: the size of its disks, and their new volume or the reason why they stay."""

    name: str
    size: str
    target: str
    reason: str


@dataclass(frozen=True, slots=True)
class EvacuationPlan:
    """`choices` are the volumes that can receive all disks; the first one lets the console choose."""

    answer: str
    warnings: tuple[str, ...]
    lines: tuple[MoveLine, ...]
    meters: tuple[Meter, ...]
    choices: tuple[tuple[str, str], ...]
    chosen: str


def present_evacuation(state: State, disk: Disk, target: str) -> EvacuationPlan:
    """Return the plan. An unknown target counts as none."""
    volumes = [volume for volume in sizing.shared_volumes(state) if volume.id != disk.id]
    target = target if target in {volume.id for volume in volumes} else ""
    moves = (*evacuation_plan(state, disk.id, target), *outside_moves(state, disk.id))
    names = names_of(state)
    lines = tuple(
        MoveLine(
            move.machine.name,
            values.size(move.size_mb),
            names.get(move.target, move.target),
            sentence(move.refusal, names),
        )
        for move in moves
    )
    best = ("", _("For each machine the volume with most free space"))
    staying = sum(bool(line.reason) for line in lines)
    added_mb = {volume.id: sum(move.used_mb for move in moves if move.target == volume.id) for volume in volumes}
    warnings = tuple(sentence(warning, names) for warning in evacuation_warnings(state, disk.id))
    return EvacuationPlan(
        _answer(len(lines), staying, has_warnings=bool(warnings)),
        warnings,
        lines,
        tuple(_meter(volume.name, volume.space, added_mb[volume.id]) for volume in volumes if volume.space),
        (best, *((volume.id, volume.name) for volume in volumes)),
        target,
    )


def _answer(machines: int, staying: int, *, has_warnings: bool) -> str:
    if not machines and has_warnings:
        return _("No virtual machine moves.")
    if not machines:
        return _("No virtual machine has disks on this volume.")
    if not staying:
        text = ngettext("%(count)s virtual machine moves.", "All %(count)s virtual machines move.", machines)
        return text % {"count": machines}
    text = ngettext("%(count)s virtual machine stays.", "%(count)s virtual machines stay.", staying)
    return text % {"count": staying}


def _meter(name: str, space: Utilization, added_mb: int) -> Meter:
    after_mb = space.used_mb + added_mb
    text = _("%(free)s free") % {"free": values.size(max(0, space.all_mb - after_mb))}
    used = percent(space.used_mb, space.all_mb)
    return Meter(name, text, used, max(0, percent(after_mb, space.all_mb) - used))
