"""Computes what an action on many objects would change, and which objects it refuses or leaves unchanged."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import chain

from django.http import HttpRequest

from clusters.access import permissions
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Tier
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.ledger import snapshots
from clusters.models import Cluster, Observed
from clusters.presenters.actions.current_values import current_text, value_text
from clusters.presenters.words.actions import question_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class Setting:
    """A setting before and after the action. `after` is "" until the questions are answered."""

    label: str
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class PreviewLine:
    """One object. `reason` says why it is refused, or is ""."""

    row: Observed
    key: Key
    reason: str
    settings: tuple[Setting, ...]
    refusal: Message = NOTHING  # the same reason, unless the user lacks the permission

    @property
    def stays(self) -> bool:
        """Return whether the action would change nothing."""
        is_same = all(setting.before == setting.after for setting in self.settings)
        return is_same and bool(self.settings) and not self.reason


@dataclass(frozen=True, slots=True)
class Preview:
    """The result for each selected object."""

    lines: tuple[PreviewLine, ...]

    @property
    def changing(self) -> list[PreviewLine]:
        return [line for line in self.lines if not line.reason and not line.stays]

    @property
    def staying(self) -> list[PreviewLine]:
        return [line for line in self.lines if line.stays]

    @property
    def refused(self) -> list[PreviewLine]:
        return [line for line in self.lines if line.reason]

    @property
    def because(self) -> list[tuple[str, int]]:
        """Return each reason with the number of refused objects, the most frequent first."""
        return Counter(line.reason for line in self.refused).most_common()


def preview(
    request: HttpRequest, action: Action, rows: Sequence[Observed], answers: Mapping[str, str] | None
) -> Preview:
    """Compute the preview for objects of one or more clusters. `answers` is None before the questions are answered."""
    clusters = {row.cluster_id: row.cluster for row in rows}
    lines = (_of_one(request, action, cluster, rows, answers) for cluster in clusters.values())
    return Preview(tuple(chain.from_iterable(lines)))


def _of_one(
    request: HttpRequest,
    action: Action,
    cluster: Cluster,
    rows: Sequence[Observed],
    answers: Mapping[str, str] | None,
) -> list[PreviewLine]:
    chosen = {Key("role", row.key): row for row in rows if row.cluster_id == cluster.pk}
    state = snapshots.current(cluster.pk).state
    names = names_of(state)
    audience = permissions.audience(request.user)
    denied = {key: permissions.action_refusal(audience, cluster, action.name, state, key) for key in chosen}
    if answers is not None and not audience.may_operate(cluster.pk):
        commands = {key: registry.command(action, key, answers) for key in chosen if not denied[key]}
        denied |= {
            key: permissions.command_refusal(audience, cluster, command, state) for key, command in commands.items()
        }
    # Check as an operator, because a missing permission is no refusal that could be tried again.
    entry = registry.check_action(action, state, list(chosen), Tier.OPERATOR)
    reasons = {key: say("not-for-this-role") for key in chosen if not action.applies(state, key)} | dict(entry.refuses)

    def settings(key: Key) -> tuple[Setting, ...]:
        return tuple(
            Setting(
                question_label(question.name),
                current_text(question, action, state, key, names),
                "" if answers is None else value_text(question, answers.get(question.name), names),
            )
            for question in action.questions
            if answers is None or question.name in answers
        )

    return [
        PreviewLine(
            row,
            key,
            sentence(denied[key] or reasons.get(key), names),
            settings(key),
            NOTHING if denied[key] else reasons.get(key, NOTHING),
        )
        for key, row in chosen.items()
    ]
