"""Simulated roles and resources: placement, starts, moves and failures."""
