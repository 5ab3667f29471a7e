"""Does each mirror keep a current copy? As with a pool, a planned outage also waits until all copies are current."""

from collections.abc import Iterable, Iterator

from clusters.domain.pools.mirrors import CopyState, Mirror
from clusters.domain.verdicts.outage import Manner, Outage
from clusters.domain.verdicts.verdict import Limit, Verdict, no, unknown


def verdicts_on_mirrors(mirrors: Iterable[Mirror], outage: Outage, before: frozenset[str]) -> Iterator[Verdict]:
    """Yield what the outage adds. The nodes in `before` are away or drained; a drain stops their mirrors too."""
    absent = before.union(outage.nodes)
    for mirror in mirrors:
        leaving = mirror.sources.intersection(outage.nodes) - before
        if not leaving:
            continue
        if outage.manner is not Manner.FAIL:
            if reason := mirror.departure_refusal(min(leaving), absent):
                yield no(Limit.STORAGE, reason)
        elif mirror.nodes(CopyState.CURRENT) <= absent:
            if mirror.nodes(CopyState.DISCONNECTED, CopyState.UNREPORTED) - absent:
                yield unknown(Limit.STORAGE, mirror.why_unsettled)
            else:
                yield no(Limit.STORAGE, mirror.only_copy(min(leaving)))
