"""Validation: tests that say whether a cluster is suitable as a failover cluster, as functions of its state."""
