"""A copy from the recording of a real cluster. If its remarks say that facts are missing, the analysis gives no yes."""

from collections.abc import Iterable
from dataclasses import replace

from clusters.domain.items import ClusterInfo, key_of
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, unknown

RECORDED = say("copy-from-recording")
INCOMPLETE = say("recording-incomplete")


def marked_as_recorded(state: State, gaps: Iterable[Message]) -> State:
    found = tuple(gaps)
    cluster = replace(state.cluster, remarks=(INCOMPLETE, *found, RECORDED) if found else (RECORDED,))
    return state.with_changes([(key_of(cluster), cluster)])


def is_recorded(state: State) -> bool:
    return RECORDED in state.cluster.remarks


def remarks_on_recording(info: ClusterInfo) -> tuple[Message, ...]:
    """Return the only remarks that a copy keeps."""
    return info.remarks if RECORDED in info.remarks else ()


def completeness(state: State) -> Verdict:
    return unknown(Limit.DATA, INCOMPLETE) if INCOMPLETE in state.cluster.remarks else YES
