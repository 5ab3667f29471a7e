"""What the app for connections adds to the core."""

from clustermgr.connections.words import connection_tests, self_test  # noqa: F401
from clusters.extending import Extension

EXTENSION = Extension()
