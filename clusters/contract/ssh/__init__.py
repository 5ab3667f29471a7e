"""SSH connections to the nodes of real clusters."""
