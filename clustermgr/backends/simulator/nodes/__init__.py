"""Simulated nodes: membership, starts, drains, failback and networks."""
