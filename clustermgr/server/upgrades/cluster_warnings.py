"""What an upgrade changes for the real clusters. The database may be that of any release, so few columns are read."""

from collections.abc import Iterator

from django.db import connection

from clustermgr.server.upgrades.stored_format import Difference
from clusters.contract.member_checks import ENDPOINT_SOURCE
from clusters.domain import codec
from clusters.domain.messages import Message
from clusters.domain.values.node_states import IN_SERVICE
from clusters.ledger.sources import MAIN
from clusters.models import Cluster, Node, Source

KNOWS_ENDPOINT = "clusters.0108_gaps_and_evidence_data_40c9ec60"
"""A migration of the first release with the current JEA endpoint. Earlier releases took an outdated one as current."""
KNOWS_STOP_CLUSTER = "clusters.0112_accepted_limits"
"""A migration of the first release that refuses to stop the last nodes one by one."""

ENDPOINT_REMEDY = (
    "While a running node has an outdated JEA endpoint, this version refuses all actions on its cluster, also those "
    "of UPS scripts and scheduled patching. Before you start this version, write the endpoint with its "
    "`manage.py writeendpoint`, and install it on every node of these clusters:"
)
UPS_SCRIPTS = (
    "A UPS script that stops all nodes must use `stop-cluster`, with a token that has the scope `destroy`. "
    "After the upgrade, try the script with `--check`."
)


def warnings(found: Difference) -> Iterator[str]:
    """Yield lines for the administrator. Raises django.db.Error."""
    if found.unknown or Cluster._meta.db_table not in connection.introspection.table_names():
        return
    clusters = Cluster.objects.exclude(backend="simulator").values_list("pk", "name", "backend", "options")
    lines = []
    for pk, name, backend, options in clusters:
        if backend == "windows" and options.get("endpoint") and (doubt := _endpoint_doubt(pk, found)):
            lines.append(f"  {name}: {doubt}")
    if lines:
        yield ENDPOINT_REMEDY
        yield from lines
    if clusters and KNOWS_STOP_CLUSTER in found.missing:
        yield UPS_SCRIPTS


def _endpoint_doubt(cluster: int, found: Difference) -> str:
    """Return why the cluster may have an outdated endpoint, or ""."""
    if KNOWS_ENDPOINT in found.missing:
        return "version unknown. The endpoint of the old console is outdated."
    sources = Source.objects.filter(cluster_id=cluster)
    errors = dict(sources.values_list("name", "error"))
    if error := errors.get(ENDPOINT_SOURCE):
        return f"outdated on {dict(codec.decode_as(Message, error).params)['node']} when last seen."
    if not sources.filter(name=MAIN, seen_at__isnull=False).exists():
        return "version unknown, because the cluster has never responded."
    nodes = Node.objects.filter(cluster_id=cluster, gone=False).order_by("name").values_list("name", "state")
    if silent := [name for name, state in nodes if state not in IN_SERVICE or errors.get(f"node {name}")]:
        return f"version unknown on {', '.join(silent)}: down or not read when last seen."
    return ""
