"""Finds the members of a Windows cluster, and tests the connection to each of them."""
