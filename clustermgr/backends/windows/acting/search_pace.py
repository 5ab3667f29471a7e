"""When a procedure that waits for a node reads the whole cluster again."""

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.observing.observer import Observer
from clustermgr.backends.windows.observing.timing import Timing
from clusters.domain.state import State

MAX_CHECKS = 10  # the longest rest, as a multiple of `longest_check_s`


class SearchPace:
    """The rest after a read that has found the state `seen`. The observer notices changes of nodes by itself."""

    def __init__(self, observer: Observer, timing: Timing, seen: State, took_s: float) -> None:
        self._observer = observer
        self._nodes = _nodes(seen)
        self._end = clock.monotonic() + min(took_s / timing.share_of_time, MAX_CHECKS * timing.longest_check_s)

    def may_rest(self) -> bool:
        return (
            clock.monotonic() < self._end and self._observer.is_notified and _nodes(self._observer.state) == self._nodes
        )


def _nodes(state: State) -> list[object]:
    return [(node.id, node.state, node.drain) for node in state.nodes()]
