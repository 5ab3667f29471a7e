"""The commands for nodes: drain, resume, stop, start, update and evict."""
