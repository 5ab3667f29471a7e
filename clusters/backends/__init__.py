"""Keeps the name `clusters.backends.base` for other programs. The backends are in `clustermgr/backends`."""
