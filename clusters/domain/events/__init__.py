"""Cluster events: their IDs, logs and sources, and their causes."""
