"""What the app for copies and rehearsals adds to the core."""

from clustermgr.rehearsals.words import copy_differences, copy_refusals, refusals  # noqa: F401
from clusters.extending import Extension

EXTENSION = Extension(
    api=("clustermgr.rehearsals.api",),
)
