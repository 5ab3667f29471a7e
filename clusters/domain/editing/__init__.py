"""Checks changes of a cluster's configuration, and returns what they lead to."""
