"""The metrics of the clusters for Prometheus (docs/monitoring.md)."""
