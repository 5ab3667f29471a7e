"""Finds changes in the audit log, and writes entries for other servers."""
