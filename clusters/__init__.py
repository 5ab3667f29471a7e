"""The core of the console: what every failover cluster has (docs/developers/architecture.md)."""
