"""What the app for the time bar and comparisons adds to the core."""

from clustermgr.history.presenters.comparison import around  # noqa: F401
from clusters.extending import Extension

EXTENSION = Extension()
