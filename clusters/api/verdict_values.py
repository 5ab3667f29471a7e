"""The field `verdict`, which all answers about safety have."""

from collections.abc import Mapping
from typing import Annotated

from pydantic import Field

from clusters.api.schemas import MessageOut, Output, message_json
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict, VerdictAnswer
from clusters.presenters.words.sentences import with_remedy

MAX_ROLES = 100


class VerdictReason(MessageOut):
    limit: Annotated[Limit, Field(description="The subject of the loss, or of the missing fact.")]
    roles: Annotated[list[str], Field(description=f"The ids of at most {MAX_ROLES}, the most important first.")]


class VerdictValue(Output):
    """Whether something is safe. Act only on `yes`."""

    answer: VerdictAnswer
    reasons: Annotated[list[VerdictReason], Field(description="What is lost, and why.")]
    missing: Annotated[
        list[VerdictReason], Field(description="Facts that are old or were not read, and could change the answer.")
    ]
    remarks: Annotated[list[MessageOut], Field(description="Worth saying, but no loss.")]


def verdict_json(verdict: Verdict, names: Mapping[str, str]) -> VerdictValue:
    def described(reason: Reason) -> VerdictReason:
        return {**message_json(reason.message, names), "limit": reason.limit, "roles": list(reason.roles[:MAX_ROLES])}

    return {
        "answer": verdict.answer,
        "reasons": [described(reason) for reason in verdict.reasons],
        "missing": [{**described(reason), "detail": with_remedy(reason.message, names)} for reason in verdict.missing],
        "remarks": [message_json(remark, names) for remark in verdict.remarks],
    }
