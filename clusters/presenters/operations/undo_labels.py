"""The label of the button that undoes the last request."""

from collections.abc import Sequence

from django.utils.translation import gettext as _

from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.operations import Status
from clusters.domain.requests import claims
from clusters.domain.state import State
from clusters.models import Operation
from clusters.presenters.actions.links import are_machines
from clusters.presenters.words import counts
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import name_of, names_of, subject_name


def undo_label(newest: Operation, together: Sequence[Operation], state: State) -> str:
    """Return what the undo of these operations reverses. Several of them may be for the same object."""
    subjects = {Key(operation.subject_kind, operation.subject) for operation in together}
    what = (
        subject_name(newest, names_of(state))
        if len(subjects) == 1
        else counts.of_kind(newest.subject_kind, len(subjects))
    )
    if not all(claims.is_setting(operation.action) for operation in together):
        action = operation_label(newest.action, newest.command)
        return _("Undo: %(action)s, %(subject)s") % {"action": action, "subject": what}
    keys = list({_role_or_same(state, key) for key in subjects})
    of_machines = are_machines(state, keys)
    if keys[0].kind == Role.kind and keys[0] in state:
        several = counts.count_text("machines", len(keys)) if of_machines else counts.of_kind(Role.kind, len(keys))
        what = name_of(state, keys[0]) if len(keys) == 1 else several
    if not of_machines:
        return _("Undo: properties of %(what)s") % {"what": what}
    text = _("Undo: some settings of %(what)s") if _has_lasting_part(newest) else _("Undo: settings of %(what)s")
    return text % {"what": what}


def _role_or_same(state: State, key: Key) -> Key:
    item = state.get(key)
    return Key(Role.kind, item.role) if isinstance(item, Resource) and item.role else key


def _has_lasting_part(operation: Operation) -> bool:
    """Return whether the same request did something that cannot be undone, such as adding a disk."""
    same = Operation.objects.filter(cluster_id=operation.cluster_id, batch=operation.batch, status=Status.SUCCEEDED)
    return bool(operation.batch) and None in same.values_list("undo", flat=True)
