"""The tab "Checkpoints" of a virtual machine: a tree that ends in the present state."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.actions import registry
from clusters.domain.keys import Key
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.details.details import TabSpec, TabSubject, register_tabs
from clusters.presenters.words import values
from vms.domain.actions.checkpoint_rules import OF_PROGRAMS
from vms.domain.hardware import Checkpoint, CheckpointType
from vms.domain.items import Power, VirtualMachine
from vms.words.backups import CHECKPOINT_TYPES

OLD = timedelta(days=30)
"""After this time, the page recommends to delete a checkpoint: it makes the disks slower and takes space."""
DIALOGS = ("apply", "rename", "delete")
NOW = Checkpoint("", "")


@dataclass(frozen=True, slots=True)
class CheckpointLine:
    """One checkpoint, or the present state (`is_now`).

    `branches` draw the tree in front of the name: "line", "none", "tee" or "end". The addresses are those of dialogs.
    """

    name: str
    branches: tuple[str, ...]
    level: int
    is_now: bool = False
    created_at: datetime | None = None
    is_old: bool = False
    content: str = ""
    size: str = ""
    type: str = ""
    apply_href: str = ""
    rename_href: str = ""
    delete_href: str = ""


@dataclass(frozen=True, slots=True)
class Checkpoints:
    """The content of `vms/_checkpoints.html`. `oldest_at` is the time of the oldest one if that is old."""

    lines: tuple[CheckpointLine, ...]
    summary: str
    oldest_at: datetime | None
    create_href: str
    is_known: bool


def present_checkpoints(subject: TabSubject) -> Checkpoints:
    """Return the checkpoints of the role's machine."""
    vm = subject.state.find(VirtualMachine, subject.id)
    assert vm is not None
    now = snapshot_of(subject.cluster).at
    lines = tuple(_line(subject, vm, *line, now) for line in tree(vm.checkpoints, vm.checkpoint))
    times = [checkpoint.created_at for checkpoint in vm.checkpoints if checkpoint.created_at]
    oldest = min(times, default=None)
    action = registry.ACTIONS["create-checkpoint"]
    return Checkpoints(
        lines if vm.checkpoints else (),
        _summary(vm.checkpoints),
        oldest if oldest and now and now - oldest > OLD else None,
        action_url(action, subject.slug, [Key("role", subject.id)]),
        vm.is_hardware_known,
    )


def tree(checkpoints: Sequence[Checkpoint], current: str) -> Iterator[tuple[Checkpoint, tuple[str, ...]]]:
    """Yield the checkpoints with their branches, and NOW after `current`, the one that the present state continues.

    The branch of the present state comes first, then the older ones. A checkpoint without a known parent is a root.
    """
    by_id = {present.id: present for present in checkpoints}
    last = current if current in by_id else ""
    path = {last}
    while (parent := by_id[current].parent if current in by_id else "") not in path:
        path.add(parent)
        current = parent
    children: defaultdict[str, list[Checkpoint]] = defaultdict(list)
    for present in sorted(checkpoints, key=lambda other: (other.id not in path, str(other.created_at or ""), other.id)):
        children[present.parent if present.parent in by_id else ""].append(present)
    children[last].insert(0, NOW)
    # Without recursion, because a chain can be long. Checkpoints whose parents form a circle are left out.
    waiting = _with_branches(children[""], ())
    while waiting:
        checkpoint, branches = waiting.pop()
        yield checkpoint, branches[1:]
        if checkpoint is not NOW:
            above = "line" if branches[-1] == "tee" else "none"
            waiting += _with_branches(children[checkpoint.id], (*branches[:-1], above))


def _with_branches(siblings: Sequence[Checkpoint], before: tuple[str, ...]) -> list[tuple[Checkpoint, tuple[str, ...]]]:
    """Return the checkpoints with their branches, the last one first."""
    return [(sibling, (*before, "tee" if number else "end")) for number, sibling in enumerate(reversed(siblings))]


def _line(
    subject: TabSubject, vm: VirtualMachine, checkpoint: Checkpoint, branches: tuple[str, ...], now: datetime | None
) -> CheckpointLine:
    if checkpoint is NOW:
        otherwise = _("unknown") if vm.power is Power.UNKNOWN else _("off")
        content = _("running") if vm.power in (Power.RUNNING, Power.PAUSED) else otherwise
        return CheckpointLine(_("Now"), branches, len(branches) + 1, is_now=True, content=content)
    apply_href, rename_href, delete_href = (
        f"{reverse('checkpoint', args=[subject.slug, name, subject.id])}?{urlencode({'checkpoint': checkpoint.id})}"
        for name in DIALOGS
    )
    is_of_program = checkpoint.type in OF_PROGRAMS
    return CheckpointLine(
        checkpoint.name,
        branches,
        len(branches) + 1,
        created_at=checkpoint.created_at,
        is_old=bool(now and checkpoint.created_at and now - checkpoint.created_at > OLD),
        content=_content(checkpoint),
        size=values.size(checkpoint.size_mb) if checkpoint.size_mb else "",
        type=str(CHECKPOINT_TYPES.get(checkpoint.type, "")),
        apply_href="" if is_of_program else apply_href,
        rename_href="" if is_of_program else rename_href,
        delete_href="" if checkpoint.type is CheckpointType.REPLICA else delete_href,
    )


def _content(checkpoint: Checkpoint) -> str:
    if checkpoint.has_memory is None:
        return _("Disks, possibly memory")
    return _("Disks and memory") if checkpoint.has_memory else _("Disks")


def _summary(checkpoints: Sequence[Checkpoint]) -> str:
    count = len(checkpoints)
    size = sum(checkpoint.size_mb or 0 for checkpoint in checkpoints)
    text = ngettext("%(count)s checkpoint", "%(count)s checkpoints", count) % {"count": count}
    if not size or any(checkpoint.has_memory is None for checkpoint in checkpoints):
        return text
    together = values.size(size)
    if any(checkpoint.size_mb is None for checkpoint in checkpoints):
        together = _("at least %(size)s") % {"size": together}
    return _("%(checkpoints)s, together %(size)s") % {"checkpoints": text, "size": together}


def _is_machine(subject: TabSubject) -> bool:
    return subject.state.find(VirtualMachine, subject.id) is not None


TABS = (
    register_tabs(
        "role",
        TabSpec("checkpoints", lazy("Checkpoints"), "vms/_checkpoints.html", present_checkpoints, _is_machine),
        before="history",
    ),
)
