"""Scenarios: text files that describe a cluster, what is done to it, and what should change."""
