"""The field `impact`, which a check returns and a request may send back.

It is a text with JSON, because an object would not survive PowerShell: `ConvertFrom-Json` refuses ids that differ only
in letter case and rewrites values that look like times, and `ConvertTo-Json` keeps only two levels.
"""

import json
from collections.abc import Iterable
from contextlib import suppress
from typing import Annotated

from pydantic import Field

from clusters.api.problems import ApiProblem
from clusters.api.schemas import Output, json_text
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import Command
from clusters.domain.messages import Message, say
from clusters.domain.requests.confirmed import beyond
from clusters.domain.state import State
from clusters.domain.values.impact import VERSION, Impact, impact_json, read_impact
from clusters.presenters.impacts import present_impact

FIELD = "impact"
SENT = "From the answer to a check. The request then does no more than that."
CHECKED = "What happens to each object. Send this text back unchanged, and the request does no more."
INTERRUPTIONS = "For people: the roles that are interrupted, the harshest way first."

SentImpact = Annotated[str, Field(min_length=1, exclude=True, description=SENT)]
"""Null and "" are refused: a script whose check has failed must not act without a limit.

`exclude` keeps it out of the digest for an Idempotency-Key. A script that starts again gets another impact from its
check, and must still find its operations.
"""
StoredImpact = Annotated[
    str | None, Field(description="What was confirmed, without the values of settings. Null: the request had none.")
]


class InterruptedRoles(Output):
    """The roles that are interrupted in the same way."""

    title: str
    names: Annotated[list[str], Field(description="Empty if any role of the cluster can be interrupted.")]
    detail: Annotated[str, Field(description="The title with the names.")]


class ImpactFields(Output):
    impact: Annotated[str, Field(description=CHECKED)]
    interruptions: Annotated[list[InterruptedRoles], Field(description=INTERRUPTIONS)]


def impact_fields(impact: Impact, state: State) -> ImpactFields:
    return {"impact": impact_text(impact), "interruptions": interruptions_json(impact, state)}


def impact_text(impact: Impact) -> str:
    return json_text(impact_json(impact))


def stored_impact_text(impact: Impact | None) -> str | None:
    """Leave out the values of settings, such as notes, because webhooks get this too."""
    return impact_text(impact.harms()) if impact else None


def interruptions_json(impact: Impact, state: State) -> list[InterruptedRoles]:
    described = []
    for group in present_impact(impact, state).groups:
        names = [*group.names, *group.further_names]
        detail = f"{group.title}: {', '.join(names)}" if names else group.title
        described.append(InterruptedRoles(title=group.title, names=names, detail=detail))
    return described


def sent_impact(text: str) -> Impact | None:
    """Return the impact in a field of the type `SentImpact`, or None if it was left out. Raises ApiProblem."""
    return require_impact(text) if text else None


def require_impact(sent: object) -> Impact:
    """Return the impact that `impact_text` has written. Raises ApiProblem for anything else."""
    if isinstance(sent, str):
        with suppress(ValueError, RecursionError):
            impact = read_impact(json.loads(sent))
            if impact.version <= VERSION:
                return impact
    raise ApiProblem(422, say("impact-unreadable"), field=FIELD)


def difference_from(confirmed: Impact | None, commands: Iterable[Command], state: State) -> Message:
    """Return what a whole request would do beyond its impact, or NOTHING. Storing compares each command only alone."""
    return beyond(confirmed, Assessment(commands, state), is_whole_request=True)
