"""Tabs of virtual machines: the machine, and services in the guest."""

from dataclasses import replace

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.actions import registry
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.placement.data_losses import DataLoss, data_losses
from clusters.domain.states import DiskUse, RoleType
from clusters.domain.unread import has_unread_services
from clusters.domain.versions.windows_versions import windows_version
from clusters.presenters.actions.links import action_url, properties_url
from clusters.presenters.details.details import SERVICES_TAB, TabSpec, TabSubject, register_tabs
from clusters.presenters.details.places import selected
from clusters.presenters.details.readings import readings_url
from clusters.presenters.details.roles import policy_facts, role_meters, role_notes, why_facts
from clusters.presenters.details.tables import TABLE
from clusters.presenters.details.usage import usage_url
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import Fact, Facts, FactTable, Note, TableRow
from clusters.presenters.words import replication, states, values
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import drift_text, sentence
from vms.domain.items import SERVICES_UNREAD, GuestService, Heartbeat, Power, VirtualMachine
from vms.domain.needs.current_data import REFRESH
from vms.domain.volumes import cluster_disks
from vms.domain.windows.windows_paths import unmerged_disks
from vms.presenters.guest_facts import guest_facts
from vms.presenters.machine_facts import hardware_facts, pending_notes
from vms.presenters.summary import MachineSummary
from vms.words.actions import HEARTBEATS, MIGRATIONS, OFFLINE_ACTIONS
from vms.words.backups import BACKUP_NOTES
from vms.words.repairs import corrections


def machine(subject: TabSubject) -> VirtualMachine | None:
    """Return the virtual machine of the role."""
    return subject.state.find(VirtualMachine, subject.id)


def is_machine(subject: TabSubject) -> bool:
    return (
        isinstance(subject.item, Role)
        and subject.item.type == RoleType.VIRTUAL_MACHINE
        and machine(subject) is not None
    )


def machine_summary(subject: TabSubject) -> MachineSummary:
    """Return the summary of a virtual machine."""
    vm = machine(subject)
    assert vm is not None
    return MachineSummary(machine_facts(subject), subject, vm)


def machine_facts(subject: TabSubject) -> Facts:
    """Return the facts about a virtual machine: where it runs and why, then the machine itself."""
    vm = machine(subject)
    assert vm is not None
    health = [Fact(_("Heartbeat"), _heartbeat(vm), setting="monitor_heartbeat")]
    if vm.migration_round:
        left = {"round": vm.migration_round, "left": values.memory(vm.migration_left_mb)}
        phase = values.word(MIGRATIONS, int(vm.migration))
        health.append(Fact(_("Live migration"), phase, hint=_("round %(round)s, %(left)s left") % left))
    if vm.started_at and vm.power in (Power.RUNNING, Power.PAUSED):
        health.append(Fact(_("Up since"), at=vm.started_at))
    if vm.guest_os:
        health.append(Fact(_("Guest"), vm.guest_os))
    health += [*guest_facts(subject.state.cluster, vm), *_replication(subject.item)]
    policy = (*policy_facts(subject), _offline_action(vm))
    tags = [Fact(_("Tags"), ", ".join(vm.tags), setting="tags")] if vm.tags else []
    columns = ((*why_facts(subject), *tags, *policy), (*health, *_hardware(subject, vm)))
    key = Key("role", subject.id)
    role = subject.item
    addresses = readings_url(subject.slug, key, role), usage_url(subject.slug, key, role)
    settings = properties_url(subject.slug, [key])
    return Facts(columns, (*role_notes(subject), *_notes(subject, vm)), role_meters(subject), *addresses, settings)


def _heartbeat(vm: VirtualMachine) -> str:
    """Return the heartbeat. A running machine without one is not monitored."""
    if vm.heartbeat is Heartbeat.NONE and vm.power is Power.RUNNING:
        return _("not monitored")
    if vm.heartbeat is Heartbeat.NONE and vm.power is Power.UNKNOWN:
        return _("unknown")
    return values.word(HEARTBEATS, vm.heartbeat)


def _replication(role: Role) -> tuple[Fact, ...]:
    """Return mode and health. A note has the state."""
    mode = values.word(replication.MODES, role.replication_mode)
    health = values.word(replication.HEALTH, role.replication_health)
    return (Fact(_("Replication"), mode, hint=health),) if mode else ()


def _offline_action(vm: VirtualMachine) -> Fact:
    action = values.word(OFFLINE_ACTIONS, int(vm.offline_action)) if vm.is_offline_action_known else _("unknown")
    return Fact(_("Offline action"), action, hint=_("only for Move and Take offline"), setting="action")


def _hardware(subject: TabSubject, vm: VirtualMachine) -> tuple[Fact, ...]:
    disks = cluster_disks(subject.state, vm)
    processors = _("unknown") if vm.cpus is None else _("%(count)s virtual") % {"count": vm.cpus}
    facts = [
        Fact(_("Memory"), values.memory(vm.memory_mb), setting="memory"),
        Fact(_("Processors"), processors, setting="cpus"),
    ]
    for disk in disks:
        free = _("%(free)s free") % {"free": values.size(disk.space.free_mb)} if disk.space else ""
        facts.append(Fact(_("Volume"), disk.name, selected("storage", subject.slug, disk.id), hint=free))
    if disks:
        shared = all(disk.use == DiskUse.SHARED_VOLUME for disk in disks)
        ownership = _("keeps its owner node") if shared else _("moves with the virtual machine")
        facts.append(Fact(_("Disk in a migration"), ownership))
    facts += hardware_facts(vm)
    if vm.blackout_ms is not None:
        facts.append(Fact(_("Last pause"), duration(vm.blackout_ms / 1000), hint=_("(live migration)")))
    return tuple(facts)


