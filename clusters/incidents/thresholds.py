"""Reads the thresholds that administrators changed."""

from collections import defaultdict

from clustermgr.alerts.models import AlertRule
from clusters.domain.incidents.problems import Thresholds
from clusters.domain.incidents.rules import RuleCode


class ChangedThresholds:
    """The thresholds that differ from their defaults, as they were when this was created."""

    def __init__(self) -> None:
        self._by_cluster: dict[int | None, dict[str, int]] = defaultdict(dict)
        rows = AlertRule.objects.values_list("rule", "cluster_id", "threshold", "only_after_min")
        for rule, cluster_id, threshold, minutes in rows:
            # A drain is stuck after the time that its alerts wait.
            limit = minutes if rule == RuleCode.DRAIN_STUCK else threshold
            if limit is not None:
                self._by_cluster[cluster_id][rule] = limit

    def of(self, cluster_id: int) -> Thresholds:
        """Return those of one cluster. Its own come before those for all clusters."""
        return {**self._by_cluster.get(None, {}), **self._by_cluster.get(cluster_id, {})}
