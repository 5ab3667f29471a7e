"""Which lines the page and its CSV file have."""

from collections.abc import Callable
from dataclasses import asdict, dataclass, replace
from urllib.parse import urlencode

from django.http import QueryDict
from django.utils.translation import gettext_lazy as lazy

from clustermgr.replication.services.survey import Replicated
from clusters.domain.values.replication import ReplicationHealth

MAX_FILTER = 200
UNREPLICATED = "without-replica"
CONDITIONS: dict[str, Callable[[Replicated], bool]] = {
    "": lambda line: True,
    "unhealthy": lambda line: line.freshness.level is not ReplicationHealth.NORMAL or line.has_failed_test,
    "may-not-start": lambda line: not line.start.verdict.is_yes,
    "untested": lambda line: line.pair.replica is not None and line.last_test is None,
}
LABELS = {
    "": lazy("All replicas"),
    "unhealthy": lazy("Needs attention"),
    "may-not-start": lazy("May not start"),
    "untested": lazy("Never tested"),
    UNREPLICATED: lazy("Machines without a replica"),
}


@dataclass(frozen=True, slots=True)
class ReplicaFilter:
    """The parameters of the URL."""

    q: str = ""
    cluster: str = ""
    show: str = ""
    page: str = ""

    @classmethod
    def parse(cls, query: QueryDict) -> ReplicaFilter:
        text, cluster, show, page = (query.get(name, "")[:MAX_FILTER] for name in ("q", "cluster", "show", "page"))
        return cls(text, cluster, show if show in LABELS else "", page)

    def query(self, **changes: str) -> str:
        return "?" + urlencode({name: value for name, value in asdict(replace(self, **changes)).items() if value})
