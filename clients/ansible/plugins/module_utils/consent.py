"""Compares the checks of a node with what a task accepts or ignores."""

from __future__ import annotations

from .api import Json, sentence
from .task import Task

LIMITS = ("quorum", "recovery", "storage", "owners", "memory", "other-machines", "data")
ABOUT_FIRST_REASON = frozenset(
    {"patching-costs-quorum", "machines-still-run", "patching-roles-held", "patching-roles-without-target"}
)
"""Refusals that say the first reason of the verdict in other words."""
ACCEPT_UNKNOWN = (
    "To continue although it is unknown whether that is safe, add safety-unknown to ignore_refusals. "
    "For the playbook patch_nodes, add -e patch_ignore_refusals=safety-unknown."
)


class Consent:
    """An answer of `patching-check`, as one task sees it. Ignoring a missing fact accepts no known loss."""

    def __init__(self, task: Task, answer: Json) -> None:
        self._accept = set(task.params["accept"])
        self._ignored = {code.strip() for code in task.params["ignore_refusals"]}
        self._refusals: list[Json] = answer["refusals"]
        self._reasons: list[Json] = answer["verdict"]["reasons"]
        self._missing: list[Json] = answer["verdict"]["missing"]

    def limits(self) -> list[str]:
        """Return what the requests of the task send as `accept`."""
        parts = (*filter(self._accepts_loss, self._reasons), *filter(self._accepts_doubt, self._missing))
        return sorted({*self._accept, *(part["limit"] for part in parts)})

    def remaining_refusals(self) -> list[Json]:
        """Return why the node must stay in service all the same."""
        if refusals := [refusal for refusal in self._refusals if not self._lifts(refusal)]:
            return refusals
        if reasons := [reason for reason in self._reasons if not self._accepts_loss(reason)]:
            limits = ", ".join(sorted({reason["limit"] for reason in reasons}))
            remedy = f"To do it anyway, add accept: {limits}."
            return [{"code": "not-safe", "detail": " ".join(map(sentence, reasons)), "remedy": remedy}]
        if missing := [fact for fact in self._missing if not self._accepts_doubt(fact)]:
            return [{"code": "safety-unknown", "detail": " ".join(map(sentence, missing)), "remedy": ACCEPT_UNKNOWN}]
        return []

    def _lifts(self, refusal: Json) -> bool:
        return refusal["code"] in self._ignored or self._limit_of(refusal) in self._accept

    def _accepts_loss(self, reason: Json) -> bool:
        if reason["limit"] in self._accept or self._ignored & {"not-safe", reason["code"]}:
            return True
        ignored = [refusal for refusal in self._refusals if refusal["code"] in self._ignored & ABOUT_FIRST_REASON]
        # Without quorum, everything else is lost anyway.
        return any(self._limit_of(refusal) in (reason["limit"], "quorum") for refusal in ignored)

    def _accepts_doubt(self, fact: Json) -> bool:
        return fact["limit"] in self._accept or bool(self._ignored & {"safety-unknown", fact["code"]})

    def _limit_of(self, refusal: Json) -> str | None:
        """Return the limit of the verdict that a refusal stands for, if any."""
        if refusal["code"] in ABOUT_FIRST_REASON and self._reasons:
            return self._reasons[0]["limit"]
        parts = (*self._reasons, *self._missing)
        return next((part["limit"] for part in parts if part["code"] == refusal["code"]), None)
