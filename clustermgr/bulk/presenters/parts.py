"""The parts of a bulk edit with the present state of their clusters, and what all its pages say about them."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from clustermgr.bulk.domain.lines import EditSource, Line, read_message
from clustermgr.bulk.domain.notices import ENCODING_ASSUMED
from clustermgr.bulk.domain.outcomes import LineOutcome, Stage
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.services import edits
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.ledger import snapshots
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.shared_settings import SHARED

LISTS = {"vm": "admin:vms_virtualmachine_changelist", "role": "admin:clusters_role_changelist"}
NAMES_SHOWN = 3
MAX_CHARACTERS = 120
CLUSTER_FILTER = "cluster__id__exact"


class Part:
    def __init__(self, row: BulkEdit) -> None:
        self.row = row
        self.cluster_name = marked_name(row.cluster)
        self._sentences: dict[Message, str] = {}

    @cached_property
    def lines(self) -> list[Line]:
        return edits.lines_of(self.row)

    @cached_property
    def outcomes(self) -> list[LineOutcome]:
        return edits.outcomes_of(self.row)

    @cached_property
    def notices(self) -> list[Message]:
        return list(map(read_message, self.row.notices))

    @cached_property
    def state(self) -> State:
        return snapshots.current(self.row.cluster_id).state

    @cached_property
    def nodes(self) -> dict[str, str]:
        return {node.id: node.name for node in self.state.nodes()}

    @property
    def encoding_warning(self) -> str:
        """Each part of an import has the same."""
        return next((self.sentence(one) for one in self.notices if one.code == ENCODING_ASSUMED), "")

    def sentence(self, message: Message) -> str:
        if message not in self._sentences:
            self._sentences[message] = sentence(_with_label(message), names_of(self.state))
        return self._sentences[message]

    def value(self, setting: str, text: str | None) -> str:
        return texts.value_text(setting, text, self.nodes)


@dataclass(frozen=True, slots=True)
class Group:
    """Roles with something in common. `href` lists all of them."""

    first: tuple[str, ...]
    more: int
    count: int
    href: str


def group_of(names: Sequence[str], key: str, **query: object) -> Group:
    shown = len(names) if len(names) <= NAMES_SHOWN + 1 else NAMES_SHOWN
    return Group(tuple(names[:shown]), len(names) - shown, len(names), f"{edit_url(key, 'lines')}?{urlencode(query)}")


def edit_url(key: str, page: str = "page") -> str:
    return reverse(f"admin:bulk_{page}", args=[key])


def list_url(kind: str, query: str) -> str:
    return f"{reverse(LISTS[kind])}?{query}" if query else reverse(LISTS[kind])


def list_query(row: BulkEdit, *, with_search: bool = True) -> str:
    """Return the filters of the list from which the edit came. From a copy, they never lead to real machines."""
    query, of_cluster = row.list_query if with_search else "", f"{CLUSTER_FILTER}={row.cluster_id}"
    return of_cluster if row.cluster.is_copy and of_cluster not in query.split("&") else query


def url_in_list(row: BulkEdit, stage: Stage) -> str:
    """Return the URL of the list that has only the roles in this stage, ready for another action."""
    of_copy = f"&{CLUSTER_FILTER}={row.cluster_id}" if row.cluster.is_copy else ""
    return list_url(row.kind, f"edit={row.key}-{stage}{of_copy}")


def summary(part: Part) -> str:
    """Return what the edit does, such as "Memory +4 GB; Tags: add web"."""
    row = part.row
    if row.action:
        target = row.answers.get("target", "")
        text = f"{action_label(row.action)} → {part.nodes.get(target, target)}" if target else action_label(row.action)
    elif row.wishes:
        text = "; ".join(short(texts.wish_text(wish, part.nodes)) for wish in edits.wishes_of(row))
    elif row.origin == EditSource.FILE and row.source:
        text = _("Import of %(file)s") % {"file": row.source}
    else:
        text = _("Import settings")
    if row.origin == EditSource.UNDO:
        return _("Undo: %(what)s") % {"what": text}
    return _("Second attempt: %(what)s") % {"what": text} if row.origin == EditSource.AGAIN else text


def short(text: str) -> str:
    return text if len(text) <= MAX_CHARACTERS else Truncator(text).chars(MAX_CHARACTERS)


def _with_label(message: Message) -> Message:
    """Name a setting as the form and the file do."""
    params = dict(message.params)
    if message.code in ("wrong-setting", "bulk-changed-meanwhile") and params.get("setting") in SHARED:
        params["setting"] = texts.label(params["setting"])
    return Message(message.code, tuple(params.items()))
