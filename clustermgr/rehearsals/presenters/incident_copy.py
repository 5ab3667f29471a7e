"""Where the rehearsal of an incident begins: on the break panel of the copy, with the object that failed."""

from urllib.parse import urlencode

from django.urls import reverse

from clustermgr.rehearsals.services.setup_format import setup_format
from clusters.domain.items import Disk, Node, Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.models import Copy


def break_url(copy: Copy, copied: State, failed: Key) -> str:
    """Return the URL. `copied` and `failed` have the names of the original."""
    item = copied.get(failed)
    query = {"rehearse": "1"}
    if isinstance(item, Node | Role | Disk):
        ids = setup_format().replaced_ids(copied, copy.numbers) if copy.names_replaced else {}
        node = item.id if isinstance(item, Node) else item.owner
        query["sel"] = ids.get(node, node)
        if not isinstance(item, Node):
            query["target"] = str(Key(failed.kind, ids.get(item.id, item.id)))
    return f"{reverse('break', args=[copy.cluster.slug])}?{urlencode(query)}"
