"""Asks the nodes whether they have what the machines need to start."""
