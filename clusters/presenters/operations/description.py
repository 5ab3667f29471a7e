"""What an operation changed: the one description for its details, the audit, the CSV file and the API."""

from dataclasses import dataclass

from django.db.models import OuterRef, QuerySet, Subquery
from django.utils.translation import gettext as _

from clusters.domain import codec
from clusters.domain.commands import CLUSTER, Command
from clusters.domain.items import Network, Witness, key_of
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.models import Change, Operation, Transition
from clusters.operations.stored_words import lines_in
from clusters.presenters.actions.command_lines import OWN_LINES, described
from clusters.presenters.words.names import Names
from clusters.presenters.words.offline_actions import offline_action_label

OWNERS = ("owner", "current_host")
"""The fields with the owner node: of roles and disks, and of the cluster itself."""


@dataclass(frozen=True, slots=True)
class Description:
    """`settings` have the old and new values. `target` is the node that was reached, or else the chosen one."""

    settings: tuple[str, ...]
    source: str
    target: str

    @property
    def lines(self) -> tuple[str, ...]:
        nodes = ((_("From"), self.source), (_("To"), self.target))
        return (*(f"{label}: {node}" for label, node in nodes if node), *self.settings)


def with_moves(operations: QuerySet[Operation]) -> QuerySet[Operation]:
    """Return the operations, each with the owner nodes before and after it, in one query."""
    moves = Transition.objects.filter(
        cluster=OuterRef("cluster"), operation=OuterRef("pk"), key=OuterRef("subject"), what__in=OWNERS
    )
    return operations.annotate(
        moved_from=Subquery(moves.order_by("id").values("before")[:1]),
        moved_to=Subquery(moves.order_by("-id").values("after")[:1]),
    )


def describe(operation: Operation, state: State, names: Names) -> Description:
    """Return the description. Only an operation from `with_moves` has the nodes that the cluster chose."""
    settings = lines_in(operation.setting_lines) or _lines_from_history(operation, state)
    if operation.offline_action:
        settings = [*settings, f"{_('Offline action')}: {offline_action_label(operation.offline_action)}"]
    chosen = operation.command.get("target") if isinstance(operation.command, dict) else ""
    target = getattr(operation, "moved_to", None) or chosen
    if not target or operation.subject_kind == "fault":  # the target of a simulated fault is no node to move to
        return Description(tuple(settings), "", "")
    source_label = f"{_('From')}: "
    requested_from = next((line.removeprefix(source_label) for line in settings if line.startswith(source_label)), "")
    source = getattr(operation, "moved_from", None)
    others = tuple(line for line in settings if not line.startswith((source_label, f"{_('To')}: ")))
    return Description(others, names.get(source, source) if source else requested_from, names.get(target, target))


def _lines_from_history(operation: Operation, state: State) -> list[str]:
    """Describe an operation that was stored without lines, with the values that its object had at the request."""
    try:
        command = codec.decode(operation.command) if operation.command else None
    except codec.Unreadable:
        return []
    # Most of them have nothing to describe, and need no query.
    if not isinstance(command, Command) or not (type(command) in OWN_LINES or described(command, state)):
        return []
    earlier = Change.objects.filter(cluster=operation.cluster_id, recorded_at__lte=operation.requested_at)
    changes = []
    for key in _keys_with_values(command.subject, state):
        stored = earlier.filter(kind=key.kind, key=key.id).order_by("-seq").values_list("after", flat=True).first()
        changes.append((key, codec.decode(stored) if stored else None))
    return described(command, state.with_changes(changes))


def _keys_with_values(subject: Key, state: State) -> list[Key]:
    """Return the objects that have the settings of this subject."""
    if subject == CLUSTER or subject.kind == "clock":
        return [CLUSTER, *map(key_of, state.all(Witness)), *map(key_of, state.all(Network))]
    return [subject, Key("vm", subject.id)] if subject.kind == "role" else [subject]
