"""The panels Nodes and Roles to start. They replace the overview's meters and rankings during a phase."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.conditions.power import STOPPED, PowerStage
from clusters.domain.items import Role
from clusters.domain.states import RoleState
from clusters.models import Cluster
from clusters.presenters.lists.power import Power
from clusters.presenters.lists.servers import Server, Service
from clusters.presenters.page_urls import page_url
from clusters.presenters.power.lines import fences
from clusters.presenters.words import states, values
from clusters.presenters.words.power import first_names, start_progress
from clusters.presenters.words.states import StateMark

MAX_SERVERS = 8


@dataclass(frozen=True, slots=True)
class ServerLine:
    """One server, or without `href` several in the same state. The word of the `mark` goes before `since`."""

    name: str
    href: str
    mark: StateMark
    since: datetime | None
    service: str


@dataclass(frozen=True, slots=True)
class PriorityLine:
    """The roles of one priority. Their states are a `text`, and during the start a `mark`."""

    priority: str
    count: str
    text: str = ""
    mark: StateMark | None = None


@dataclass(frozen=True, slots=True)
class PowerPanels:
    """The content of `clusters/overview/powerpanels.html`."""

    slug: str
    service_name: str
    node_count: int
    servers: tuple[ServerLine, ...]
    priorities: tuple[PriorityLine, ...]
    left_off: PriorityLine | None


def present_panels(cluster: Cluster, power: Power) -> PowerPanels:
    by_priority = defaultdict[int, list[Role]](list)
    for role in power.expected:
        by_priority[role.priority].append(role)
    left_off = PriorityLine(_("Stay off"), str(len(power.left_off)), first_names(power.left_off))
    return PowerPanels(
        slug=cluster.slug,
        service_name=_("Pacemaker") if cluster.backend == "pacemaker" else _("Cluster service"),
        node_count=len(power.servers),
        servers=_server_lines(cluster, power),
        priorities=tuple(_priority_line(power, roles) for roles in by_priority.values()),
        left_off=left_off if power.left_off else None,
    )


def _server_lines(cluster: Cluster, power: Power) -> tuple[ServerLine, ...]:
    """Of many servers, name those in the rarest states, and count the others."""
    is_missed = power.stage is PowerStage.STARTING
    if power.stage in STOPPED and len(power.silent) < len(power.servers):
        is_missed = fences(cluster)
    tone = "warn" if is_missed else "calm"
    if len(power.servers) <= MAX_SERVERS:
        return tuple(_server_line(cluster, server, tone) for server in power.servers)
    by_state = defaultdict[tuple[bool, Service], list[Server]](list)
    for server in power.servers:
        by_state[server.responds, server.service].append(server)
    lines: list[ServerLine] = []
    for same in sorted(by_state.values(), key=len):
        if len(same) == 1 or len(lines) + len(same) < MAX_SERVERS:
            lines += (_server_line(cluster, server, tone) for server in same)
        else:
            name = ngettext("%(count)s node", "%(count)s nodes", len(same)) % {"count": len(same)}
            lines.append(replace(_server_line(cluster, replace(same[0], silent_since=None), tone), name=name, href=""))
    return tuple(lines)


def _server_line(cluster: Cluster, server: Server, tone_of_silence: str) -> ServerLine:
    mark = StateMark("running", "calm", _("Responds"))
    if not server.responds:
        word = _("No response since") if server.silent_since else _("No response")
        mark = StateMark("warn" if tone_of_silence == "warn" else "off", tone_of_silence, word)
    service = {
        Service.RUNNING: _("Running"),
        Service.WAITING: _("Waiting"),
        Service.STOPPED: _("Stopped"),
        Service.UNKNOWN: _("Unknown"),
    }
    href = page_url("node", cluster.slug, server.node.id)
    return ServerLine(server.node.name, href, mark, server.silent_since, service[server.service])


def _priority_line(power: Power, roles: Sequence[Role]) -> PriorityLine:
    priority = values.word(values.PRIORITIES, roles[0].priority)
    if power.stage is not PowerStage.STARTING:
        statuses = Counter(role.status for role in roles)
        counted = Counter[str]()
        for status, count in statuses.items():
            counted[states.mark(states.ROLE, status).word.lower()] += count
        text = ", ".join(f"{count} {word}" for word, count in counted.most_common())
        return PriorityLine(priority, str(len(roles)), text)
    coming = [role for role in power.coming if role.priority == roles[0].priority]
    lost = sum(role.priority == roles[0].priority for role in power.lost)
    figure = start_progress(len(roles) - len(coming) - lost, len(roles)).figure
    return PriorityLine(priority, figure, mark=_start_mark(coming, lost))


def _start_mark(coming: Sequence[Role], lost: int) -> StateMark:
    if lost:
        return StateMark("crit", "crit", _("%(count)s not back") % {"count": lost})
    if starting := sum(role.state is RoleState.PENDING for role in coming):
        return StateMark("moving", "work", _("%(count)s starting") % {"count": starting})
    return StateMark("queued", "calm", _("Waiting")) if coming else StateMark("running", "calm", _("Running"))
