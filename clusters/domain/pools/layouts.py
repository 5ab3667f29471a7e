"""The layouts that Microsoft supports for the volumes of Storage Spaces Direct."""

from dataclasses import dataclass, replace

from clusters.domain.pools.items import PoolVirtualDisk
from clusters.domain.pools.states import FaultDomain, Resiliency


@dataclass(frozen=True, slots=True)
class VolumeLayout:
    """The figures are those of the weakest tier. A nested layout needs exactly its number of nodes."""

    resiliency: Resiliency
    copies: int
    redundancy: int
    min_nodes: int
    is_nested: bool = False


LAYOUTS = {
    "two-way-mirror": VolumeLayout(Resiliency.MIRROR, 2, 1, 2),
    "three-way-mirror": VolumeLayout(Resiliency.MIRROR, 3, 2, 3),
    "single-parity": VolumeLayout(Resiliency.PARITY, 1, 1, 3),
    "dual-parity": VolumeLayout(Resiliency.PARITY, 1, 2, 4),
    "mirror-accelerated-parity": VolumeLayout(Resiliency.MIRROR_AND_PARITY, 1, 2, 4),
    "nested-mirror": VolumeLayout(Resiliency.MIRROR, 4, 3, 2, is_nested=True),
    "nested-mirror-accelerated-parity": VolumeLayout(Resiliency.MIRROR_AND_PARITY, 2, 1, 2, is_nested=True),
}


def with_layout(volume: PoolVirtualDisk, name: str) -> PoolVirtualDisk:
    """Return the virtual disk with this layout, spread over nodes."""
    layout = LAYOUTS[name]
    return replace(
        volume,
        resiliency=layout.resiliency,
        copies=layout.copies,
        redundancy=layout.redundancy,
        is_nested=layout.is_nested,
        fault_domain=FaultDomain.NODE,
    )


def layout_name(volume: PoolVirtualDisk) -> str:
    """Return its key in `LAYOUTS`, or "" for any other layout."""
    own = (volume.resiliency, volume.redundancy, volume.is_nested)
    return next((name for name, one in LAYOUTS.items() if (one.resiliency, one.redundancy, one.is_nested) == own), "")
