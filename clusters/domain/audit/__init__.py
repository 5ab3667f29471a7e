"""Entries of the audit log as values: their seals, the check of their chain, and their formats."""
