"""A Windows failover cluster for tests: the simulator behind servers that answer like its nodes
(docs/developers/tests.md)."""
