"""What the app for the server adds to the core."""

from clusters.extending import Extension

EXTENSION = Extension()
