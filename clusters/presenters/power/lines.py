"""The lines below the overview's headline: what to do with the servers, and which roles did not come back."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.conditions.power import FAILED_TO_START, NOT_BACK, STOPPED, PowerStage
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.items import Role
from clusters.domain.limits import read_only_code
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.states import Priority, RoleState
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.values.traits import Trait
from clusters.models import Cluster
from clusters.presenters.actions.cures import TO_START, possible_cures
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.incidents.steps import first_step
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.power import Power
from clusters.presenters.lists.servers import Service
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import states
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.power import first_names
from clusters.presenters.words.states import StateMark

MAX_LOST = 5
MAX_LEFT_OFF = 3


@dataclass(frozen=True, slots=True)
class PowerLine:
    """The content of `clusters/overview/powerline.html`.

    A line begins with an `icon` and a bold `title`, or with a `mark` that can lead to `href`.
    """

    text: str = ""
    icon: str = ""
    title: str = ""
    mark: StateMark | None = None
    href: str = ""
    step: NextStep | None = None
    is_quiet: bool = False
    acknowledges: bool = False  # only operators may take the step


def start_step(cluster: Cluster, power: Power) -> NextStep | None:
    """Return the button that starts the cluster. Its dialog says if something stands in the way."""
    action = ACTIONS["start-cluster"]
    if power.stage not in STOPPED or not _takes_actions(cluster) or not action.applies(state_of(cluster), CLUSTER):
        return None
    return NextStep(
        "", "", f"{action_label(action.name)}…", action_url(action, cluster.slug, [CLUSTER]), is_action=True
    )


def server_lines(cluster: Cluster, power: Power) -> Iterator[PowerLine]:
    """Yield what the cluster is doing, and what to do with its servers."""
    if power.stage is PowerStage.STOPPING:
        yield PowerLine(_still_stopping(power.not_stopped), "hourglass", _("Keep the servers on."))
    elif power.stage in STOPPED:
        yield _stopped_line(cluster, power)
        yield from _switch_on_lines(cluster, power)
    elif power.stage is PowerStage.STARTING and power.cycle.formed_at:
        yield PowerLine(_now_starting(power.coming), "hourglass", _("The cluster has quorum."))
    elif power.stage is PowerStage.STARTING:
        silent = first_names([server.node for server in power.silent])
        text = _("No response from %(names)s.") % {"names": silent} if silent else ""
        yield PowerLine(text, "hourglass", _("The cluster waits for its quorum."))


def _still_stopping(roles: Sequence[Role]) -> str:
    if not roles:
        return _("The nodes are leaving the cluster.")
    are_saving = all(role.status == RoleStatus.SAVING for role in roles)
    text = _("Still saving: %(names)s.") if are_saving else _("Not stopped yet: %(names)s.")
    return text % {"names": first_names(roles)}


def _now_starting(coming: Sequence[Role]) -> str:
    starting = [role for role in coming if role.state is RoleState.PENDING]
    text = _("Now starting: %(names)s.") if starting else _("Waiting to start: %(names)s.")
    return text % {"names": first_names(starting or coming)} if coming else ""


def _stopped_line(cluster: Cluster, power: Power) -> PowerLine:
    if power.may_switch_off:
        return PowerLine(_advice_for_servers(cluster, power), "circle-check", _("All roles have stopped."))
    if waiting := [server.node for server in power.servers if server.service is Service.WAITING]:
        text = ngettext("%(names)s waits for the other nodes.", "%(names)s wait for the other nodes.", len(waiting))
        return PowerLine(text % {"names": first_names(waiting)}, "hourglass", _("The cluster may start by itself."))
    if roles := power.not_stopped:
        title = ngettext("%(names)s was not seen to stop.", "%(names)s were not seen to stop.", len(roles))
        text = _("Check on the servers that no role runs before you switch them off.")
        return PowerLine(text, mark=StateMark("warn", "warn", title % {"names": first_names(roles)}))
    return PowerLine(_("The nodes are leaving the cluster."), "hourglass", _("Keep the servers on."))


def _advice_for_servers(cluster: Cluster, power: Power) -> str:
    if power.have_servers_returned and power.silent:
        return _("No response from %(names)s.") % {"names": first_names([server.node for server in power.silent])}
    if power.have_servers_returned:
        return _("All servers respond again. Start the cluster when the storage is ready.")
    if len(power.silent) == len(power.servers):
        return ""
    silent = {server.node.id for server in power.silent}
    if others := [machine.name for machine in other_machines(state_of(cluster)) if machine.node not in silent]:
        text = _(
            "Virtual machines outside the cluster may still be running: %(names)s. Shut them down before you switch "
            "the servers off, and the storage last."
        )
        return text % {"names": ", ".join(sorted(others))}
    return _("You can switch the servers off now, and the storage last.")


def _switch_on_lines(cluster: Cluster, power: Power) -> Iterator[PowerLine]:
    silent = [server.node for server in power.silent]
    fencing = _("Pacemaker fences a node that is missing.") if fences(cluster) else ""
    if silent and len(silent) == len(power.servers):
        text = _("To start, switch on the storage, and then all servers together.")
        yield PowerLine(f"{text} {fencing}".strip(), "server", _("No server responds."))
    elif silent and fencing:
        title = _("Switch %(names)s on before you start.") % {"names": first_names(silent)}
        yield PowerLine(fencing, mark=StateMark("warn", "warn", title))


def fences(cluster: Cluster) -> bool:
    return Trait.FENCING in state_of(cluster).cluster.traits


def incident_lines(cluster: Cluster, issues: Sequence[Issue]) -> Iterator[PowerLine]:
    """Yield a line for a shutdown from outside, and for a phase that takes longer than planned."""
    for issue in issues:
        code = issue.problem.summary.code
        if code in (NOT_BACK, FAILED_TO_START):
            continue
        text = issue.text
        if code == SHUT_DOWN_OUTSIDE:
            text = _("Who stopped it is not known. It may have been UPS software.")
        label = _("Acknowledge…")
        if issue.seen_by:
            seen = _("Acknowledged by %(name)s") % {"name": issue.seen_by}
            text = f"{text} {seen}."
            label = _("Open the incident")
        step = None
        if issue.cause and not moment_of(cluster):
            href = reverse("incident", args=[cluster.slug, issue.cause.number])
            step = NextStep("", "", label, href if issue.seen_by else f"{href}#acknowledgement")
        yield PowerLine(text, "bell", step=step, acknowledges=not issue.seen_by)


def lost_lines(cluster: Cluster, power: Power, issues: Sequence[Issue]) -> Iterator[PowerLine]:
    """Yield the most important roles that did not come back, each with its cause and its first step."""
    if not power.lost:
        return
    names = names_of(state_of(cluster))
    is_seen = any(issue.seen_by for issue in issues if issue.problem.summary.code in (NOT_BACK, FAILED_TO_START))
    for role in power.lost[:MAX_LOST]:
        step = first_step(cluster, role, names, power.since)
        mark = StateMark("crit", "calm" if is_seen else "crit", _role_title(role))
        href = page_url("role", cluster.slug, role.id)
        yield PowerLine(step.text, mark=mark, href=href, step=step if _takes_actions(cluster) else None)
    if rest := power.lost[MAX_LOST:]:
        yield PowerLine(_("Also not back: %(names)s.") % {"names": first_names(rest)}, "dots")


def left_off_lines(cluster: Cluster, power: Power) -> Iterator[PowerLine]:
    """Yield the roles that ran before, and that the cluster does not start."""
    roles = [role for role in power.left_off if role.state is RoleState.OFFLINE]
    for role in roles[:MAX_LEFT_OFF]:
        if role.priority == Priority.NO_AUTO_START:
            text = _("It ran before, and stays off because its priority is No Auto Start.")
        else:
            text = _("It ran before, and stays off because it was stopped.")
        mark = replace(states.role_mark(role), tone="calm", word=_role_title(role))
        href = page_url("role", cluster.slug, role.id)
        yield PowerLine(text, mark=mark, href=href, step=_start_of(cluster, role), is_quiet=True)
    if rest := roles[MAX_LEFT_OFF:]:
        yield PowerLine(_("Also left off: %(names)s.") % {"names": first_names(rest)}, "dots", is_quiet=True)


def _start_of(cluster: Cluster, role: Role) -> NextStep | None:
    cure = next(possible_cures(state_of(cluster), cluster.slug, role.id, TO_START), None)
    if cure is None or not _takes_actions(cluster):
        return None
    return NextStep(cure.title, "", f"{cure.label}…", cure.href, is_action=True)


def _role_title(role: Role) -> str:
    return f"{role.name}: {states.role_mark(role).word}"


def _takes_actions(cluster: Cluster) -> bool:
    return not moment_of(cluster) and not read_only_code(state_of(cluster))
