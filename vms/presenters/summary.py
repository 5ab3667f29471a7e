"""The summary of a virtual machine: is it well, where does it run, and what has happened last."""

from collections.abc import Iterator
from dataclasses import replace

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.items import Disk, Role, key_of
from clusters.domain.states import DiskState
from clusters.domain.values.role_statuses import RoleStatus
from clusters.presenters.actions.links import action_url, properties_url
from clusters.presenters.current_state import moment_of
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.places import selected
from clusters.presenters.details.readings import readings_url
from clusters.presenters.details.sizes import size_text
from clusters.presenters.details.summary.last_events import last_events
from clusters.presenters.details.summary.of_role import failover_group
from clusters.presenters.details.summary.parts import Group, Headline, KeyFact, Phrase, Problem, Progress, Summary
from clusters.presenters.details.summary.role_state import (
    UNOBSERVED,
    role_headline,
    role_problem,
    role_progress,
    with_last_change,
)
from clusters.presenters.details.usage import usage_url
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.lists.facts import Fact
from clusters.presenters.words import replication, states, values
from vms.domain.items import Heartbeat, Power, VirtualMachine
from vms.domain.volumes import cluster_disks
from vms.presenters.guest_facts import guest_facts
from vms.presenters.machine_facts import MOVE_TYPES, hardware_facts
from vms.presenters.machine_notes import machine_notes
from vms.presenters.picture import Picture, present_picture
from vms.words.actions import HEARTBEATS, MIGRATIONS, OFFLINE_ACTIONS

CANCEL = "cancel-migration"
RESUME = "resume-machine"
CANCELLABLE = (RoleStatus.LIVE_MIGRATING, RoleStatus.QUEUED)


def present_summary(subject: TabSubject, vm: VirtualMachine) -> Summary:
    """Return the summary of the machine of this role."""
    role: Role = subject.item
    key = key_of(role)
    volumes = [_volume(subject, disk) for disk in cluster_disks(subject.state, vm)]
    hardware = tuple(_hardware(subject, vm, volumes[1:]))
    failover = failover_group(subject, *_failover_facts(role, vm))
    problem = role_problem(subject) or _pause(subject, vm)
    return Summary(
        slug=subject.slug,
        headline=_headline(subject, vm),
        key_facts=_key_facts(vm, volumes),
        groups=(failover, Group(_("Hardware"), hardware, "memory")) if hardware else (failover,),
        last_events=last_events(subject, vm.blackout_ms),
        notes=machine_notes(subject, vm),
        problem=problem,
        progress=_progress(subject, vm),
        properties=properties_url(subject.slug, [key]),
        readings=readings_url(subject.slug, key, role),
        usage=usage_url(subject.slug, key, role),
        size=size_text(subject.state, role) if moment_of(subject.cluster) else "",
        picture=_picture(subject, problem),
        picture_template="vms/screen/_picture.html",
    )


def _headline(subject: TabSubject, vm: VirtualMachine) -> Headline:
    headline = role_headline(subject)
    if vm.power is not Power.RUNNING or vm.started_at is None:
        headline = with_last_change(subject, headline)
    elif not subject.item.target:  # the line then names the present node
        headline = replace(headline, since=vm.started_at, is_uptime=True)
    if vm.power is not Power.RUNNING or subject.item.status in UNOBSERVED:
        return headline
    # A guest without integration services never has contact.
    if vm.heartbeat is Heartbeat.LOST or (vm.heartbeat is Heartbeat.NO_CONTACT and vm.guest_shutdown):
        mark = replace(headline.mark, shape="warn", tone="warn") if headline.mark.tone == "calm" else headline.mark
        text = replace(headline.text, after=f"{headline.text.after}, " + _("no heartbeat"))
        return replace(headline, mark=mark, text=text)
    shown = Heartbeat.OK if vm.heartbeat is Heartbeat.APPLICATIONS_HEALTHY else vm.heartbeat
    heartbeat = _("not monitored") if shown is Heartbeat.NONE else values.word(HEARTBEATS, shown)
    return replace(headline, remarks=(*headline.remarks, Phrase(_("Heartbeat: %(state)s") % {"state": heartbeat})))


