"""Spreads the clusters evenly over the processes. Each process calculates the same result from the same leases."""

from collections import Counter
from collections.abc import Collection, Mapping


def planned(holders: Mapping[int, str], processes: Collection[str]) -> dict[int, str]:
    """Return the process for each cluster. One without a holder ("") goes to the process with the fewest."""
    counts = Counter(holders.values())
    plan = dict(holders)
    for cluster in sorted(cluster for cluster, holder in holders.items() if not holder):
        plan[cluster] = min(processes, key=lambda process: (counts[process], process))
        counts[plan[cluster]] += 1
    return plan


def has_too_many(process: str, plan: Mapping[int, str], processes: Collection[str]) -> bool:
    """Return whether the spread becomes more even if this process gives a cluster away."""
    counts = Counter(plan.values())
    return counts[process] - min(counts[other] for other in processes) > 1
