"""The status of the sources: when the cluster and each node last answered, and the errors of the others."""

from collections.abc import Collection, Iterator, Mapping
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clusters.contract.backend import MAIN_SOURCE, Source
from clusters.contract.ssh.errors import TransportError
from clusters.domain.messages import NOTHING, Message


class SourceStatus:
    """The sources of one cluster. `nodes` are the names of those that are queried now."""

    def __init__(self, nodes: Collection[str]) -> None:
        self._nodes = nodes
        self._at: dict[str, datetime] = {}

    def record(self, chosen: ChosenView, answers: Mapping[str, View], now: datetime, clock: float) -> None:
        """Record which nodes answered, and whether the view is trusted. The time of an answer is that of its query.
        `clock` is the loop's time at `now`."""
        self._at |= {node: now - timedelta(seconds=clock - view.queried_at) for node, view in answers.items()}
        if chosen.trusted:
            self._at[MAIN_SOURCE] = self._at[chosen.view.node]

    def record_answers(self, sources: Collection[str], now: datetime) -> None:
        """Record sources that have answered without a view."""
        self._at |= dict.fromkeys(sources, now)

    def sources(
        self, reason: Message, errors: Mapping[str, TransportError], every_s: float, pushes: bool
    ) -> Iterator[Source]:
        """Return the status of the cluster, with the `reason` against its view, then of each node."""
        yield Source(MAIN_SOURCE, self._at.get(MAIN_SOURCE), reason, every_s, pushes)
        for node in dict.fromkeys((*self._nodes, *errors)):
            yield Source(node, self._at.get(node), errors[node].message if node in errors else NOTHING)
