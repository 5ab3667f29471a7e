"""Reads the state of a cluster at an earlier moment, and the changes around it."""
