"""One role as the administration shows it: its state, its settings, and what has been requested for it."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.form import sections
from clustermgr.bulk.presenters.old_data import old_data_warning
from clusters.models import Cluster, Operation
from clusters.operations.availability import unavailable_reason
from clusters.presenters.current_state import state_of
from clusters.presenters.details.places import selected
from clusters.presenters.operations.description import describe, with_moves
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import states, values
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark
from vms.domain.shared_settings import NOT_READ, SHARED, PresentValues

MAX_OPERATIONS = 20


@dataclass(frozen=True, slots=True)
class PastOperation:
    at: datetime
    label: str
    changes: tuple[str, ...]
    who: str
    reason: str
    mark: StateMark
    href: str


class RolePage:
    """A deleted role has no `mark`, and only its history."""

    def __init__(self, cluster: Cluster, role: str) -> None:
        self._cluster = cluster
        self._role = role
        self._values = PresentValues(state_of(cluster))
        self._nodes = {node.id: node.name for node in self._values.state.nodes()}
        found = self._values.role(role)
        self.type = values.word(values.ROLE_TYPES, found.type) if found else ""
        self.cluster_name = marked_name(cluster)
        self.mark = states.role_mark(found) if found else None
        self.node = self._nodes.get(found.owner, "") if found else ""
        self.href = page_url("role", cluster.slug, role) if found and cluster.enabled else ""
        self.outdated = sentence(unavailable_reason(cluster)) or old_data_warning([cluster])

    def sections(self) -> Iterator[tuple[str, list[tuple[str, str]]]]:
        """Yield the titles of the form, each with the labels and values of its settings."""
        shown = {setting: text for setting in SHARED if (text := self._text(setting))}
        for title, _is_open, settings in sections(list(shown)):
            yield title, [(texts.label(setting), shown[setting]) for setting in settings]

    def history(self) -> list[PastOperation]:
        rows = Operation.objects.filter(cluster=self._cluster, subject_kind="role", subject=self._role)
        if resource := self._values.resources.get(self._role):  # it has the possible owners
            rows |= Operation.objects.filter(cluster=self._cluster, subject_kind="resource", subject=resource.id)
        state = state_of(self._cluster)
        names = names_of(state)
        return [
            PastOperation(
                at=texts.local_time(row.requested_at),
                label=operation_label(row.action, row.command),
                changes=describe(row, state, names).lines,
                who=row.requested_by_name,
                reason=row.reason,
                mark=states.mark(states.OPERATION, row.status),
                href=selected("operations", self._cluster.slug, row.key),
            )
            for row in with_moves(rows).order_by("-pk")[:MAX_OPERATIONS]
        ]

    def _text(self, setting: str) -> str:
        value = self._values.of(setting, self._role)
        if not isinstance(value, str):
            return _("unknown") if value == NOT_READ else ""
        text = texts.value_text(setting, value, self._nodes)
        machine = self._values.machine(self._role)
        if machine and setting in dict(machine.pending):
            return _("→ %(value)s at the next start") % {"value": text}
        return text
