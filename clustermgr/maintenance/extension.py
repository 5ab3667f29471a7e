"""What the app for patching, validation and logs adds to the core."""

from clustermgr.maintenance.words import (  # noqa: F401
    logs,
    patching,
    validation,
    validation_of_machines,
    validation_of_roles,
    validation_of_windows,
)
from clusters.extending import Extension

EXTENSION = Extension(
    api=("clustermgr.maintenance.api",),
)
