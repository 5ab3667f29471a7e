"""Housekeeping: what wastes disk space and memory in all clusters."""
