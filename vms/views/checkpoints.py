"""The dialogs that apply, rename and delete a checkpoint. They send the same requests as the dialogs of all actions."""

from dataclasses import dataclass, replace

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.domain.actions import registry
from clusters.domain.keys import Key
from clusters.presenters.actions.dialog import Dialog
from clusters.presenters.actions.links import action_url, command_url
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.actions import assessed_dialog
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from vms.domain import libvirt_rules
from vms.domain.actions import checkpoint_rules
from vms.domain.actions.checkpoints import name_for_present_state
from vms.domain.commands import DeleteCheckpoint
from vms.domain.hardware import Checkpoint
from vms.domain.items import VirtualMachine
from vms.presenters.checkpoints import DIALOGS


@dataclass(frozen=True, slots=True)
class CheckpointDialog:
    """The content of `vms/checkpoint.html`. `refusal` says why this is not possible now."""

    name: str
    role: str
    machine: str
    checkpoint: Checkpoint
    href: str
    command_href: str
    title: str
    refusal: str
    warnings: tuple[str, ...]
    later_warnings: tuple[str, ...]  # about the checkpoints that continue this one
    keep_as: str
    keep_refusal: str
    restores_settings: bool
    has_later: bool
    assessed: Dialog  # has what must be confirmed, and the button


@require_safe
@cluster_view
def dialog(request: UserRequest, access: ClusterAccess, name: str, key: str) -> HttpResponse:
    """Show the dialog for one checkpoint of a machine."""
    vm = access.state.find(VirtualMachine, key)
    wanted = request.GET.get("checkpoint", "")
    checkpoint = next((checkpoint for checkpoint in vm.checkpoints if checkpoint.id == wanted), None) if vm else None
    if vm is None or checkpoint is None or name not in DIALOGS:
        raise Http404
    action = registry.ACTIONS[f"{name}-checkpoint"]
    keys = [Key("role", key)]
    command = action.make(keys[0], {"checkpoint": checkpoint.id, "label": checkpoint.name})
    refusal = registry.check_action(action, access.state, keys, access.rights).refusal
    refusal = refusal or action.refuses(access.state, command)
    warnings = checkpoint_rules.warnings(access.state, command)
    later = checkpoint_rules.warnings(access.state, DeleteCheckpoint(key, checkpoint.id, with_later=True))
    titles = {
        "apply": _("Apply %(checkpoint)s"),
        "rename": _("Rename %(checkpoint)s"),
        "delete": _("Delete %(checkpoint)s"),
    }
    keep_as = sentence(name_for_present_state(access.state, keys[0], {"checkpoint": checkpoint.id}))
    keep_refusal = libvirt_rules.checkpoint_refusal(access.state, key)
    answers = {"checkpoint": checkpoint.id, "label": checkpoint.name, "keep_as": "" if keep_refusal else keep_as}
    assessed = assessed_dialog(request, access, action, keys, answers)
    shown = CheckpointDialog(
        name=name,
        role=key,
        machine=vm.name,
        checkpoint=checkpoint,
        href=action_url(action, access.cluster.slug, keys),
        command_href=command_url(action, access.cluster.slug, "role"),
        title=titles[name] % {"checkpoint": checkpoint.name},
        refusal=sentence(refusal, access.names),
        warnings=() if refusal else tuple(map(sentence, warnings)),
        later_warnings=tuple(sentence(warning) for warning in later if warning not in warnings and not refusal),
        keep_as=keep_as,
        keep_refusal=sentence(keep_refusal),
        restores_settings=checkpoint_rules.restores_settings(access.state, checkpoint),
        has_later=any(later.parent == checkpoint.id for later in vm.checkpoints),
        assessed=replace(assessed, accepted_count=0) if refusal else assessed,
    )
    return render(request, "vms/checkpoint.html", {"dialog": shown, "cluster": access.cluster})
