"""The decisions that make sense for an open patching run now, by their names in `DECISIONS`."""

from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PREPARING, PatchingStage

ABOUT_NODES = ("confirm", "skip", "retry", "go-on")


def for_run(run: Run) -> tuple[str, ...]:
    """Return the decisions about the whole run."""
    if run.stopping:
        return ("resume", "end") if run.paused else ("end",)
    return ("resume" if run.paused else "pause"), "stop"


def for_node(run: Run, work: NodeWork) -> tuple[str, ...]:
    """Return the decisions about one node."""
    if work.stage is PatchingStage.DRAINED:
        return "confirm", "skip"
    if work.needs_person:
        # The updates may be installed although the command has failed.
        return ("retry", "confirm", "go-on") if work.stage is PatchingStage.PATCHING else ("retry", "go-on")
    skippable = PREPARING if run.stopping else {PatchingStage.WAITING}
    return ("skip",) if work.stage in skippable else ()


def is_in_effect(run: Run, decision: str, work: NodeWork | None) -> bool:
    """Return whether the decision has been taken already, so that repeating it needs no change."""
    if work is not None:
        return {"confirm": work.is_patched, "skip": work.stage is PatchingStage.SKIPPED}.get(decision, False)
    is_running = not run.paused and not run.has_ended
    return {"pause": run.paused, "resume": is_running, "stop": run.stopping, "end": run.has_ended}.get(decision, False)
