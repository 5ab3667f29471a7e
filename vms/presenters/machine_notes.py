"""The notes above the summary of a virtual machine: warnings, pending settings and a configuration to refresh."""

from dataclasses import replace

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.placement.data_losses import DataLoss, data_losses
from clusters.presenters.actions.links import action_url
from clusters.presenters.details.details import TabSubject
from clusters.presenters.lists.facts import Note
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.sentences import drift_text, sentence
from vms.domain.items import SERVICES_UNREAD, Heartbeat, Power, VirtualMachine
from vms.domain.needs.current_data import REFRESH
from vms.domain.windows.windows_paths import unmerged_disks
from vms.presenters.machine_facts import pending_notes
from vms.words.backups import BACKUP_NOTES
from vms.words.repairs import corrections


def machine_notes(subject: TabSubject, vm: VirtualMachine) -> tuple[Note, ...]:
    """Return the notes, each with the action that helps."""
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
