"""Old data: a state that carries this mark gets no yes from the analysis."""

from dataclasses import replace

from clusters.domain.items import key_of
from clusters.domain.state import State
from clusters.domain.unread import OUTDATED
from clusters.domain.verdicts.verdict import Limit, unknown

OLD_DATA = unknown(Limit.DATA, OUTDATED)


def marked_as_old(state: State) -> State:
    """Return the last known state of a cluster that does not respond."""
    cluster = replace(state.cluster, remarks=(*state.cluster.remarks, OUTDATED))
    return state.with_changes([(key_of(cluster), cluster)])
