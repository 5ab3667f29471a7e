"""Judges from the reports of the nodes whether the machines can start there."""
