"""What the data of each event mean.

The order is that in which the messages of Windows number them (%1, %2, ...). It is the same in every language. Data
that the console does not use are called "_".
"""

from dataclasses import dataclass

from clustermgr.backends.windows.history.directory import MACHINE


@dataclass(frozen=True, slots=True)
class Layout:
    """The parameters of an event, and the one that names its subject.

    Without a parameter `node`, that is the node which logged the event. `is_ours`: the console has a description of it.
    """

    params: tuple[str, ...]
    subject: str
    is_ours: bool


def _layouts(params: str, subject: str, ours: tuple[int, ...], others: tuple[int, ...] = ()) -> dict[int, Layout]:
    return {code: Layout(tuple(params.split()), subject, code in ours) for code in (*ours, *others)}


LAYOUTS: dict[int, Layout] = {
    **_layouts("node", "node", (1011, 1135, 1672, 1673, 1677, 1680, 1681), (1007, 1652, 1653, 1675, 1682)),
    **_layouts("", "node", (1061, 1062, 1177, 5396), (1063, 1070, 1073, 1146, 1676)),
    **_layouts("role", "role", (1137, 1155, 1201, 1204, 1205, 1254), (1158, 1159, 1200, 1203, 1633, 1634, 1674)),
    **_layouts("role source target", "role", (1153, 1154, 1641)),
    **_layouts("by role", "role", (1251,)),
    **_layouts("resource role", "resource", (1069,), (1071, 1635, 1637, 1638, 1639, 1649)),
    **_layouts("resource role", "role", (), (1250, 1252, 1253, 1255)),
    **_layouts("resource", "resource", (1230,)),
    **_layouts("source roles target", "node", (), (1808,)),
    **_layouts("interface node network", "interface", (1127,), (1125, 1126, 1131, 1132)),
    **_layouts("network", "network", (1129, 1130), (1128, 1133, 1134)),
    **_layouts("_ disk", "disk", (5120, 5121, 5136, 5142), (5122, 5137, 5138, 5139, 5156, 5157)),
    **_layouts("_ _ disk", "disk", (), (5124, 5125)),  # the second of their data names the drivers
    **_layouts("disk", "disk", (), (1034, 1038, 1066, 1671, 1792, 1793, 1794, 1795, 5131, 5132, 5264)),
    **_layouts("", "witness", (1558, 1562), (1557, 1563, 1564, 1658, 1659)),
    **_layouts(MACHINE, MACHINE, (13002, 13003)),
    **_layouts(f"{MACHINE} _ blackout_ms", MACHINE, (20415,), (20417,)),
}

EARLIER_LAYOUTS: dict[int, Layout] = _layouts("role target", "role", (), (1641,))
"""For events with fewer data, which earlier versions of Windows write."""

SUBJECTS_BY_NAME = (
    ("VmId", MACHINE), ("VmName", MACHINE), ("ResourceName", "resource"), ("ResourceGroup", "role"),
    ("GroupName", "role"), ("NodeName", "node"),
)  # fmt: skip
"""For all other events: the names of data that contain their subject, with its kind."""
