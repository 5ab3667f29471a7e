"""What virtual machines add to the core."""

from clusters.extending import Extension

EXTENSION = Extension(api=("vms.api",))
