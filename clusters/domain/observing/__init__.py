"""Compares one observation of a cluster with the next."""
