"""The roles on a node with what each of them uses now, for the page of the node."""

import json
from dataclasses import dataclass
from datetime import datetime
from zlib import crc32

from django.urls import reverse

from clusters.contract.backend import Reading
from clusters.domain.items import Role, key_of
from clusters.domain.state import State
from clusters.ledger.readings.stored import latest, latest_at
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.details.readings import is_old, is_stopped
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.words import states, values
from clusters.presenters.words.catalogue.backups import BACKUP_STATES
from clusters.presenters.words.names import names_of
from clusters.presenters.words.rates import MBIT, network_rate, storage_rate
from clusters.presenters.words.sentences import sentence

MAX_ROLES = 200
MAX_BUSIEST = 6


@dataclass(frozen=True, slots=True)
class RoleUse:
    """One role. `processor` is in percent, None if unknown; the other texts are "–" then."""

    name: str
    href: str
    icon: str
    mark: states.StateMark
    memory: str
    processor: int | None
    storage: str
    network: str
    information: str


@dataclass(frozen=True, slots=True)
class NodeRoles:
    """The content of `clusters/details/_noderoles.html`, without the measures that the cluster does not report."""

    count: int
    rows: tuple[RoleUse, ...]
    has_storage: bool
    has_network: bool

    @property
    def busiest(self) -> list[RoleUse]:
        """The roles with the highest processor use, for `clusters/details/_busiest.html`."""
        measured = [row for row in self.rows if row.processor is not None]
        return sorted(measured, key=lambda row: -(row.processor or 0))[:MAX_BUSIEST]


def roles_url(slug: str, state: State, node: str) -> str:
    """Return the URL of the roles. It changes with their states, so that pages load them again."""
    shown = [(role.id, role.status, role.owner, role.target, role.backup) for role in roles_on(state, node)]
    text = json.dumps(shown)  # a status is an enum if it comes from the backend, and a text if from the database
    return f"{reverse('node-roles', args=[slug, node])}?state={crc32(text.encode()):x}"


def roles_on(state: State, node: str) -> list[Role]:
    """Return the roles that are on the node or moving to it, most severe first."""
    roles = [role for role in shown_roles(state) if node in (role.owner, role.target)]
    return sorted(roles, key=lambda role: (-role.severity, role.name))


def node_roles(cluster: Cluster, node: str, now: datetime) -> NodeRoles:
    """Return the roles with their present use. Old readings are left out."""
    state = state_of(cluster)
    names = names_of(state)
    roles = roles_on(state, node)
    shown = roles[:MAX_ROLES]
    read_at = None if moment_of(cluster) else latest_at(cluster.pk)
    is_current = read_at is not None and not is_old(read_at, now)
    readings = latest(cluster.pk, [key_of(role) for role in shown]) if is_current else {}
    rows = tuple(
        _role_use(cluster, role, Reading() if is_stopped(role) else readings.get(key_of(role), Reading()), names)
        for role in shown
    )
    return NodeRoles(
        len(roles),
        rows,
        any(reading.read_mb_s is not None for reading in readings.values()),
        any(reading.received_mb_s is not None for reading in readings.values()),
    )


def _role_use(cluster: Cluster, role: Role, reading: Reading, names: dict[str, str]) -> RoleUse:
    storage = [rate for rate in (reading.read_mb_s, reading.written_mb_s) if rate is not None]
    network = [rate for rate in (reading.received_mb_s, reading.sent_mb_s) if rate is not None]
    return RoleUse(
        name=role.name,
        href=reverse("role", args=[cluster.slug, role.id]),
        icon=values.ROLE_ICONS.get(role.type, "box"),
        mark=states.role_mark(role),
        memory=values.exact_size(role.memory_mb),
        processor=reading.cpu,
        storage=storage_rate(sum(storage)) if storage else "–",
        network=network_rate(MBIT * sum(network)) if network else "–",
        information=sentence(role.information, names) or str(BACKUP_STATES.get(role.backup, "")),
    )
