"""What the core puts into its own tables."""

from clusters.extending import Extension
from clusters.live.board_view import BOARD_REGIONS
from clusters.live.core_regions import CORE_REGIONS
from clusters.live.regions import REGIONS

EXTENSION = Extension(
    pages=(
        REGIONS.plus_new(CORE_REGIONS),
        REGIONS.plus_new(BOARD_REGIONS),
    ),
    api=("clusters.api",),
)
