"""The metrics of the clusters for Prometheus (docs/run/monitoring.md)."""
