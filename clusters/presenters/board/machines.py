"""The tiles of the roles on a node. Those that need attention come first, and say why."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.formats import number_format
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from clusters.domain.items import Role
from clusters.domain.keys import Key, dom_id
from clusters.domain.observing.move_methods import MOVE_STATUSES
from clusters.domain.values.replication import UNHEALTHY
from clusters.domain.values.role_statuses import RoleStatus
from clusters.presenters.board.board_facts import BoardFacts
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION, role_severity
from clusters.presenters.words import states, values
from clusters.presenters.words.moves import step_with_target, step_word, target_text
from clusters.presenters.words.replication import replication_text
from clusters.presenters.words.sentences import drift_text, sentence
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class MachineTile:
    """The content of `clusters/board/_machine.html`.

    `room` is what the tile needs when the page is loaded: "" for one line, "tall" for two, "wide" for two across the
    card.
    """

    dom_id: str
    id: str
    name: str
    href: str
    mark: StateMark
    memory: str
    title: str
    text: str
    room: str
    words: str
    restarted_at: datetime | None = None  # after a recent failure
    is_off: bool = False
    is_arriving: bool = False


def present_machines(board: BoardFacts, node: str, roles: Iterable[Role]) -> tuple[MachineTile, ...]:
    """Return the tiles of a node, also of roles that are moving there: the most severe first, then by name."""
    tiles = [(role, False) for role in roles] + [(role, True) for role in board.arriving.get(node, ())]
    tiles.sort(key=lambda pair: (-_severity(board, pair[0]), pair[0].name, pair[0].id))
    return tuple(_tile(board, node, role, is_arriving) for role, is_arriving in tiles)


def words_of(role: Role) -> str:
    """Return what the field *Highlight* searches."""
    return " ".join((role.name, *role.tags)).lower()


def _severity(board: BoardFacts, role: Role) -> int:
    """Return the severity. A role that could not leave, or whose state the console does not know, needs attention."""
    if role.id in board.quiet:
        return 0
    is_known = role.status in states.ROLE and role.id not in board.stayed
    return max(role_severity(role), 0 if is_known else NEEDS_ATTENTION)


def _tile(board: BoardFacts, node: str, role: Role, is_arriving: bool) -> MachineTile:
    mark = board.quiet.get(role.id) or states.role_mark(role)
    severity = _severity(board, role)
    if severity >= NEEDS_ATTENTION and mark.tone in ("calm", "work"):
        mark = StateMark("warn", "warn", mark.word)  # could not leave, was changed outside, or does not replicate
    reason = board.stayed.get(role.id) or sentence(role.information, board.names) or drift_text(role, board.names)
    if not reason and role.replication_health in UNHEALTHY:
        reason = replication_text(role)
    restarted_at = None if severity else board.failures.restarts.get((role.id, node))
    restarted = pgettext("on a narrow tile", "Restarted") if restarted_at else ""
    text = _text(board, role, mark, reason, is_arriving) if severity else restarted
    memory = values.exact_size(role.memory_mb)
    title = role.name, mark.word, memory if role.memory_mb else "", text, reason if severity else ""
    if severity >= NEEDS_ATTENTION:
        room = "wide"
    elif text:
        room = "tall"
    else:
        room = ""
    return MachineTile(
        # The same id before and after the arrival, so that the tile keeps its place.
        dom_id=dom_id(Key("role", f"{role.id}@{node}"), "tile"),
        id=role.id,
        name=role.name,
        href=reverse("role", args=[board.cluster.slug, role.id]),
        mark=mark,
        memory=_gigabytes(role.memory_mb),
        title=" · ".join(dict.fromkeys(part for part in title if part)),
        text=text,
        restarted_at=restarted_at,
        room=room,
        words=words_of(role),
        is_off=mark.tone == "calm" and mark.shape != "running",
        is_arriving=is_arriving,
    )


def _text(board: BoardFacts, role: Role, mark: StateMark, reason: str, is_arriving: bool) -> str:
    """Return what happens to the role, or why it needs attention."""
    if step := step_word(role):
        return step if is_arriving else step_with_target(role, board.names)
    if role.status in MOVE_STATUSES and role.target:
        progress = "" if role.progress is None else values.percentage(role.progress)
        move = _("Arriving") if is_arriving else target_text(role, board.names)
        return ", ".join(part for part in (move, progress) if part)
    if role.status == RoleStatus.QUEUED:
        return _("Queued")  # the reason is long, and the same for all
    return reason or mark.word


def _gigabytes(megabytes: int | None) -> str:
    """Return the amount without its unit, because tiles are narrow; "" if it is unknown."""
    if not megabytes:
        return ""
    return number_format(megabytes / 1024, 1) if megabytes % 256 else values.gigabytes(megabytes)
