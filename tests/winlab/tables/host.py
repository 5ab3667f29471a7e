"""What a node reports about itself."""

from tests.winlab import ids
from tests.winlab.tables.columns import MB, ROW, Rows
from tests.winlab.tables.tpm import certificates
from tests.winlab.tables.view import View
from vms.domain.items import HostOffer

EXTERNAL = 2


def host_tables(view: View, node: str, processors: int, memory_mb: int, system: dict[str, Rows]) -> dict[str, Rows]:
    offer = view.state.find(HostOffer, node)
    migrations = view.engine.setting("MaximumVirtualMachineMigrations", 2)
    return {
        "host": [ROW["host"](processors, memory_mb * MB, migrations)],
        **system,
        "switches": [ROW["switches"](name, EXTERNAL) for name in (offer.switches if offer else ())],
        "certificates": certificates(view, node),
        "shares": _shares(view, node),
    }


def _shares(view: View, node: str) -> Rows:
    """A node has the shares of the file servers whose name is online on it."""
    rows = []
    for role in (role for role in view.state.roles_on(node) if role.shares):
        for name in (resource for resource in view.state.resources_of(role.id) if resource.type == "network-name"):
            for share in role.shares if name.state == "online" else ():
                path = ids.folder_of(view.state, share.disk).rstrip("\\") + "\\" + share.path.lstrip("\\")
                rows.append(ROW["shares"](share.name, path, name.setting or name.name))
    return rows
