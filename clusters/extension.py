"""What the core puts into its own tables."""

from clusters.extending import Extension

EXTENSION = Extension(api=("clusters.api",))