def _notes(subject: TabSubject, vm: VirtualMachine) -> tuple[Note, ...]:
    unmerged = (say("checkpoint-not-merged", name=disk.name) for disk in unmerged_disks(vm))
    notes = [Note(sentence(warning, subject.names), "", "warn") for warning in (*vm.warnings, *unmerged)]
    losses = data_losses(subject.state, vm.id)
    notes += [_loss_note(subject, loss) for loss in losses]
    notes += [Note("", sentence(remark, subject.names)) for remark in vm.remarks if remark != SERVICES_UNREAD]
    href, label = _offer(subject, "restart-machine") if vm.power is Power.RUNNING else ("", "")
    notes += [replace(note, action_href=href, action_label=label) for note in pending_notes(vm)]
    if backup := subject.item.backup:
        notes.append(Note(f"{BACKUP_STATES[backup]}.", str(BACKUP_NOTES[backup])))
    is_said = len(subject.item.drift) == 1 and any(loss.in_failure for loss in losses)
    if not is_said and (changes := drift_text(subject.item, subject.names)):
        text = _("A later move may fail until the configuration is refreshed.")
        # Without a dialog, because the note already says what the cluster will adopt.
        notes.append(Note(changes, text, "warn", *_offer(subject, REFRESH), posts=True))
    if vm.repairs:
        text = _("To be corrected: %(what)s.") % {"what": corrections(vm.repairs)}
        notes.append(Note(_("The virtual machine needs a repair."), text, "warn", *_offer(subject, "repair-machine")))
    if vm.migration_failure:
        notes.append(Note(_("The last live migration failed."), sentence(vm.migration_failure, subject.names), "warn"))
    if vm.heartbeat == Heartbeat.APPLICATION_CRITICAL:
        text = _("A monitored service in the guest has failed.")
        notes.append(Note(_("Application in VM critical."), text, "warn", *_offer(subject, "reset-monitored")))
    return tuple(notes)


def _loss_note(subject: TabSubject, loss: DataLoss) -> Note:
    """A repair has a note with a button of its own."""
    offer = _offer(subject, REFRESH) if loss.action == REFRESH else ("", "")
    return Note("", sentence(loss.message, subject.names), "crit", *offer)


def _offer(subject: TabSubject, name: str) -> tuple[str, str]:
    """Return address and label of an action that solves the problem."""
    action = registry.ACTIONS[name]
    return action_url(action, subject.slug, [Key("role", subject.id)]), action_label(name)


# Services clustered inside guests


def guests(subject: TabSubject) -> FactTable:
    """Return the services of the guest clusters that this machine belongs to, and its monitored services."""
    rows = []
    for service in _services(subject):
        restarts = service.restarts
        failovers = service.failovers
        restarted = ngettext("%(count)s restart", "%(count)s restarts", restarts) % {"count": restarts}
        failed_over = ngettext("%(count)s failover", "%(count)s failovers", failovers) % {"count": failovers}
        cells = (
            Cell(service.name, "name"),
            Cell(mark=states.mark(states.RESOURCE, service.state)),
            Cell(service.guest_cluster),
            Cell(_name(subject, service.owner)),
            Cell(", ".join(_name(subject, node) for node in service.nodes)),
            Cell(f"{restarted}, {failed_over}"),
            Cell(sentence(service.information, subject.names), "info"),
        )
        rows.append(TableRow(cells))
    if vm := machine(subject):
        is_critical = vm.heartbeat == Heartbeat.APPLICATION_CRITICAL
        mark = states.mark(states.RESOURCE, "failed" if is_critical else "online")
        further = (Cell(mark=mark), Cell(_("monitored by the cluster")), *[Cell()] * 4)
        rows += [TableRow((Cell(name, "name"), *further)) for name in vm.monitored_services]
    heads = (_("Name"), _("Status"), _("Guest cluster"), _("Runs on"), _("Nodes"), _("So far"), _("Information"))
    empty = _("The guest has reported no monitored services so far.")
    if vm and SERVICES_UNREAD in vm.remarks:
        empty = sentence(SERVICES_UNREAD)
    return FactTable(_("Services inside"), heads, tuple(rows), empty)


def _services(subject: TabSubject) -> list[GuestService]:
    services = (service for service in subject.state.all(GuestService) if subject.id in service.nodes)
    return sorted(services, key=lambda service: service.name)


def has_guests(subject: TabSubject) -> bool:
    vm = machine(subject)
    if vm is None:
        return False
    version = windows_version(subject.state.cluster) if has_unread_services(subject.state) else None
    can_be_asked = version is not None and version.application_monitoring and vm.power is Power.RUNNING
    return can_be_asked or bool(vm.monitored_services or _services(subject))


def _name(subject: TabSubject, role: str) -> str:
    found = subject.state.find(Role, role)
    return found.name if found else role


SUMMARY = TabSpec("summary", lazy("Summary"), "vms/_summary.html", machine_summary, is_machine)
TABS = (
    register_tabs("role", SUMMARY, before="summary"),
    register_tabs("role", TabSpec(SERVICES_TAB, lazy("Services inside"), TABLE, guests, has_guests), before="history"),
)
