"""The tab Summary of roles and nodes: a first block that answers at a glance, and groups of further facts."""
