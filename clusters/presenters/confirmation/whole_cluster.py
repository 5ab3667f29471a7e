"""The answer, the table and the servers in the confirmation of a cluster that shuts down or starts."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.impacts import of_cluster
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.forecasts import WOULD_BE_REFUSED
from clusters.presenters.confirmation import phrases
from clusters.presenters.confirmation.answer import Answer
from clusters.presenters.confirmation.role_groups import (
    LOSE_DATA,
    GroupTable,
    Way,
    groups_of_shutdown,
    groups_of_start,
)
from clusters.presenters.confirmation.sources import Sources
from clusters.presenters.words.sentences import sentence

SHOWN_HERE = frozenset({
    "all-roles-stop", "all-nodes-stop", "pacemaker-stops-everywhere", "roles-start-by-priority",
    "forecast-memory-unknown",
})  # fmt: skip
"""Codes of the messages that these parts replace, or that mean nothing when all roles stop."""


@dataclass(frozen=True, slots=True)
class WholeCluster:
    """`servers` is a short sentence, which `about_servers` continues."""

    answer: Answer
    table: GroupTable
    servers: str = ""
    about_servers: str = ""
    takes: str = ""


def whole_cluster(sources: Sources) -> WholeCluster | None:
    """Return None for other commands, and for the start of further nodes in a cluster that runs."""
    if sources.command is StopCluster:
        return _shutdown(sources)
    if sources.command is StartCluster and not sources.state.cluster.has_quorum:
        table = groups_of_start(sources.state)
        return WholeCluster(_answer_of_start(sources.state, table), table)
    return None


def _shutdown(sources: Sources) -> WholeCluster:
    state = sources.state
    table = groups_of_shutdown(state, sources.forecast.terminated)
    count = sum(node.state in IN_SERVICE for node in state.nodes())
    servers = ngettext("%(count)s server stays on.", "The %(count)s servers stay on.", count) % {"count": count}
    if Trait.FENCING in state.cluster.traits:
        stopping = _("Only Pacemaker and Corosync stop.")
    else:
        stopping = _("Only the Cluster service stops.")
    later = ngettext(
        "The overview says when you can switch it off.", "The overview says when you can switch them off.", count
    )
    takes = sources.finding("forecast-takes")
    return WholeCluster(
        answer=_answer_of_shutdown(sources, table),
        table=table,
        servers=servers,
        about_servers=f"{stopping} {later}",
        takes=sentence(takes) if takes else "",
    )


def _answer_of_shutdown(sources: Sources, table: GroupTable) -> Answer:
    if sources.finding(WOULD_BE_REFUSED) or sources.forecast.failures:
        return Answer(_("The operation would fail"), "crit")
    count = sum(len(group.roles) for group in table.groups if group.way is not Way.NOT_RUNNING)
    if not count:
        return Answer(_("No roles are running"), "")
    headline = ngettext("%(count)s role will stop", "%(count)s roles will stop", count) % {"count": count}
    answer = Answer(headline, "", is_uncertain=bool(table.roles(Way.UNKNOWN) or sources.foresight.error))
    if losing := len(table.roles(*LOSE_DATA)):
        loss = ngettext("%(count)s can lose data", "%(count)s can lose data", losing) % {"count": losing}
        return replace(answer, headline=phrases.joined([headline, loss]), tone="crit", details=tuple(_harsh(table)))
    if any(effect.tone == "crit" and not effect.is_usual for effect in sources.effects):
        return replace(answer, tone="crit")
    return answer


def _harsh(table: GroupTable) -> Iterator[str]:
    """Name a single machine. The first lines of the table have several."""
    first, *others = (group for group in table.groups if group.can_lose_data)
    if others or len(first.roles) > 1:
        return
    values = {"name": first.roles[0].name, "action": first.heading.title}
    if first.way is Way.UNKNOWN:
        yield _("The console does not know how %(name)s stops.") % values
    elif first.cause:
        yield _("%(name)s will be turned off.") % values
    else:
        yield _("%(name)s has the offline action %(action)s.") % values


def _answer_of_start(state: State, table: GroupTable) -> Answer:
    silent = of_cluster.silent_nodes(state)
    if len(silent) == len(state.nodes()):
        return Answer(_("No server responds"), "warn", (_("Switch on the storage, and then the servers."),))
    count = len(table.roles(Way.START))
    headline = ngettext("%(count)s role will start", "%(count)s roles will start", count) % {"count": count}
    if not count:
        headline = _("The cluster will start without roles")
    if not silent:
        return Answer(headline, "")
    values = {"count": len(silent), "names": listed(silent)}
    votes = state.cluster.votes
    if Trait.FENCING in state.cluster.traits and 2 * sum(node.assigned_vote for node in silent) > votes > 0:
        waits = _("Pacemaker will start no role until more servers respond. Switch them on first.")
        return Answer(_("Too few servers respond for a quorum"), "crit", (waits,))
    if of_cluster.fenced_by_start(state):  # the warning has their names
        fenced = ngettext("%(count)s node will be fenced", "%(count)s nodes will be fenced", len(silent)) % values
        return Answer(phrases.joined([headline, fenced]), "crit")
    missing = ngettext("%(names)s does not respond", "%(names)s do not respond", len(silent)) % values
    doubt = _("The cluster starts only if the other nodes have quorum, and roles start only where they fit.")
    return Answer(phrases.but(headline, missing), "warn", (doubt,), is_uncertain=True)
