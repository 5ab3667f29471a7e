"""The answer of the page "Forecast"."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.states import NodeState
from clusters.domain.verdicts.forecasts import stopping_other_machines
from clusters.domain.verdicts.margin import NodeFailure
from clusters.domain.verdicts.verdict import VerdictAnswer
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.lists.rows import href
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import NODE
from clusters.presenters.words.verdicts import verdict_text
from vms.domain import capacity
from vms.domain.capacity import CapacityOutlook, NodeMemory, Stopped, is_new
from vms.forms.capacity import CapacityForm

MAX_LINES = 50
MAX_NAMES = 5


@dataclass(frozen=True, slots=True)
class StoppedLine:
    """A role that would not run. A planned machine has no page, so its `href` is empty."""

    name: str
    href: str
    memory: str
    reason: str


@dataclass(frozen=True, slots=True)
class NextLoss:
    """The failure of one more node, and the roles that could not restart: their number, and names of existing ones."""

    node: str
    href: str
    text: str
    names: str


@dataclass(frozen=True, slots=True)
class CapacityAnswer:
    """`answer` is yes, no or unknown, with its `details`. `more` is the number of stopped roles that are not listed."""

    shape: str
    tone: str
    answer: str
    details: tuple[str, ...]
    stopped: tuple[StoppedLine, ...] = ()
    more: int = 0
    meters: tuple[Meter, ...] = ()
    next_losses: tuple[NextLoss, ...] = ()
    next_answer: str = ""


def present_capacity(slug: str, form: CapacityForm) -> CapacityAnswer:
    """Return the answer for the values that are entered now."""
    if "lost" in form.errors:
        return CapacityAnswer(
            "unknown", "unk", _("Unknown"), (_("A selected node is no longer up. Select another one."),)
        )
    if not form.is_valid():
        return CapacityAnswer("unknown", "unk", _("Unknown"), (_("Correct the values that are marked."),))
    names = names_of(form.state)
    wanted = form.wanted
    if reason := capacity.unknown(form.state, wanted):
        return CapacityAnswer("unknown", "unk", _("Unknown"), (sentence(reason, names),))
    plan = form.plan()
    if plan.verdict.answer is VerdictAnswer.UNKNOWN:
        return CapacityAnswer("unknown", "unk", _("Unknown"), verdict_text(plan.verdict, names).missing)
    runs = plan.verdict.is_yes
    others = [sentence(message, names) for message in stopping_other_machines(plan.verdict)]
    answer = CapacityAnswer(
        shape="good" if runs else "crit",
        tone="ok" if runs else "crit",
        answer=_("Yes, everything keeps running.") if runs else _("No."),
        details=(*others, *_details(form, plan, wanted, names)),
        stopped=tuple(_stopped_line(slug, role, names) for role in plan.stopped[:MAX_LINES])
        if plan.votes.quorum
        else (),
        more=max(0, len(plan.stopped) - MAX_LINES) if plan.votes.quorum else 0,
        meters=tuple(_meter(memory) for memory in plan.memory if memory.node.memory),
        next_losses=tuple(_next_loss(slug, next_loss) for next_loss in plan.next_losses),
        next_answer=_next_answer(plan, names),
    )
    if runs and others:
        return replace(answer, shape="warn", tone="warn", answer=_("Only the roles keep running."))
    return answer


def _next_answer(plan: CapacityOutlook, names: Mapping[str, str]) -> str:
    if found := plan.next_verdict.reasons or plan.next_verdict.missing:
        return sentence(found[0].message, names)
    return _("All roles can restart after the loss of any other node.") if plan.votes.quorum else ""


def _details(form: CapacityForm, plan: CapacityOutlook, wanted: int, names: Mapping[str, str]) -> Iterator[str]:
    if not plan.votes.quorum:
        text = _(
            "The cluster loses quorum, and all roles stop. %(present)s of %(votes)s votes remain; it needs %(needed)s."
        )
        yield text % {"present": plan.votes.present, "votes": plan.votes.votes, "needed": plan.votes.needed}
        return
    if plan.added < wanted:
        text = ngettext(
            "There is room for %(count)s new virtual machine.",
            "There is room for %(count)s new virtual machines.",
            plan.added,
        )
        room = text % {"count": plan.added} if plan.added else _("There is no room for a new virtual machine.")
        yield f"{room} {sentence(plan.refusal, names)}"
    if plan.stopped:
        text = ngettext("%(count)s role cannot restart.", "%(count)s roles cannot restart.", len(plan.stopped))
        yield text % {"count": len(plan.stopped)}
    elif plan.added == wanted and plan.verdict.reasons:
        yield from verdict_text(plan.verdict, names).reasons
    elif form.cleaned_data.get("lost"):
        yield _("All roles of the failed nodes can restart on other nodes.")


def _stopped_line(slug: str, stopped: Stopped, names: Mapping[str, str]) -> StoppedLine:
    role = stopped.role
    return StoppedLine(
        _("New virtual machine") if is_new(role) else role.name,
        "" if is_new(role) else href("role", slug, role.id),
        values.exact_size(role.memory_mb),
        sentence(stopped.reason, names),
    )


def _meter(memory: NodeMemory) -> Meter:
    node = memory.node
    now, planned = (percent(used_mb, node.memory_mb or 0) for used_mb in (memory.now_mb, memory.planned_mb))
    if memory.is_lost:
        return Meter(node.name, _("failed"), 0, leaving=now)
    text = f"{now} %" if now == planned else f"{now} → {planned} %"
    if node.state is not NodeState.UP:
        text = f"{text}, {str(NODE[node.state][2]).lower()}"
    return Meter(node.name, text, min(now, planned), max(0, planned - now), max(0, now - planned))


def _next_loss(slug: str, loss: NodeFailure) -> NextLoss:
    count = len(loss.stranded)
    text = ngettext("%(count)s role cannot restart", "%(count)s roles cannot restart", count) % {"count": count}
    existing = [role.name for role in loss.stranded if not is_new(role)]
    names = ", ".join(existing[:MAX_NAMES]) + (" …" if len(existing) > MAX_NAMES else "")
    return NextLoss(loss.node.name, href("node", slug, loss.node.id), text, names)
