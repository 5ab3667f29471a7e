"""Which cluster a server names. A node keeps its address when it leaves, and can then join another cluster."""

from clustermgr.backends.windows.tables import Tables, rows_of
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.legible import legible

MAX_NAME = 255


def cluster_id_in(tables: Tables) -> str:
    """Return the id in a complete read, or ""."""
    return _property(tables, "Id").strip("{}").lower()


def other_cluster_refusal(node: str, tables: Tables, cluster_id: str) -> Message:
    """Return that the complete read of this node is that of another cluster, or NOTHING."""
    if cluster_id_in(tables) in ("", cluster_id):
        return NOTHING
    return say("node-in-other-cluster", node=node, cluster=legible(_property(tables, "Name")[:MAX_NAME]))


def _property(tables: Tables, name: str) -> str:
    values = (row.get("Value") for row in rows_of(tables, "cluster") if row.get("Name") == name)
    return str(next(values, None) or "")