def _pause(subject: TabSubject, vm: VirtualMachine) -> Problem | None:
    if vm.power is not Power.PAUSED or subject.item.status != RoleStatus.PAUSED:
        return None
    return Problem(_("The guest does not run until the machine is resumed."), _step(subject, RESUME, _("Resume") + "…"))


def _step(subject: TabSubject, action: str, label: str) -> NextStep:
    href = action_url(registry.ACTIONS[action], subject.slug, [key_of(subject.item)])
    return NextStep(label, "", label, href, is_action=True)


def _picture(subject: TabSubject, problem: Problem | None) -> Picture | None:
    """The tile offers no start beside a problem, which has its own step."""
    picture = present_picture(subject)
    return replace(picture, start="") if picture and problem else picture


def _progress(subject: TabSubject, vm: VirtualMachine) -> Progress | None:
    progress = role_progress(subject)
    if progress is None:
        return None
    if vm.migration_round:
        left = {"phase": values.word(MIGRATIONS, int(vm.migration)), "left": values.memory(vm.migration_left_mb)}
        progress = replace(progress, text=_("%(phase)s, %(left)s left") % left)
    if subject.item.status not in CANCELLABLE:
        return progress
    return replace(progress, cancel=_step(subject, CANCEL, _("Cancel migration…")))


def _key_facts(vm: VirtualMachine, volumes: list[Fact]) -> tuple[KeyFact, ...]:
    """Return the same four facts for each machine, so that they keep their places."""
    if vm.ip_addresses:
        first, *others = vm.ip_addresses
        address = KeyFact(Fact(_("IP address"), first), ", ".join(vm.ip_addresses), len(others), is_copied=True)
    else:
        address = KeyFact(
            Fact(_("IP address"), hint=_("not reported by the guest") if vm.power is Power.RUNNING else "–")
        )
    volume = volumes[0] if volumes else Fact(_("Volume"), hint="–")
    tags = ", ".join(vm.tags)
    return (
        address,
        KeyFact(Fact(_("Guest"), vm.guest_os, hint="" if vm.guest_os else "–"), vm.guest_os),
        KeyFact(volume, ", ".join(one.text for one in volumes), len(volumes[1:])),
        KeyFact(Fact(_("Tags"), tags, hint="" if tags else "–"), tags),
    )


def _volume(subject: TabSubject, disk: Disk) -> Fact:
    volume = Fact(_("Volume"), disk.name, selected("storage", subject.slug, disk.id))
    if disk.state is not DiskState.ONLINE:
        return replace(volume, mark=states.mark(states.DISK, disk.state))
    free = "· " + _("%(free)s free") % {"free": values.size(disk.space.free_mb)} if disk.space else ""
    return replace(volume, hint=free)


def _failover_facts(role: Role, vm: VirtualMachine) -> Iterator[Fact]:
    action = values.word(OFFLINE_ACTIONS, int(vm.offline_action)) if vm.is_offline_action_known else _("unknown")
    yield Fact(_("Offline action"), action, hint=_("only for Move and Take offline"))
    if vm.default_move:
        yield Fact("DefaultMoveType", str(MOVE_TYPES[vm.default_move]))
    if mode := values.word(replication.MODES, role.replication_mode):  # a note has its state
        yield Fact(_("Replication"), mode, hint=values.word(replication.HEALTH, role.replication_health))


def _hardware(subject: TabSubject, vm: VirtualMachine, further_volumes: list[Fact]) -> Iterator[Fact]:
    yield from further_volumes
    yield from hardware_facts(subject.state, vm)
    yield from guest_facts(subject.state.cluster, vm, subject.item.name)
